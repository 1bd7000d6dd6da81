/**
 * A state table in shared memory. The main thread writes it, and workers read it at the same time,
 * without locks.
 */
import { StateTable } from '../explore/state-table.ts';

/** The arrays that a reader does not have yet. */
export interface RowsUpdate {
  readonly chunks: readonly Int32Array[];
  readonly slots: Int32Array;
}

/** What identifies the visited states: their exact keys, or fingerprints. */
export type KeySet = Pick<
  SharedRows,
  | 'width'
  | 'row'
  | 'bytes'
  | 'hashOf'
  | 'prefetch'
  | 'findBefore'
  | 'addHashed'
  | 'add'
  | 'update'
  | 'adopt'
>;

export class SharedRows extends StateTable {
  private sentChunks = 0;
  private sentSlots: Int32Array | undefined;

  /** Stores a row that is never looked up. */
  push(codes: Int32Array): void {
    this.append(codes);
  }

  /** For the writer: what is new since the last call. */
  update(): RowsUpdate | undefined {
    const { chunks, slots, sentChunks } = this;
    if (chunks.length === sentChunks && slots === this.sentSlots) return undefined;
    this.sentChunks = chunks.length;
    this.sentSlots = slots;
    return { chunks: chunks.slice(sentChunks), slots };
  }

  /** For a reader. Until it adopts larger slots, it only fails to find the newest rows. */
  adopt({ chunks, slots }: RowsUpdate): void {
    for (const chunk of chunks) this.chunks.push(chunk);
    this.slots = slots;
    this.mask = slots.length - 1;
  }

  override clear(): void {
    super.clear();
    this.sentSlots = undefined;
  }

  protected override allocate(length: number): Int32Array {
    return new Int32Array(new SharedArrayBuffer(4 * length));
  }
}
