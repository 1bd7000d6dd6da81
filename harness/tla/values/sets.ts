/**
 * Set algebra. Enumerated operands give an enumerated result at once, by an order-preserving merge.
 * An unchanged set is returned as it is, so it keeps its identity. Everything else stays symbolic
 * until it is enumerated.
 */
import { EvaluationError, OperatorError } from '../diagnostic.ts';
import { cachedResult, cacheResult, canonical, codeOf, intern, vocabularyInUse } from './intern.ts';
import { lookAt } from './lazy-base.ts';
import { FunctionSet, Interval, Product, RecordSet, Subset } from './lazy-set.ts';
import { emptySet, makeSet, sortedSet } from './make.ts';
import {
  asSet,
  contains,
  elementsOf,
  isSet,
  listed,
  member,
  positionOneByOne,
  search,
  sizeOf,
  subsetEq,
} from './membership.ts';
import { Operation } from './operation-cache.ts';
import { compare } from './order.ts';
import { show } from './print.ts';
import {
  BigUnionSet,
  DifferenceSet,
  FilterSet,
  IntersectionSet,
  UnionSet,
} from './symbolic-set.ts';
import { inserted, without } from './update.ts';
import { enumerationMax, type LazySet, type SetValue, type Str, Tag, type Value } from './value.ts';

export { elementsOf, member, subsetEq };

type AnySet = SetValue | LazySet;

/** Whether the set is enumerated, or as cheap as one that is. */
function isPlain(S: Value): S is SetValue | Interval {
  if (typeof S !== 'object') return false;
  return S.tag === Tag.set || (S instanceof Interval && S.size() <= enumerationMax);
}

function isEnumerated(S: Value): S is SetValue {
  return typeof S === 'object' && S.tag === Tag.set;
}

/** `S \cup T`. */
export function union(S: Value, T: Value): AnySet {
  if (isPlain(S) && isPlain(T)) return unionOfListed(listed(S), listed(T));
  // TLC puts the enumerated operand first, wherever it is written.
  if (isSet(S) && isSet(T)) return isPlain(T) ? new UnionSet(T, S) : new UnionSet(S, T);
  // If one operand is empty, TLC returns the other, and may never check that it is a set.
  if (isEmptyList(S)) return T as AnySet;
  if (isEmptyList(T)) return S as AnySet;
  throw new EvaluationError(
    `Attempted to enumerate S \\cup T when S:\n${show(S)}\nand T:\n${show(T)}\nare not both enumerable`,
  );
}

function isEmptyList(S: Value): boolean {
  return typeof S === 'object' && S.tag === Tag.set && S.items.length === 0;
}

function unionOfListed(S: SetValue, T: SetValue): SetValue {
  if (vocabularyInUse().hasTypedModelValues) for (const x of T.items) positionOneByOne(S.items, x);
  if (T.items.length === 0 || S === T) return S;
  if (S.items.length === 0) return T;
  if (T.items.length === 1) return insert(S, T.items[0] as Value);
  if (S.items.length === 1) return insert(T, S.items[0] as Value);
  return cached(S, Operation.union, T, mergedSets);
}

function mergedSets(S: SetValue, T: SetValue): SetValue {
  const merged = merge(S.items, T.items);
  if (merged.length === S.items.length) return S;
  return merged.length === T.items.length ? T : sortedSet(merged);
}

/** An operation on two enumerated sets, through the operation cache if both are interned. */
function cached(
  S: SetValue,
  operation: number,
  T: SetValue,
  compute: (S: SetValue, T: SetValue) => SetValue,
): SetValue {
  if (S.id === 0 || T.id === 0) return compute(S, T);
  const code = codeOf(T);
  const known = cachedResult(S, operation, code) as SetValue | undefined;
  return known ?? cacheResult(S, operation, code, canonical(compute(S, T)));
}

/** The set with one more element, which is interned. */
export function insert(S: SetValue, x: Value): SetValue {
  const code = codeOf(x);
  const known = cachedResult(S, Operation.insert, code);
  if (known !== undefined) return known as SetValue;
  const found = search(S.items, x);
  return cacheResult(S, Operation.insert, code, found >= 0 ? S : inserted(S, -1 - found, x));
}

function merge(a: readonly Value[], b: readonly Value[]): Value[] {
  const merged: Value[] = [];
  let i = 0;
  let j = 0;
  while (i < a.length && j < b.length) {
    const order = compare(a[i] as Value, b[j] as Value);
    if (order <= 0) merged.push(a[i++] as Value);
    else merged.push(b[j++] as Value);
    if (order === 0) j++;
  }
  while (i < a.length) merged.push(a[i++] as Value);
  while (j < b.length) merged.push(b[j++] as Value);
  return merged;
}

/** `S \cap T`. */
export function intersect(S: Value, T: Value): AnySet {
  if (isEnumerated(S) && isEnumerated(T)) return cached(S, Operation.intersect, T, common);
  if (isPlain(S)) return common(listed(S), T);
  if (isPlain(T)) return common(listed(T), S);
  return new IntersectionSet(asSet(S), asSet(T));
}

function common(S: SetValue, T: Value): SetValue {
  return among(S, T, (x) => member(x, T));
}

/** `S \ T`. */
export function difference(S: Value, T: Value): AnySet {
  const single = isEnumerated(T) && T.items.length === 1 ? T.items[0] : undefined;
  if (isPlain(S)) {
    const from = listed(S);
    if (single !== undefined) return remove(from, single);
    return isEnumerated(T) ? cached(from, Operation.difference, T, others) : others(from, T);
  }
  if (!isSet(S)) {
    throw new EvaluationError(
      `Attempted to enumerate S \\ T when S:\n${show(S)}\nis not enumerable.`,
    );
  }
  const rest = new DifferenceSet(S, asSet(T));
  // A recursion removes one element after the other, and must not enumerate the whole chain at each
  // level.
  const { forced } = S as LazySet;
  if (single !== undefined && forced !== undefined && positionOfRemoved(forced, single) >= 0)
    rest.forced = remove(forced, single);
  return rest;
}

function others(S: SetValue, T: Value): SetValue {
  return among(S, T, (x) => !member(x, T));
}

/** `S \ {x}` for an interned x. */
export function remove(S: SetValue, x: Value): SetValue {
  const code = codeOf(x);
  const known = cachedResult(S, Operation.remove, code);
  if (known !== undefined) return known as SetValue;
  let at = positionOfRemoved(S, x);
  if (at < 0) {
    // Each element is compared with x, so that it fails where TLC fails.
    const single = sortedSet([x]);
    for (let i = 0; i < S.items.length; i++) if (contains(single, S.items[i] as Value)) at = i;
  }
  return cacheResult(S, Operation.remove, code, at < 0 ? S : without(S, at));
}

/**
 * The position of x, or -1 if removing it might fail. An element is comparable with all others,
 * unless they are typed.
 */
function positionOfRemoved(S: SetValue, x: Value): number {
  return vocabularyInUse().hasTypedModelValues ? -1 : S.items.indexOf(x);
}

/**
 * The elements of S for which `keeps`, a test against T, holds. If S is empty, an undefined lazy
 * function T still fails.
 */
function among(S: SetValue, T: Value, keeps: (x: Value) => boolean): SetValue {
  if (S.items.length === 0) lookAt(T);
  return keep(S, keeps);
}

function keep(S: SetValue, keeps: (x: Value) => boolean): SetValue {
  const kept = S.items.filter(keeps);
  return kept.length === S.items.length ? S : sortedSet(kept);
}

/**
 * `{x \in S : P(x)}`. The predicate may be called later, and more than once, if S is not listed.
 */
export function filter(S: Value, keeps: (x: Value) => boolean): AnySet {
  if (isPlain(S)) return keep(listed(S), keeps);
  return new FilterSet(asSet(S), keeps);
}

/** `{rule(x) : x \in S}`. */
export function mapSet(S: Value, rule: (x: Value) => Value): SetValue {
  return makeSet(elementsOf(S).map(rule));
}

/** `UNION S`. */
export function bigUnion(S: Value): AnySet {
  const sets = elementsOf(S);
  if (isEmptyList(S) || (typeof S === 'object' && S.tag === Tag.set) || !sets.every(isSet))
    return combined(sets);
  return new BigUnionSet(sets);
}

/**
 * `UNION {s, t}` and `UNION {s : x \in S}`, with the sets as they were evaluated. TLC merges them
 * at once only if all are enumerated, and otherwise iterates over one after the other.
 */
export function bigUnionOf(given: readonly Value[]): AnySet {
  if (given.length === 1 || given.every((set) => typeof set === 'object' && set.tag === Tag.set))
    return combined(given);
  const sets = makeSet(given).items;
  return sets.every(isSet) ? new BigUnionSet(sets) : combined(sets);
}

function combined(sets: readonly Value[]): AnySet {
  if (sets.length === 0) return emptySet;
  if (!sets.every(isSet)) {
    throw new EvaluationError(
      'Attempted to enumerate UNION(s), but some element of s is nonenumerable.',
    );
  }
  if (!sets.every((set) => set.tag === Tag.set)) return new BigUnionSet(sets);
  const first = listed(sets[0] as Value);
  if (sets.length <= 3)
    return sets.reduce((all: SetValue, set) => unionOfListed(all, listed(set)), first);
  // `flatMap` is several times slower.
  const all: Value[] = [];
  for (const set of sets) for (const item of elementsOf(set)) all.push(item);
  return makeSet(all);
}

/** `SUBSET S`. */
export function powerset(S: Value): LazySet {
  return new Subset(S);
}

/** `S \X T \X ...`. */
export function product(sets: readonly Value[]): LazySet {
  return new Product(sets);
}

/** `[S -> T]`. */
export function functionSet(S: Value, T: Value): LazySet {
  return new FunctionSet(S, T);
}

/** `[a: S, b: T]`; names in any order, but distinct. */
export function recordSet(names: readonly Str[], sets: readonly Value[]): LazySet {
  return new RecordSet(names, sets);
}

/**
 * Number of elements. Throws for what is not a set, is infinite, or has more elements than an
 * integer can count.
 */
export function cardinality(S: Value): number {
  const size = isSet(S) ? sizeOf(S) : Number.POSITIVE_INFINITY;
  if (isSet(S) && S.tag === Tag.lazySet) S.settled = true;
  if (size <= Number.MAX_SAFE_INTEGER) return size;
  if (size === Number.POSITIVE_INFINITY) {
    throw new OperatorError(`Attempted to compute cardinality of the value\n${show(S)}`);
  }
  throw new OperatorError(`Overflow when computing the number of elements in:\n${show(S)}`);
}

/** One-element set of a value. */
export function singleton(x: Value): SetValue {
  return sortedSet([intern(x)]);
}
