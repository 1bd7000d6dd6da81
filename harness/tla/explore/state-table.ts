/**
 * The set of visited states, each stored as a row of codes. It is exact and uses no fingerprints.
 * Rows are in chunks of typed arrays, so the table grows without copying. A state is identified by
 * its row number.
 */

const chunkBits = 14;
const chunkSize = 1 << chunkBits;
const chunkMask = chunkSize - 1;
const hashMask = 0x7fffffff;
/**
 * The number of slots that are prefetched together. Their pages must fit into the processor's TLB.
 */
export const prefetchSize = 256;

export class StateTable {
  readonly width: number;
  /** Whether states are identified by a VIEW or SYMMETRY. */
  readonly isReduced: boolean = false;
  protected readonly chunks: Int32Array[] = [];
  /**
   * -1, or a row in the bits of `mask` with more bits of its hash above them, which saves most
   * comparisons of rows.
   */
  protected slots: Int32Array = this.allocate(1 << 12).fill(-1);
  protected mask = this.slots.length - 1;
  private count = 0;
  /** The row of the last state passed to `add`, whether or not it was new. */
  row = -1;
  /** Whether two different states were merged, which only VIEW and SYMMETRY can cause. */
  hasMerged = false;
  /** Keeps the compiler from removing the reads of `prefetch`. */
  prefetched = 0;

  constructor(width: number) {
    this.width = width;
  }

  get size(): number {
    return this.count;
  }

  /** Bytes that the table holds. */
  get bytes(): number {
    return this.chunks.length * chunkSize * this.width * 4 + this.slots.length * 4;
  }

  chunkOf(row: number): Int32Array {
    return this.chunks[row >> chunkBits] as Int32Array;
  }

  offsetOf(row: number): number {
    return (row & chunkMask) * this.width;
  }

  /** The row of these codes, or -1. */
  find(codes: Int32Array): number {
    return this.findBefore(codes, this.hashOf(codes), this.count);
  }

  hashOf(codes: Int32Array): number {
    return hashRow(codes, 0, this.width) & hashMask;
  }

  /**
   * Loads a hash's slot into the processor's cache. Nothing branches on it, so the misses of
   * successive calls overlap.
   */
  prefetch(hash: number): void {
    this.prefetched = (this.slots[hash & this.mask] as number) & 1;
  }

  /**
   * The row of these codes, or -1 if it is not before `end`. Later rows are not read, so another
   * thread may be adding them. They cannot hide an earlier row, because linear probing placed that
   * one first.
   */
  findBefore(codes: Int32Array, hash: number, end: number): number {
    const { slots, mask } = this;
    for (let slot = hash & mask; ; slot = (slot + 1) & mask) {
      const entry = slots[slot] as number;
      const row = entry & mask;
      if (entry < 0 || row >= end) return -1;
      if (((entry ^ hash) & ~mask) === 0 && this.equals(row, codes)) return row;
    }
  }

  /** True if these codes are new; they then are row `size - 1`. */
  add(codes: Int32Array): boolean {
    return this.addHashed(codes, this.hashOf(codes));
  }

  addHashed(codes: Int32Array, hash: number): boolean {
    const { slots, mask } = this;
    let slot = hash & mask;
    for (let entry = slots[slot] as number; entry >= 0; entry = slots[slot] as number) {
      if (((entry ^ hash) & ~mask) === 0 && this.equals(entry & mask, codes)) {
        this.row = entry & mask;
        return false;
      }
      slot = (slot + 1) & mask;
    }
    this.row = this.append(codes);
    slots[slot] = (hash & ~mask) | this.row;
    if (this.count * 2 > slots.length) this.grow();
    return true;
  }

  /** Adds all rows to `other` in order. */
  copyTo(other: StateTable): void {
    const codes = new Int32Array(this.width);
    for (let row = 0; row < this.count; row++) {
      const chunk = this.chunkOf(row);
      const offset = this.offsetOf(row);
      for (let i = 0; i < codes.length; i++) codes[i] = chunk[offset + i] as number;
      other.add(codes);
    }
  }

  /** Frees the rows. The table must not be used afterwards. */
  clear(): void {
    this.chunks.length = 0;
    this.slots = this.allocate(0);
  }

  /** Stores a row without checking for duplicates, and returns its number. */
  protected append(codes: Int32Array): number {
    const row = this.count++;
    if ((row & chunkMask) === 0) this.chunks.push(this.allocate(chunkSize * this.width));
    const chunk = this.chunkOf(row);
    const offset = this.offsetOf(row);
    for (let i = 0; i < this.width; i++) chunk[offset + i] = codes[i] as number;
    return row;
  }

  protected equals(row: number, codes: Int32Array): boolean {
    const chunk = this.chunks[row >> chunkBits] as Int32Array;
    const offset = (row & chunkMask) * this.width;
    for (let i = 0; i < this.width; i++) if (chunk[offset + i] !== codes[i]) return false;
    return true;
  }

  protected allocate(length: number): Int32Array {
    return new Int32Array(length);
  }

  private grow(): void {
    const slots = this.allocate(this.slots.length * 2).fill(-1);
    const mask = slots.length - 1;
    this.slots = slots;
    this.mask = mask;
    const hashes = new Int32Array(prefetchSize);
    for (let first = 0; first < this.count; first += prefetchSize) {
      const size = Math.min(prefetchSize, this.count - first);
      for (let i = 0; i < size; i++)
        hashes[i] = hashRow(this.chunkOf(first + i), this.offsetOf(first + i), this.width);
      for (let i = 0; i < size; i++) this.prefetch(hashes[i] as number);
      for (let i = 0; i < size; i++) {
        const hash = (hashes[i] as number) & hashMask;
        let slot = hash & mask;
        while ((slots[slot] as number) >= 0) slot = (slot + 1) & mask;
        slots[slot] = (hash & ~mask) | (first + i);
      }
    }
  }
}

export function hashRow(codes: Int32Array, offset: number, width: number): number {
  let hash = 0x9e3779b9 | 0;
  for (let i = 0; i < width; i++) {
    hash = Math.imul(hash ^ (codes[offset + i] as number), 0x21f0aaad);
    hash ^= hash >>> 15;
  }
  hash = Math.imul(hash ^ (hash >>> 16), 0x735a2d97);
  return hash ^ (hash >>> 15);
}

/** A list of integers that grows without being copied often. */
export class IntList {
  private items = new Int32Array(1 << 10);
  private count = 0;

  get size(): number {
    return this.count;
  }

  get bytes(): number {
    return this.items.length * 4;
  }

  push(item: number): void {
    if (this.count === this.items.length) {
      const grown = new Int32Array(this.count * 2);
      grown.set(this.items);
      this.items = grown;
    }
    this.items[this.count++] = item;
  }

  at(index: number): number {
    return this.items[index] as number;
  }

  add(index: number, amount: number): void {
    this.items[index] = this.at(index) + amount;
  }

  toArray(): Int32Array {
    return this.items.slice(0, this.count);
  }
}
