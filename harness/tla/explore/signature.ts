/**
 * Hashes the role of each model value in a value, independently of the model values' names:
 * permuting the value permutes the hashes in the same way. Equal hashes prove nothing. They do not
 * depend on codes, so all threads agree.
 */
import { codeOf, hashOf, valueOfCode } from '../values/intern.ts';
import {
  argumentAt,
  type FunctionValue,
  imagesOf,
  type ModelValue,
  Tag,
  type Value,
} from '../values/value.ts';
import { CodeMap } from './code-map.ts';
import { IntList } from './state-table.ts';

export class Signatures {
  private readonly width: number;
  /**
   * The offset in `numbers` of each code's signature. Offset 0 holds the all-zero signature of
   * infinite values.
   */
  private readonly known = new CodeMap();
  private readonly numbers = new IntList();
  private readonly index: ReadonlyMap<Value, number>;
  private readonly sets: readonly (readonly ModelValue[])[];

  constructor(sets: readonly (readonly ModelValue[])[]) {
    this.sets = sets;
    this.index = new Map(sets.flat().map((item, i) => [item, i]));
    this.width = this.index.size;
    this.filled(0);
  }

  /**
   * Adds the signature of the value with this code, for the model values in the order of the sets.
   */
  addTo(sums: Int32Array, code: number, salt: number): void {
    const at = this.of(code);
    for (let i = 0; i < sums.length; i++)
      sums[i] = (sums[i] as number) + mixed(this.numbers.at(at + i) ^ salt);
  }

  private of(code: number): number {
    let at = this.known.get(code);
    if (at === 0) {
      at = this.compute(valueOfCode(code));
      this.known.set(code, at);
    }
    return at;
  }

  private compute(value: Value): number {
    if (typeof value !== 'object') return this.filled(hashOf(value));
    switch (value.tag) {
      case Tag.str:
        return this.filled(mixed(value.order + 1));
      case Tag.model:
        return this.ofModel(value);
      case Tag.tuple:
      case Tag.record:
      case Tag.func:
        return this.ofFunction(value);
      case Tag.lazyFunction:
        return value.isInfinite() ? 0 : this.of(codeOf(value.force()));
      case Tag.lazySet:
        return value.size() === Number.POSITIVE_INFINITY ? 0 : this.of(codeOf(value.force()));
      case Tag.set:
        return this.ofSet(value.items);
    }
  }

  /** A new signature with this number for each model value. */
  private filled(number: number): number {
    const at = this.numbers.size;
    for (let i = 0; i < this.width; i++) this.numbers.push(number);
    return at;
  }

  private ofModel(value: ModelValue): number {
    const own = this.index.get(value);
    if (own === undefined) return this.filled(mixed(value.order + 1));
    // The other model values get a hash of the set that this one belongs to.
    const other = mixed(-1 - this.sets.findIndex((set) => set.includes(value)));
    const at = this.numbers.size;
    for (let i = 0; i < this.width; i++) this.numbers.push(i === own ? 0x2c1b3c6d : other);
    return at;
  }

  /** A sum, so that the order of the elements does not matter. */
  private ofSet(items: readonly Value[]): number {
    const { numbers, width } = this;
    const at = this.filled(0);
    for (let i = 0; i < items.length; i++) {
      const item = this.of(codeOf(items[i] as Value));
      for (let j = 0; j < width; j++) numbers.add(at + j, mixed(numbers.at(item + j) ^ 0x51ed270b));
    }
    return at;
  }

  private ofFunction(value: FunctionValue): number {
    const { numbers, width } = this;
    const images = imagesOf(value);
    const at = this.filled(0);
    for (let i = 0; i < images.length; i++) {
      const left = this.of(codeOf(argumentAt(value, i)));
      const right = this.of(codeOf(images[i] as Value));
      for (let j = 0; j < width; j++)
        numbers.add(at + j, mixed(Math.imul(numbers.at(left + j), 31) ^ numbers.at(right + j)));
    }
    return at;
  }
}

function mixed(number: number): number {
  let hash = Math.imul(number ^ (number >>> 16), 0x21f0aaad);
  hash = Math.imul(hash ^ (hash >>> 15), 0x735a2d97);
  return hash ^ (hash >>> 15);
}
