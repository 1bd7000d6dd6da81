/**
 * Interns plain data as integers, in a trie whose edges are integers too. This is much faster than
 * a string key per value (plain.ts). Records match only if their fields are in the same order, so
 * equal data may get two numbers. Different data never share one.
 */
import { PairTable } from './pair-table.ts';

const arrayRoot = 0;
const recordRoot = 1;
const firstFree = 2;

export class ContentNumbers {
  readonly #atoms = new Map<unknown, number>();
  readonly #edges: PairTable;
  #free = firstFree;

  /** `expected` is a capacity hint: the number of distinct values. */
  constructor(expected: number) {
    this.#edges = new PairTable(2 * expected);
  }

  /** Throws TypeError where the value is not plain data. */
  of(value: unknown): number {
    if (typeof value === 'object' && value !== null) return this.#ofComposite(value);
    if (typeof value === 'function' || typeof value === 'symbol')
      throw new TypeError(`${typeof value} is not plain data`);
    const known = this.#atoms.get(value);
    if (known !== undefined) return known;
    this.#atoms.set(value, this.#free);
    return this.#free++;
  }

  /** The number for the ordered pair of two interned numbers. */
  pair(a: number, b: number): number {
    const known = this.#edges.get(a, b);
    if (known !== undefined) return known;
    this.#edges.set(a, b, this.#free);
    return this.#free++;
  }

  #ofComposite(value: object): number {
    if (value instanceof Map || value instanceof Set)
      throw new TypeError('a Map or Set is not plain data');
    if (Array.isArray(value)) {
      let at = this.pair(arrayRoot, arrayRoot);
      for (const element of value) at = this.pair(at, this.of(element));
      return at;
    }
    let at = this.pair(recordRoot, recordRoot);
    for (const name of Object.keys(value)) {
      const part = (value as Record<string, unknown>)[name];
      if (part !== undefined) at = this.pair(this.pair(at, this.of(name)), this.of(part));
    }
    return at;
  }
}
