/**
 * A direct-mapped cache from recent states to an integer. Most generated states were generated
 * shortly before.
 */
import { hashRow } from '../explore/state-table.ts';

/** What `get` returns for a state that is not in the cache. */
export const absent = -2;

export class RecentStates {
  /**
   * Each entry is a value and the state's codes. An unused one is filled with `absent`, which is no
   * code.
   */
  private readonly entries: Int32Array;
  private readonly width: number;
  private readonly mask: number;
  /** The entry of the state that `get` was last given. */
  private at = 0;

  /** `size` is a power of two. */
  constructor(width: number, size: number) {
    this.entries = new Int32Array(size * (width + 1)).fill(absent);
    this.width = width;
    this.mask = size - 1;
  }

  get(codes: Int32Array): number {
    const { entries, width } = this;
    const at = (hashRow(codes, 0, width) & this.mask) * (width + 1);
    this.at = at;
    for (let i = 0; i < width; i++) if (entries[at + 1 + i] !== codes[i]) return absent;
    return entries[at] as number;
  }

  /** Stores the value for the state that `get` was last given. */
  put(codes: Int32Array, value: number): void {
    const { entries, width, at } = this;
    entries[at] = value;
    for (let i = 0; i < width; i++) entries[at + 1 + i] = codes[i] as number;
  }
}
