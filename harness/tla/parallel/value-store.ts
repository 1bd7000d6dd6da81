/**
 * An exact, lock-free intern table of flat entries in shared memory. An entry is a kind and a list
 * of integers, and equal entries get the same id in every thread. Each hash bucket is a binary tree
 * that branches on further bits of the hash, so the table never has to be rebuilt. An entry is
 * written first, and then linked with one compare-and-swap.
 */
import { OverLimit } from '../explore/limits.ts';
import { mix } from '../values/intern.ts';

/**
 * A shared WebAssembly memory, which unlike a SharedArrayBuffer can grow without slowing down its
 * typed arrays.
 */
export interface GrowingMemory {
  readonly buffer: SharedArrayBuffer;
  grow(pages: number): number;
}

declare const WebAssembly: {
  readonly Memory: new (size: { initial: number; maximum: number; shared: true }) => GrowingMemory;
};

/**
 * Sizes in 32-bit words. Word 0 of the memory counts the words that threads have reserved for
 * entries.
 */
const pageLength = 1 << 14;
const pagesMax = (1 << 16) - 1;
const bucketsStart = 16;
const bucketCount = 1 << 20;
const entriesStart = bucketsStart + bucketCount;
const blockLength = 1 << 12;
const growthPages = 256;

/** The words of an entry before its items. */
const Field = { hash: 0, header: 1, left: 2 } as const;
const headerLength = 4;
const kindBits = 3;

/** Ids 0 to 2 are reserved, as in a vocabulary. */
const firstId = 3;

/** Throws RangeError if the system refuses the address space. */
export function growingMemory(): GrowingMemory {
  return new WebAssembly.Memory({ initial: growthPages, maximum: pagesMax, shared: true });
}

export class ValueStore {
  private readonly memory: GrowingMemory;
  private words: Int32Array;
  /** The unused part of this thread's block. */
  private free = 0;
  private blockEnd = 0;

  constructor(memory: GrowingMemory) {
    this.memory = memory;
    this.words = new Int32Array(memory.buffer);
  }

  /** The id of the entry with `count` items from `start`. It is added if it is new. */
  enter(kind: number, items: Int32Array, start: number, count: number): number {
    const header = (count << kindBits) | kind;
    const hash = hashItems(items, start, count) ^ header;
    let link = bucketsStart + (hash & (bucketCount - 1));
    let written = 0;
    for (let bits = mix(hash); ; bits = (bits >>> 1) | (bits << 31)) {
      let at = Atomics.load(this.words, link);
      if (at === 0) {
        written ||= this.write(hash, header, items, start);
        at = Atomics.compareExchange(this.words, link, 0, written);
        if (at === 0) return idOf(written);
      }
      const words = this.upTo(at + headerLength + count);
      if (words[at + Field.hash] === hash && words[at + Field.header] === header) {
        let same = 0;
        while (same < count && words[at + headerLength + same] === items[start + same]) same++;
        if (same === count) return idOf(at);
      }
      link = at + Field.left + (bits & 1);
    }
  }

  kindOf(id: number): number {
    return this.headerOf(id) & ((1 << kindBits) - 1);
  }

  countOf(id: number): number {
    return this.headerOf(id) >>> kindBits;
  }

  itemOf(id: number, index: number): number {
    const at = offsetOf(id) + headerLength + index;
    return this.upTo(at + 1)[at] as number;
  }

  private headerOf(id: number): number {
    const at = offsetOf(id);
    return this.upTo(at + headerLength)[at + Field.header] as number;
  }

  private write(hash: number, header: number, items: Int32Array, start: number): number {
    const count = header >>> kindBits;
    const length = (headerLength + count + 3) & ~3;
    if (this.free + length > this.blockEnd) this.reserve(Math.max(length, blockLength));
    const { words, free } = this;
    words[free + Field.hash] = hash;
    words[free + Field.header] = header;
    for (let i = 0; i < count; i++) words[free + headerLength + i] = items[start + i] as number;
    this.free += length;
    return free;
  }

  private reserve(length: number): void {
    const start = entriesStart + Atomics.add(this.words, 0, length);
    const missing = Math.ceil((start + length - this.upTo(start + length).length) / pageLength);
    try {
      if (missing > 0) this.memory.grow(Math.max(missing, growthPages));
    } catch {
      throw new OverLimit('the memory for the values that workers share (at most 4 GB) is full');
    }
    this.upTo(start + length);
    this.free = start;
    this.blockEnd = start + length;
  }

  /** The memory, including any growth by other threads if `end` needs it. */
  private upTo(end: number): Int32Array {
    if (end > this.words.length) {
      // This updates `buffer`.
      this.memory.grow(0);
      this.words = new Int32Array(this.memory.buffer);
    }
    return this.words;
  }
}

function hashItems(items: Int32Array, start: number, count: number): number {
  let hash = 0x9e3779b9 | 0;
  for (let i = 0; i < count; i++) {
    hash = Math.imul(hash ^ (items[start + i] as number), 0x21f0aaad);
    hash ^= hash >>> 15;
  }
  return mix(hash);
}

function idOf(offset: number): number {
  return ((offset - entriesStart) >> 2) + firstId;
}

function offsetOf(id: number): number {
  return ((id - firstId) << 2) + entriesStart;
}
