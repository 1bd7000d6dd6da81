/**
 * A set of 64-bit fingerprints, by extendible hashing. A full page is split in two, so the set
 * grows gradually and leaves no garbage. Other threads may read it meanwhile: they can miss a
 * fingerprint, which costs only a proposal, but never find one that was not added.
 */
import type { KeySet, RowsUpdate } from '../parallel/shared-rows.ts';

/**
 * The first word of a fingerprint chooses the page with its high half, and the slot with its low.
 */
const slotBits = 16;
const directoryLength = 1 << (32 - slotBits);
const pageLength = 2 << slotBits;
const offsetMask = pageLength - 1;
const countMax = Math.floor(0.8 * (1 << slotBits));

/** An upper bound on the memory for one fingerprint. */
export const fingerprintBytes = (2 * 4 * pageLength) / countMax;

/** The probability that two of this many states have the same fingerprint. */
export function collisionProbability(distinct: number): number {
  return distinct ** 2 / 2 ** 65;
}

export class Fingerprints implements KeySet {
  readonly width: number;
  /** A fingerprint has no row. */
  readonly row = -1;
  /** Keeps the compiler from removing the reads of `prefetch`. */
  prefetched = 0;
  private readonly isShared: boolean;
  private directory: Int32Array;
  /** Two words for each slot. The first is 0 only in an empty one. */
  private readonly pages: Int32Array[] = [];
  private readonly counts: number[] = [];
  private scratch: Int32Array | undefined;
  private sentPages = 0;
  /** The second word of the fingerprint that was computed last. */
  private second = 0;

  /** A reader adopts the pages of a writer in another thread. */
  constructor(width: number, role: 'alone' | 'writer' | 'reader') {
    this.width = width;
    this.isShared = role === 'writer';
    this.directory = this.allocate(directoryLength);
    if (role !== 'reader') this.addPage();
  }

  get bytes(): number {
    return 4 * (this.pages.length * pageLength + directoryLength);
  }

  /** The first word. Each round permutes all 64 bits, so that no collision is more likely. */
  hashOf(key: Int32Array): number {
    let first = 0x9e3779b9 | 0;
    let second = 0x7f4a7c15;
    for (let i = -this.width; i < 2; i++) {
      first = Math.imul(i < 0 ? first ^ (key[this.width + i] as number) : first, 0x21f0aaad);
      first ^= first >>> 15;
      second = Math.imul(second + first, 0x735a2d97);
      second ^= second >>> 16;
      first = (first + second) | 0;
    }
    this.second = second;
    return first === 0 ? 1 : first;
  }

  prefetch(first: number): void {
    this.prefetched = ((this.pageOf(first) as Int32Array)[(first << 1) & offsetMask] as number) & 1;
  }

  /** 0 if the key is present, and otherwise -1. */
  findBefore(key: Int32Array): number {
    const first = this.hashOf(key);
    const page = this.pageOf(first);
    if (page === undefined) return -1;
    // The writer may have filled an empty slot since, so both words are compared again.
    const offset = offsetIn(page, first, this.second);
    return page[offset] === first && page[offset + 1] === this.second ? 0 : -1;
  }

  addHashed(key: Int32Array): boolean {
    return this.add(key);
  }

  /** True if the key's fingerprint is new. */
  add(key: Int32Array): boolean {
    const first = this.hashOf(key);
    const { second } = this;
    const number = this.directory[first >>> slotBits] as number;
    const page = this.pages[number] as Int32Array;
    const offset = offsetIn(page, first, second);
    if (page[offset] !== 0) return false;
    if (this.put(number, offset, first, second) > countMax) this.split(number);
    return true;
  }

  update(): RowsUpdate | undefined {
    const chunks = this.pages.slice(this.sentPages);
    this.sentPages = this.pages.length;
    return chunks.length === 0 ? undefined : { chunks, slots: this.directory };
  }

  adopt({ chunks, slots }: RowsUpdate): void {
    for (const chunk of chunks) this.pages.push(chunk);
    this.directory = slots;
  }

  private pageOf(first: number): Int32Array | undefined {
    return this.pages[this.directory[first >>> slotBits] as number];
  }

  /** Returns the number of fingerprints in the page. */
  private put(number: number, offset: number, first: number, second: number): number {
    const page = this.pages[number] as Int32Array;
    page[offset + 1] = second;
    page[offset] = first;
    const count = (this.counts[number] as number) + 1;
    this.counts[number] = count;
    return count;
  }

  /** Gives the upper half of the page's range in the directory to a new page. */
  private split(number: number): void {
    const { directory, pages } = this;
    const start = directory.indexOf(number);
    const end = directory.lastIndexOf(number) + 1;
    directory.fill(this.addPage(), (start + end) >> 1, end);
    this.scratch ??= new Int32Array(pageLength);
    const old = this.scratch;
    old.set(pages[number] as Int32Array);
    (pages[number] as Int32Array).fill(0);
    this.counts[number] = 0;
    for (let at = 0; at < pageLength; at += 2) {
      const first = old[at] as number;
      if (first === 0) continue;
      const second = old[at + 1] as number;
      const target = directory[first >>> slotBits] as number;
      this.put(target, offsetIn(pages[target] as Int32Array, first, second), first, second);
    }
  }

  private addPage(): number {
    this.pages.push(this.allocate(pageLength));
    return this.counts.push(0) - 1;
  }

  private allocate(length: number): Int32Array {
    return this.isShared
      ? new Int32Array(new SharedArrayBuffer(4 * length))
      : new Int32Array(length);
  }
}

/** The offset of the fingerprint, or of the empty slot where it belongs. */
function offsetIn(page: Int32Array, first: number, second: number): number {
  for (let offset = (first << 1) & offsetMask; ; offset = (offset + 2) & offsetMask) {
    const found = page[offset];
    if (found === 0 || (found === first && page[offset + 1] === second)) return offset;
  }
}
