/**
 * Translates between one thread's codes and the shared codes, which mean the same value in every
 * thread, or in a file. Both are odd for small integers, and 2 and 4 for FALSE and TRUE. Each value
 * is translated once in each thread that needs it.
 */
import { codeOf, valueOfCode, vocabulary } from '../values/intern.ts';
import { makeFunction, makeTuple, sortedSet } from '../values/make.ts';
import { type SetValue, Tag, type Value } from '../values/value.ts';
import { refuse } from './batch.ts';

/** Gives ids to flat entries, each a kind and a list of integers. Ids 0 to 2 are reserved. */
export interface EntryStore {
  enter(kind: number, items: Int32Array, start: number, count: number): number;
  kindOf(id: number): number;
  countOf(id: number): number;
  itemOf(id: number, index: number): number;
}

/** The items of the first three kinds are shared codes. A function's first item is its domain. */
const Kind = { set: 0, tuple: 1, func: 2, name: 3, integer: 4, infinite: 5 } as const;

const trueCode = 4;
const wordRange = 2 ** 32;

export class SharedValues {
  private readonly store: EntryStore;
  private readonly isMain: boolean;
  /** Codes by id, in both directions. 0 if the value has not been translated. */
  private sharedCodes: Int32Array = new Int32Array(1 << 12);
  private localCodes: Int32Array = new Int32Array(1 << 12);
  /** The items of the entries that are being built. */
  private stack: Int32Array = new Int32Array(1 << 8);

  constructor(store: EntryStore, isMain: boolean) {
    this.store = store;
    this.isMain = isMain;
  }

  /** An order of local codes on which all threads agree. */
  readonly rank = (a: number, b: number): number => this.toShared(a) - this.toShared(b);

  /** `top` is the number of items on the stack. */
  toShared(code: number, top = 0): number {
    if ((code & 1) === 1 || code <= trueCode) return code;
    const id = code >> 1;
    const known = id < this.sharedCodes.length ? (this.sharedCodes[id] as number) : 0;
    if (known !== 0) return known;
    const shared = this.enter(valueOfCode(code), top) << 1;
    this.link(code, shared);
    return shared;
  }

  toLocal(shared: number): number {
    return this.knownLocal(shared) || this.load(shared);
  }

  private knownLocal(shared: number): number {
    if ((shared & 1) === 1 || shared <= trueCode) return shared;
    const id = shared >> 1;
    return id < this.localCodes.length ? (this.localCodes[id] as number) : 0;
  }

  private link(code: number, shared: number): void {
    this.sharedCodes = withIndex(this.sharedCodes, code >> 1);
    this.sharedCodes[code >> 1] = shared;
    this.localCodes = withIndex(this.localCodes, shared >> 1);
    this.localCodes[shared >> 1] = code;
  }

  private enter(value: Value, top: number): number {
    if (typeof value !== 'object') {
      const integer = Number(value);
      return this.enterPair(Kind.integer, Math.floor(integer / wordRange), integer | 0, top);
    }
    switch (value.tag) {
      case Tag.str:
      case Tag.model:
        return this.enterPair(Kind.name, value.order, 0, top);
      case Tag.set:
        return this.enterParts(Kind.set, undefined, value.items, top);
      case Tag.tuple:
        return this.enterParts(Kind.tuple, undefined, value.items, top);
      case Tag.record:
        value.shape.domain ??= valueOfCode(codeOf(sortedSet(value.shape.names))) as SetValue;
        return this.enterParts(Kind.func, value.shape.domain, value.values, top);
      case Tag.func:
        return this.enterParts(Kind.func, value.domain, value.values, top);
      default:
        // Only a VIEW can contain an infinite value. It has no flat form, so the main thread's id
        // stands for it.
        return this.isMain ? this.enterPair(Kind.infinite, value.id, 0, top) : refuse('view');
    }
  }

  private enterPair(kind: number, first: number, second: number, top: number): number {
    this.stack = withIndex(this.stack, top + 1);
    this.stack[top] = first;
    this.stack[top + 1] = second;
    return this.store.enter(kind, this.stack, top, 2);
  }

  private enterParts(
    kind: number,
    domain: Value | undefined,
    parts: readonly Value[],
    top: number,
  ): number {
    this.stack = withIndex(this.stack, top + parts.length);
    let end = top;
    for (let i = domain === undefined ? 0 : -1; i < parts.length; i++) {
      const shared = this.toShared(codeOf((i < 0 ? domain : parts[i]) as Value), end);
      this.stack[end++] = shared;
    }
    return this.store.enter(kind, this.stack, top, end - top);
  }

  /**
   * Builds a value after its parts. It uses no recursion, because steps can nest a value to any
   * depth.
   */
  private load(shared: number): number {
    const waiting = [shared];
    for (let next = waiting.at(-1); next !== undefined; next = waiting.at(-1)) {
      if (this.knownLocal(next) !== 0) waiting.pop();
      else {
        const value = this.build(next >> 1, waiting);
        if (value !== undefined) this.link(codeOf(value), next);
      }
    }
    return this.knownLocal(shared);
  }

  /** The value of an entry, or `undefined` after adding its unknown parts to `waiting`. */
  private build(id: number, waiting: number[]): Value | undefined {
    const { store } = this;
    const kind = store.kindOf(id);
    if (kind === Kind.name) return vocabulary.names[store.itemOf(id, 0)] ?? refuse('name');
    if (kind === Kind.integer) return store.itemOf(id, 0) * wordRange + (store.itemOf(id, 1) >>> 0);
    const before = waiting.length;
    const first = kind === Kind.func ? 1 : 0;
    const parts = new Array<Value>(store.countOf(id) - first);
    let domain: Value | undefined;
    for (let i = 0; i < first + parts.length; i++) {
      const item = store.itemOf(id, i);
      const code = this.knownLocal(item);
      if (code === 0) waiting.push(item);
      else if (i < first) domain = valueOfCode(code);
      else parts[i - first] = valueOfCode(code);
    }
    if (waiting.length > before) return undefined;
    if (kind === Kind.func) return makeFunction(domain as SetValue, parts);
    return kind === Kind.set ? sortedSet(parts) : makeTuple(parts);
  }
}

/** The array, or a longer copy that has this index. */
function withIndex(array: Int32Array, index: number): Int32Array {
  if (index < array.length) return array;
  const grown = new Int32Array(2 * index);
  grown.set(array);
  return grown;
}
