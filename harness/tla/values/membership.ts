/**
 * Set queries: membership, elements and size. They work on every kind of set through `SetValue` and
 * `LazySet`, and never add a value to the intern table. sets.ts constructs sets.
 */
import { EvaluationError } from '../diagnostic.ts';
import { assertComparable } from './equality.ts';
import { enumerated, lookup, vocabularyInUse } from './intern.ts';
import { compare } from './order.ts';
import { show } from './print.ts';
import {
  type Composite,
  enumerationMax,
  kindOf,
  type LazySet,
  type Rec,
  type SetValue,
  Tag,
  type Value,
} from './value.ts';

/** Up to this size, a linear scan by identity is fastest. */
const scanMax = 24;

/** `x \in S`. */
export function member(x: Value, S: Value): boolean {
  if (typeof S === 'object') {
    if (S.tag === Tag.set) return contains(S, typeof x === 'object' ? computed(x) : x);
    if (S.tag === Tag.lazySet) return S.has(x);
  }
  throw notASetFor(x, S);
}

/** A lazy function is evaluated for a comparison, even if there is nothing to compare it with. */
function computed(x: Composite): Value {
  return x.tag === Tag.lazyFunction && !x.isInfinite() ? x.force() : x;
}

function notASetFor(x: Value, S: Value): EvaluationError {
  if (typeof S === 'object' && (S.tag === Tag.tuple || S.tag === Tag.record)) {
    return new EvaluationError(
      `Attempted to check set membership in a ${kindOf(S)} value:\n${show(S)}`,
    );
  }
  return new EvaluationError(
    `Attempted to check if the value:\n${show(x)}\nis an element of the ${kindOf(S)} ${show(S)}`,
  );
}

/** Membership in an enumerated set. */
export function contains(set: SetValue, x: Value): boolean {
  const { items } = set;
  if (vocabularyInUse().hasTypedModelValues) return positionOneByOne(items, x) >= 0;
  if (typeof x === 'object' && x.id === 0) {
    if (items.length === 0) return false;
    if (x.tag === Tag.record && items.length <= scanMax) return hasRecord(items, x);
    const known = lookup(x);
    if (known !== undefined) return contains(set, known);
    assertSortable(enumerated(x), items);
    return false;
  }
  if (items.length <= scanMax) {
    for (let i = 0; i < items.length; i++) if (items[i] === x) return true;
  } else if (search(items, x) >= 0) {
    return true;
  }
  assertSortable(x, items);
  return false;
}

/**
 * `[type |-> "Vote", ...] \in messages`: comparing the fields with those of a few records is
 * cheaper than hashing them.
 */
function hasRecord(items: readonly Value[], x: Rec): boolean {
  const { shape, values } = x;
  for (let i = 0; i < items.length; i++) {
    const item = items[i] as Value;
    if (typeof item !== 'object' || item.tag !== Tag.record || item.shape !== shape) continue;
    let at = 0;
    while (at < values.length && item.values[at] === values[at]) at++;
    if (at === values.length) return true;
  }
  assertSortable(x, items);
  return false;
}

/**
 * The position of an interned value in the domain of a function, or -1. Large domains get an index
 * on first use.
 */
export function positionIn(set: SetValue, x: Value): number {
  const { items } = set;
  if (vocabularyInUse().hasTypedModelValues) return positionOneByOne(items, x);
  const guess = typeof x === 'object' ? x.place : guessFor(x, items[0]);
  if (guess >= 0 && guess < items.length && items[guess] === x) return guess;
  let position = -1;
  if (items.length <= scanMax) position = items.indexOf(x);
  else {
    set.index ??= new Map(items.map((item, i) => [item, i]));
    position = set.index.get(x) ?? -1;
  }
  if (position < 0) assertSortable(x, items);
  else if (typeof x === 'object') x.place = position;
  return position;
}

/** A domain of integers is usually an interval. */
function guessFor(x: number | boolean, first: Value | undefined): number {
  return typeof x === 'number' && typeof first === 'number' ? x - first : 0;
}

// TLC compares with each element in turn, and fails on an incomparable one. One element is enough
// here: the elements of a set have one type, apart from model values, which come first. Only a
// mismatch deep inside another element can go unnoticed.
function assertSortable(x: Value, items: readonly Value[]): void {
  const first = items[0];
  if (first === undefined || (typeof x === 'number' && typeof first === 'number')) return;
  assertComparable(first, x);
  if (typeof first === 'object' && first.tag === Tag.model)
    assertComparable(items[items.length - 1] as Value, x);
}

/**
 * TLC's linear search, in which an earlier incomparable element is an error. It is needed only with
 * typed model values.
 */
export function positionOneByOne(items: readonly Value[], x: Value): number {
  const known = lookup(x);
  for (let i = 0; i < items.length; i++) {
    if (items[i] === known) return i;
    assertComparable(items[i] as Value, known ?? enumerated(x as Composite));
  }
  return -1;
}

/** Where `x` is in these sorted items, or `-1 - i` if it belongs before the i-th. */
export function search(items: readonly Value[], x: Value): number {
  let low = 0;
  let high = items.length - 1;
  while (low <= high) {
    const middle = (low + high) >> 1;
    const order = compare(items[middle] as Value, x);
    if (order === 0) return middle;
    if (order < 0) low = middle + 1;
    else high = middle - 1;
  }
  return -1 - low;
}

/**
 * The elements in TLC's order. Throws for what is not a set, is infinite, or too large to be
 * enumerated.
 */
export function elementsOf(S: Value): readonly Value[] {
  if (typeof S === 'object') {
    if (S.tag === Tag.set) return S.items;
    if (S.tag === Tag.lazySet) return S.force().items;
  }
  throw notEnumerable(S);
}

/**
 * As `elementsOf`, one after the other: for searches that may stop early in a set too large to be
 * listed.
 */
export function enumerate(S: Value): Iterable<Value> {
  if (typeof S === 'object') {
    if (S.tag === Tag.set) return S.items;
    if (S.tag === Tag.lazySet) return S.forced?.items ?? S.elements();
  }
  throw notEnumerable(S);
}

/** Like `elementsOf`, but only for sequential access, and therefore without a size limit. */
export function runThrough(S: Value): readonly Value[] {
  if (typeof S === 'object' && S.tag === Tag.set) return S.items;
  if (typeof S !== 'object' || S.tag !== Tag.lazySet) return elementsOf(S);
  if (S.forced !== undefined) return S.forced.items;
  const size = S.sizeMax();
  const isList = size <= enumerationMax || size === Number.POSITIVE_INFINITY;
  return isList ? S.force().items : passing(() => S.elements());
}

/**
 * An array-like view that holds one element at a time. Generated loops index arrays, which is
 * fastest, and this lets them run unchanged on the few sets too large for an array. Its length is
 * unbounded while there is a next element.
 */
export function passing(run: () => Iterable<Value>): readonly Value[] {
  const begin = (): Iterator<Value> => run()[Symbol.iterator]();
  let elements = begin();
  let coming = elements.next();
  let position = 0;
  let last: Value | undefined;
  const at = (index: number): Value => {
    if (last !== undefined && index === position - 1) return last;
    if (index < position) {
      elements = begin();
      coming = elements.next();
      position = 0;
    }
    last = coming.value as Value;
    coming = elements.next();
    position++;
    return last;
  };
  return new Proxy([], {
    get(_, key) {
      if (key === 'length') return coming.done === true ? position : Number.POSITIVE_INFINITY;
      return key === Symbol.iterator ? begin : at(Number(key));
    },
  });
}

/** Iterates as an action does; see `LazySet.walk`. */
export function walk(S: Value): Iterable<Value> {
  if (typeof S === 'object') {
    if (S.tag === Tag.set) return S.items;
    if (S.tag === Tag.lazySet) return S.walk();
  }
  throw notEnumerable(S);
}

function notEnumerable(S: Value): EvaluationError {
  return new EvaluationError(`TLC encountered a non-enumerable quantifier bound\n${show(S)}.`);
}

/** The set in enumerated form. */
export function listed(S: Value): SetValue {
  const set = asSet(S);
  return set.tag === Tag.set ? set : set.force();
}

export function isSet(S: Value): S is SetValue | LazySet {
  return typeof S === 'object' && (S.tag === Tag.set || S.tag === Tag.lazySet);
}

/** The value itself if it is a set of any kind; an error if it is not. */
export function asSet(S: Value): SetValue | LazySet {
  if (isSet(S)) return S;
  throw new EvaluationError(
    `Attempted to enumerate the ${kindOf(S)} ${show(S)}, which is not a set.`,
  );
}

/** Number of elements; Infinity for an infinite set, and possibly rounded beyond 2^53. */
export function sizeOf(S: Value): number {
  const set = asSet(S);
  return set.tag === Tag.set ? set.items.length : set.size();
}

export function sizeMaxOf(S: Value): number {
  const set = asSet(S);
  return set.tag === Tag.set ? set.items.length : set.sizeMax();
}

export function isFiniteSet(S: Value): boolean {
  return sizeOf(S) !== Infinity;
}

/** `S \subseteq T`, by asking T for each element of S. */
export function subsetEq(S: Value, T: Value): boolean {
  if (S === T && typeof S === 'object' && S.tag === Tag.set) return true;
  if (!isSet(S) || (S.tag === Tag.lazySet && S.size() === Infinity)) {
    throw new EvaluationError(
      `Attempted to evaluate an expression of form S \\subseteq T, but S was not enumerable:\n${show(S)}`,
    );
  }
  if (S.tag === Tag.set) {
    const { items } = S;
    for (let i = 0; i < items.length; i++) if (!member(items[i] as Value, T)) return false;
    return true;
  }
  for (const x of enumerate(S)) if (!member(x, T)) return false;
  return true;
}
