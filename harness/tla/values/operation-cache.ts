/**
 * A cache of the results of operations on interned values, like the computed table of a BDD
 * package. A search applies the same few updates to the same few values in many states, and a hit
 * reads neither operand. The table is direct-mapped and overwrites on collision, so its size is
 * bounded. Failed operations are not cached.
 */

/**
 * The operations. EXCEPT uses the position of the changed image instead, which is never negative.
 */
export const Operation = {
  insert: -1,
  remove: -2,
  union: -3,
  intersect: -4,
  difference: -5,
  append: -6,
  prepend: -7,
  tail: -8,
} as const;

const entriesMin = 1 << 8;
const entriesMax = 1 << 14;

export class OperationCache {
  /**
   * Four numbers per entry: the left operand's id, the operation, the right operand's code, and the
   * result's id.
   */
  private entries = new Int32Array(4 * entriesMin);
  private shift = 32 - Math.log2(entriesMin);
  private stored = 0;

  /** The id of the result, or 0 if it is not cached. */
  find(left: number, operation: number, right: number): number {
    const { entries } = this;
    const at = (hash(left, operation, right) >>> this.shift) << 2;
    return entries[at] === left && entries[at + 1] === operation && entries[at + 2] === right
      ? (entries[at + 3] as number)
      : 0;
  }

  store(left: number, operation: number, right: number, result: number): void {
    if (this.entries.length < 4 * entriesMax && ++this.stored > this.entries.length >> 3) {
      this.entries = new Int32Array(4 * this.entries.length);
      this.shift -= 2;
      this.stored = 0;
    }
    const { entries } = this;
    const at = (hash(left, operation, right) >>> this.shift) << 2;
    entries[at] = left;
    entries[at + 1] = operation;
    entries[at + 2] = right;
    entries[at + 3] = result;
  }
}

/** Multiplicative hashing: only the high bits are well mixed. */
function hash(left: number, operation: number, right: number): number {
  return Math.imul((Math.imul(right, 0x2c1b3c6d) + (operation << 20)) ^ left, 0x9e3779b1);
}
