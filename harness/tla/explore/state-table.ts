/**
 * The set of visited states, each stored as a row of codes. It is exact and uses no fingerprints.
 * Rows are in chunks of typed arrays, so the table grows without copying. A state is identified by
 * its row number.
 */
import { type RowCode, rowCodeOf } from './row-code.ts';

const chunkBits = 14;
const chunkSize = 1 << chunkBits;
const chunkMask = chunkSize - 1;
/**
 * Linear probing starts at a multiple of this. Few buckets overflow, so the position of an entry
 * usually tells the low bits of its hash, and the table grows without reading the rows.
 */
const bucketSize = 8;
/**
 * The number of slots that are prefetched together. Their pages must fit into the processor's TLB.
 */
export const prefetchSize = 256;

export class StateTable {
  readonly width: number;
  /** Whether states are identified by a VIEW or SYMMETRY. */
  readonly isReduced: boolean = false;
  protected readonly chunks: Int32Array[] = [];
  protected readonly code: RowCode;
  /**
   * 0, or a row plus one in the bits of `mask` with the other bits of its hash above them, which
   * saves most comparisons of rows.
   */
  protected slots: Int32Array = this.allocate(1 << 12);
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
    this.code = rowCodeOf(width);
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
    return this.code.hash(codes, 0);
  }

  /**
   * Loads a hash's slot into the processor's cache. Nothing branches on it, so the misses of
   * successive calls overlap.
   */
  prefetch(hash: number): void {
    this.prefetched = (this.slots[bucketOf(hash, this.mask)] as number) & 1;
  }

  /**
   * The row of these codes, or -1 if it is not before `end`. Later rows are not read, so another
   * thread may be adding them.
   */
  findBefore(codes: Int32Array, hash: number, end: number): number {
    const { slots, mask } = this;
    for (let slot = bucketOf(hash, mask); ; slot = (slot + 1) & mask) {
      const entry = slots[slot] as number;
      if (entry === 0) return -1;
      if (((entry ^ hash) & ~mask) !== 0) continue;
      const row = (entry & mask) - 1;
      if (row < end && this.equals(row, codes)) return row;
    }
  }

  /** True if these codes are new; they then are row `size - 1`. */
  add(codes: Int32Array): boolean {
    return this.addHashed(codes, this.hashOf(codes));
  }

  addHashed(codes: Int32Array, hash: number): boolean {
    const { slots, mask } = this;
    let slot = bucketOf(hash, mask);
    for (let entry = slots[slot] as number; entry !== 0; entry = slots[slot] as number) {
      if (((entry ^ hash) & ~mask) === 0 && this.equals((entry & mask) - 1, codes)) {
        this.row = (entry & mask) - 1;
        return false;
      }
      slot = (slot + 1) & mask;
    }
    this.row = this.append(codes);
    slots[slot] = (hash & ~mask) | (this.row + 1);
    if (this.count * 2 > slots.length) this.grow();
    return true;
  }

  /** Adds all rows to `other` in order. */
  copyTo(other: StateTable): void {
    const codes = new Int32Array(this.width);
    for (let row = 0; row < this.count; row++) {
      this.code.copy(this.chunkOf(row), this.offsetOf(row), codes, 0);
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
    this.code.copy(codes, 0, this.chunkOf(row), this.offsetOf(row));
    return row;
  }

  protected equals(row: number, codes: Int32Array): boolean {
    const chunk = this.chunks[row >> chunkBits] as Int32Array;
    return this.code.equals(chunk, (row & chunkMask) * this.width, codes, 0);
  }

  protected allocate(length: number): Int32Array {
    return new Int32Array(length);
  }

  private grow(): void {
    const { slots: old, mask: oldMask } = this;
    const slots = this.allocate(2 * old.length);
    const mask = slots.length - 1;
    for (let bucket = 0; bucket < old.length; bucket += bucketSize) {
      const isAfterFull = old[(bucket - 1) & oldMask] !== 0;
      for (let at = bucket; at < bucket + bucketSize && old[at] !== 0; at++) {
        const entry = old[at] as number;
        const row = (entry & oldMask) - 1;
        const hash = isAfterFull
          ? this.code.hash(this.chunkOf(row), this.offsetOf(row))
          : (entry & ~oldMask) | bucket;
        let slot = bucketOf(hash, mask);
        while (slots[slot] !== 0) slot = (slot + 1) & mask;
        slots[slot] = (hash & ~mask) | (row + 1);
      }
    }
    this.slots = slots;
    this.mask = mask;
  }
}

function bucketOf(hash: number, mask: number): number {
  return hash & mask & -bucketSize;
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

  set(index: number, item: number): void {
    this.items[index] = item;
  }

  add(index: number, amount: number): void {
    this.items[index] = this.at(index) + amount;
  }

  toArray(): Int32Array {
    return this.items.slice(0, this.count);
  }
}
