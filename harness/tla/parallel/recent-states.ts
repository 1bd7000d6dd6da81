/**
 * A direct-mapped cache from recent states to an integer. Most generated states were generated
 * shortly before.
 */
import { type RowCode, rowCodeOf } from '../explore/row-code.ts';

/** What `get` returns for a state that is not in the cache. */
export const absent = -2;

export class RecentStates {
  /**
   * Each entry is a value and the state's codes. An unused one is filled with `absent`, which is no
   * code.
   */
  private readonly entries: Int32Array;
  private readonly width: number;
  private readonly code: RowCode;
  private readonly mask: number;
  /** The entry of the state that `get` was last given. */
  private at = 0;

  /** `size` is a power of two. */
  constructor(width: number, size: number) {
    this.entries = new Int32Array(size * (width + 1)).fill(absent);
    this.width = width;
    this.code = rowCodeOf(width);
    this.mask = size - 1;
  }

  get(codes: Int32Array): number {
    const { entries, width, code } = this;
    const at = (code.hash(codes, 0) & this.mask) * (width + 1);
    this.at = at;
    return code.equals(entries, at + 1, codes, 0) ? (entries[at] as number) : absent;
  }

  /** Stores the value for the state that `get` was last given. */
  put(codes: Int32Array, value: number): void {
    const { entries, at } = this;
    entries[at] = value;
    this.code.copy(codes, 0, entries, at + 1);
  }
}
