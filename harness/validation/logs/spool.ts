/**
 * Keeps the events of a long log out of memory. They are written in blocks while the files are
 * read, which happens once, so a pipe works too. A search then reads the blocks that it needs.
 */
import { type List, listOf } from '../trace/list.ts';

/**
 * Storage for blocks, such as a temporary file. `put` returns the function that reads the text
 * again.
 */
export interface Scratch {
  put(text: string): () => string;
}

export const blockLength = 256;
/** The number of decoded blocks that a list keeps. */
const cachedMax = 4;

/** Rows must survive JSON. */
export class Spool<Row> {
  length = 0;
  readonly #scratch: Scratch;
  readonly #blocks: (() => string)[] = [];
  #open: string[] = [];

  constructor(scratch: Scratch) {
    this.#scratch = scratch;
  }

  push(row: Row): void {
    this.length++;
    if (this.#open.push(JSON.stringify(row)) < blockLength) return;
    this.#blocks.push(this.#scratch.put(this.#openText()));
    this.#open = [];
  }

  #openText(): string {
    return `[${this.#open.join()}]`;
  }

  /** `decode` gets the rows of a block and its index, and returns an item for each row. */
  list<Item>(decode: (rows: readonly Row[], block: number) => readonly Item[]): List<Item> {
    const cache = new Map<number, readonly Item[]>();
    return listOf(this.length, (index) => {
      const block = Math.floor(index / blockLength);
      let items = cache.get(block);
      if (items === undefined) {
        items = decode(JSON.parse(this.#blocks[block]?.() ?? this.#openText()), block);
        cache.set(block, items);
        if (cache.size > cachedMax) cache.delete(cache.keys().next().value as number);
      }
      return items[index % blockLength] as Item;
    });
  }
}

/** Calls the function at most once. */
export function lazy<T extends object>(make: () => T): () => T {
  let made: T | undefined;
  return () => {
    made ??= make();
    return made;
  };
}
