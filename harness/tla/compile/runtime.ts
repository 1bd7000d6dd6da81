/** The runtime functions that generated code calls, under their names there. */
import { EvaluationError, UnassignedError } from '../diagnostic.ts';
import { equal } from '../values/equality.ts';
import {
  applyFunction,
  domainOf,
  fieldOf,
  imageToUpdate,
  positionToUpdate,
  replaceImage,
} from '../values/functions.ts';
import { codeOf, intern, valueOfCode } from '../values/intern.ts';
import { Rule } from '../values/lazy-base.ts';
import { Interval } from '../values/lazy-set.ts';
import {
  emptySet,
  emptyTuple,
  internAll,
  makeFunction,
  makeSet,
  makeTuple,
  sortedSet,
  str,
} from '../values/make.ts';
import { enumerate, passing, runThrough, walk } from '../values/membership.ts';
import {
  add,
  greater,
  greaterEqual,
  interval,
  less,
  lessEqual,
  multiply,
  subtract,
} from '../values/numbers.ts';
import { show } from '../values/print.ts';
import {
  bigUnion,
  bigUnionOf,
  difference,
  elementsOf,
  filter as filterLazily,
  functionSet,
  insert,
  intersect,
  member,
  powerset,
  product,
  recordSet,
  remove,
  subsetEq,
  union,
} from '../values/sets.ts';
import { stateCode } from '../values/storable.ts';
import {
  type Composite,
  enumerationMax,
  imagesOf,
  insteadOfList,
  isFunction,
  kindOf,
  type LazyFunction,
  type LazySet,
  Rec,
  type SetValue,
  type Shape,
  type Str,
  Tag,
  type Tuple,
  type Value,
} from '../values/value.ts';
import { peekDifference, peekField, peekHead, peekImage, peekSum } from './peek-runtime.ts';

function asBoolean(value: Value, what: string): boolean {
  if (typeof value === 'boolean') return value;
  throw new EvaluationError(
    `${what} should be TRUE or FALSE, but it is the ${kindOf(value)} ${show(value)}`,
  );
}

function asInteger(value: Value, operator: string): number {
  if (typeof value === 'number') return value;
  throw new EvaluationError(
    `an argument of ${operator} should be an integer, but it is the ${kindOf(value)} ${show(value)}`,
  );
}

/** `value = "text"`, where the right side is known to be a string. */
function isString(value: Value, text: Str): boolean {
  return (
    value === text ||
    (typeof value === 'object' && value.tag === Tag.str ? false : equal(value, text))
  );
}

/** `value = {}` or `value = <<>>`. */
function isEmpty(value: Value, empty: SetValue | Tuple): boolean {
  if (typeof value !== 'object' || value.tag !== empty.tag) return equal(value, empty);
  return value.items.length === 0;
}

function raise(message: string): never {
  throw new EvaluationError(message);
}

function refuseMore(): never {
  raise(`Attempted to construct a set with more than ${enumerationMax} elements. ${insteadOfList}`);
}

/**
 * A memoizing thunk. TLA+ values are never JavaScript functions, so thunks can be told from values.
 */
function lazily(compute: () => Value): () => Value {
  let kept: Value | undefined;
  return () => {
    kept ??= compute();
    return kept;
  };
}

/**
 * Caches a value until the registers hold other values. While they are as now, `bound` gives it.
 */
function cachedByState(
  compute: () => Value,
  registers: () => readonly unknown[],
  bound?: () => Value,
): () => Value {
  const boundAt = bound && registers();
  let kept: Value;
  let keptAt: readonly unknown[] | undefined;
  return () => {
    const now = registers();
    const isSame = (value: unknown, i: number): boolean => value === now[i];
    if (bound !== undefined && boundAt?.every(isSame)) return bound();
    if (!keptAt?.every(isSame)) kept = compute();
    keptAt = now;
    return kept;
  };
}

/** A rule that is always evaluated with the registers as they are now. */
function pinned(
  rule: (argument: Value) => Value,
  registers: () => readonly unknown[],
  set: (values: readonly unknown[]) => void,
): (argument: Value) => Value {
  const own = registers();
  return (argument) => {
    const outer = registers();
    if (own.every((value, i) => value === outer[i])) return rule(argument);
    set(own);
    try {
      return rule(argument);
    } finally {
      set(outer);
    }
  };
}

/** An argument that is passed by name cannot assign a variable. */
function readOnly(compute: () => Value): () => Value {
  return () => {
    try {
      return compute();
    } catch (error) {
      if (!(error instanceof UnassignedError)) throw error;
      throw new EvaluationError(
        `${error.message}. Assigning it through an argument of a RECURSIVE or very deeply nested operator is not supported`,
      );
    }
  };
}

/**
 * The last key given to a lazy constant. Keys are even and negative, which no code of a value is.
 */
let lastKey = 0;

/**
 * Prepares a constant for caching: finite data is interned, and a lazy set or function gets a key
 * for memos.
 */
function keep(value: Value): Value {
  if (typeof value !== 'object' || (value.tag !== Tag.lazySet && value.tag !== Tag.lazyFunction))
    return intern(value);
  if (value.key === 0) {
    lastKey -= 2;
    value.key = lastKey;
  }
  return value;
}

/** The components of a tuple that a pattern `<<x, y>>` takes apart. */
function takeApart(value: Value, length: number): readonly Value[] {
  if (typeof value === 'object' && value.tag === Tag.tuple && value.items.length === length)
    return value.items;
  throw new EvaluationError(`${show(value)} is not a tuple of ${length} elements`);
}

/** An argument's code in a memo key, or 0 if obtaining one would cost too much. */
function keyOf(value: Value | (() => Value), memo: { room: number }): number {
  if (typeof value === 'number') {
    return value >= -0x3fffffff && value <= 0x3fffffff ? (value << 1) | 1 : 0;
  }
  if (typeof value === 'boolean') return value ? 4 : 2;
  // Not computed yet, and perhaps never needed.
  if (typeof value === 'function') return 0;
  if (value.id !== 0) return value.id << 1;
  if (value.tag === Tag.lazySet || value.tag === Tag.lazyFunction) return value.key;
  if (memo.room <= 0) return 0;
  const code = codeOf(value);
  // It got an id only if no equal value was interned before.
  if (value.id !== 0) memo.room -= itemsOf(value);
  return code;
}

/** A value's memory use, in items. The object itself counts as sixteen. */
function itemsOf(value: Composite): number {
  if (value.tag === Tag.set) return 16 + value.items.length;
  return 16 + (isFunction(value) ? imagesOf(value).length : 0);
}

/**
 * Whether a value may be memoized. Lazy sets and functions may not: they can read registers, which
 * change.
 */
function isMemoizable(value: Value): boolean {
  return typeof value !== 'object' || (value.tag !== Tag.lazySet && value.tag !== Tag.lazyFunction);
}

function makeShaped(shape: Shape, values: Value[]): Rec {
  return new Rec(shape, internAll(values));
}

/** `S \cup {x}`, the most frequent union of all. */
function withElement(set: Value, element: Value): Value {
  if (typeof set === 'object' && set.tag === Tag.set) return insert(set, intern(element));
  return union(set, makeSet([element]));
}

/** `S \ {x}`. */
function withoutElement(set: Value, element: Value): Value {
  if (typeof set === 'object' && set.tag === Tag.set) return remove(set, intern(element));
  if (set instanceof Interval && set.forced !== undefined)
    return remove(set.forced, intern(element));
  return difference(set, makeSet([element]));
}

/**
 * The subset of `set` with these elements, in its order. They are already sorted unless the set is
 * lazy.
 */
function subsetOf(set: Value, kept: Value[]): Value {
  if (typeof set === 'object' && set.tag === Tag.set) return sortedSet(kept);
  return makeSet(kept);
}

/** A lazy set up to this size is enumerated and interned once before an action branches over it. */
const walkedMax = 1 << 16;

/** The elements over which an action branches, in a form that can be iterated repeatedly. */
function walked(set: Value): readonly Value[] {
  if (typeof set !== 'object' || set.tag !== Tag.lazySet) return elementsOf(set);
  if (set instanceof Interval && set.size() <= walkedMax) return set.force().items;
  const items: Value[] = [];
  for (const value of walk(set)) {
    if (items.length === walkedMax) return passing(() => walk(set));
    items.push(intern(value));
  }
  return items;
}

/** The domain of a function that is evaluated eagerly. */
function domainSet(set: Value): SetValue {
  const domain = asDomain(set);
  if (domain.tag === Tag.set) return domain;
  if (domain instanceof Interval) return domain.force();
  // The function needs its domain interned, and a constant domain is then interned only once.
  domain.forced = intern(domain.force()) as SetValue;
  return domain.forced;
}

/** The lazy fallback for a function with an undefined image. */
function staysRule(error: unknown, domain: Value, rule: (x: Value) => Value): LazyFunction {
  if (!(error instanceof EvaluationError)) throw error;
  return new Rule(asDomain(domain), rule);
}

function asDomain(set: Value): SetValue | LazySet {
  if (typeof set === 'object' && (set.tag === Tag.set || set.tag === Tag.lazySet)) return set;
  throw new EvaluationError(
    `the domain of a function should be a set, but it is the ${kindOf(set)} ${show(set)}`,
  );
}

export const runtime = {
  add,
  applyFunction,
  asBoolean,
  asDomain,
  asInteger,
  bigUnion,
  bigUnionOf,
  codeOf,
  difference,
  domainOf,
  domainSet,
  elementsOf,
  enumerate,
  emptySet,
  emptyTuple,
  equal,
  fieldOf,
  filterLazily,
  functionSet,
  greater,
  greaterEqual,
  imageToUpdate,
  intern,
  intersect,
  interval,
  isEmpty,
  isMemoizable,
  isString,
  keep,
  keyOf,
  Rule,
  lazily,
  cachedByState,
  pinned,
  readOnly,
  less,
  lessEqual,
  makeFunction,
  makeSet,
  makeShaped,
  makeTuple,
  member,
  multiply,
  peekDifference,
  peekField,
  peekHead,
  peekImage,
  peekSum,
  positionToUpdate,
  powerset,
  product,
  raise,
  refuseMore,
  recordSet,
  replaceImage,
  runThrough,
  staysRule,
  stateCode,
  str,
  subsetEq,
  subsetOf,
  subtract,
  takeApart,
  union,
  valueOfCode,
  walk,
  walked,
  withElement,
  withoutElement,
};
