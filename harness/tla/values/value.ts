/**
 * TLA+ values. Integers and booleans are JavaScript's own; everything else is an object of one of
 * the classes below.
 *
 * Canonical forms: a function whose domain is 1..n is a Tuple, one whose domain is a non-empty set
 * of strings is a Record; the empty function is the empty Tuple. Sets are sorted in TLC's order, so
 * that enumeration, CHOOSE and printing agree with TLC. Intervals, SUBSET, [S -> T], Nat and their
 * like are LazySets and are enumerated when needed.
 *
 * A composite's `place` is the position at which it was last found in a function's domain. It is
 * only a guess for the next search. `uses` counts the first operations on it, to decide whether
 * their results are worth caching.
 */
import { EnumerationError } from '../diagnostic.ts';
import { countValue, smallItemsMax } from './value-budget.ts';

export type Value = number | boolean | Composite;

export type Composite = Str | ModelValue | SetValue | Tuple | Rec | Func | LazySet | LazyFunction;

export const Tag = {
  str: 0,
  model: 1,
  set: 2,
  tuple: 3,
  record: 4,
  func: 5,
  lazySet: 6,
  lazyFunction: 7,
} as const;

/** A string. `order` is TLC's: by first appearance, not alphabetical. */
export class Str {
  readonly tag = Tag.str;
  id = 0;
  hash = 0;
  place = 0;
  readonly text: string;
  readonly order: number;
  constructor(text: string, order: number) {
    this.text = text;
    countValue(text.length);
    this.order = order;
  }
}

/**
 * A model value of a configuration. `type` is `A` for a typed one, written `A_name`; untyped ones
 * equal nothing but themselves.
 */
export class ModelValue {
  readonly tag = Tag.model;
  id = 0;
  hash = 0;
  place = 0;
  readonly name: string;
  readonly type: string | undefined;
  readonly order: number;
  constructor(name: string, order: number) {
    this.name = name;
    this.type = name.length > 2 && name[1] === '_' ? name[0] : undefined;
    this.order = order;
  }
}

/** An enumerated finite set: `items` are interned, distinct, in TLC's order. */
export class SetValue {
  readonly tag = Tag.set;
  id = 0;
  hash = 0;
  place = 0;
  uses = 0;
  readonly items: readonly Value[];
  /** Position of each item; built when a set is large and asked often. */
  index: Map<Value, number> | undefined = undefined;
  constructor(items: readonly Value[]) {
    this.items = items;
    if (items.length > smallItemsMax) countValue(items.length);
  }
}

/** A sequence or tuple: a function whose domain is 1..n. */
export class Tuple {
  readonly tag = Tag.tuple;
  id = 0;
  hash = 0;
  place = 0;
  uses = 0;
  readonly items: readonly Value[];
  constructor(items: readonly Value[]) {
    this.items = items;
    if (items.length > smallItemsMax) countValue(items.length);
  }
}

/** The field names of records, in TLC's order; one object for each list of names. */
export class Shape {
  readonly names: readonly Str[];
  readonly hash: number;
  /** The names as a set, computed on first use. */
  domain: SetValue | undefined = undefined;
  constructor(names: readonly Str[], hash: number) {
    this.names = names;
    this.hash = hash;
  }
}

export class Rec {
  readonly tag = Tag.record;
  id = 0;
  hash = 0;
  place = 0;
  uses = 0;
  readonly shape: Shape;
  readonly values: readonly Value[];
  constructor(shape: Shape, values: readonly Value[]) {
    this.shape = shape;
    this.values = values;
  }
}

/** Any other function: `values[i]` is the image of `domain.items[i]`. */
export class Func {
  readonly tag = Tag.func;
  id = 0;
  hash = 0;
  place = 0;
  uses = 0;
  readonly domain: SetValue;
  readonly values: readonly Value[];
  constructor(domain: SetValue, values: readonly Value[]) {
    this.domain = domain;
    this.values = values;
    if (values.length > smallItemsMax) countValue(values.length);
  }
}

/**
 * A set that is represented symbolically instead of by its elements. Subclasses are in lazy-set.ts.
 */
export abstract class LazySet {
  readonly tag = Tag.lazySet;
  id = 0;
  hash = 0;
  place = 0;
  /**
   * Infinite sets of the same family, such as Nat and Int, are known to differ if they are not the
   * same.
   */
  readonly family: string | undefined = undefined;
  /**
   * Set once the set has been counted or compared. From then on TLC stores it enumerated, and
   * iterates without repetitions.
   */
  settled = false;
  /** The result of `force`, once it has been computed. */
  forced: SetValue | undefined = undefined;
  /** Nonzero for a constant of a program: it stands for the set in memo keys. */
  key = 0;
  abstract has(value: Value): boolean;
  /**
   * Elements, distinct, in TLC's order, which for every kind of set in TLC 2.19 is the sorted
   * order. Throws if infinite.
   */
  abstract elements(): Iterable<Value>;
  /** Number of elements; Infinity if infinite. */
  abstract size(): number;
  /** An upper bound on the size, found without counting. */
  sizeMax(): number {
    return this.size();
  }
  /**
   * The elements over which an action branches, in TLC's order. A lazy union repeats the elements
   * that its parts share.
   */
  walk(): Iterable<Value> {
    return this.elements();
  }
  /** How the set is written, for messages. */
  abstract describe(): string;
  /** Whether two infinite sets are structurally equal. */
  sameAs(_other: LazySet): boolean {
    return false;
  }
  /** Whether it is printed as a list of its elements. */
  isListed(): boolean {
    return this.size() < listedMax;
  }
  /** Throws if the set is too large to enumerate in memory. */
  refuseLarge(size: number): void {
    if (size <= enumerationMax) return;
    throw new EnumerationError(
      size === Infinity
        ? `Attempted to enumerate the infinite set\n${this.describe()}`
        : `Attempted to enumerate ${this.describe()}, which has ${size} elements: more than the limit of ${enumerationMax}. ${insteadOfList}`,
    );
  }
  /** The enumerated form, or an error that names the set when it is infinite or too large. */
  abstract force(): SetValue;
}

/** TLC prints larger sets of functions, records and tuples as they are written. */
const listedMax = 2000;

/**
 * TLC's MAX_SET default: the largest set that is enumerated in memory. Iteration alone has no
 * limit.
 */
export const enumerationMax = 1_000_000;

/** The advice for a set that is too large to enumerate. */
export const insteadOfList =
  'A set that is compared or stored in a variable must be enumerated in memory; one that a quantifier, CHOOSE or {x \\in S : P(x)} only iterates over need not be. Or choose smaller constants';

/**
 * A function given by a rule and evaluated where applied: recursive definitions, and rules over
 * infinite domains.
 */
export abstract class LazyFunction {
  readonly tag = Tag.lazyFunction;
  id = 0;
  hash = 0;
  place = 0;
  /** As in LazySet. */
  key = 0;
  readonly domain: SetValue | LazySet;
  constructor(domain: SetValue | LazySet) {
    this.domain = domain;
  }
  isInfinite(): boolean {
    return this.domain.tag === Tag.lazySet && this.domain.size() === Number.POSITIVE_INFINITY;
  }
  /** The function with the image of one interned argument replaced, as by EXCEPT. */
  abstract except(argument: Value, image: Value): LazyFunction;
  /** The image of an interned argument that is known to be in the domain. */
  abstract at(argument: Value): Value;
  abstract force(): Value;
}

/** The type of a value, in TLC's terms. */
export function kindOf(value: Value): string {
  if (typeof value === 'number') return 'integer';
  if (typeof value === 'boolean') return 'boolean';
  switch (value.tag) {
    case Tag.str:
      return 'string';
    case Tag.model:
      return 'model value';
    case Tag.set:
    case Tag.lazySet:
      return 'set';
    case Tag.tuple:
      return 'tuple';
    case Tag.record:
      return 'record';
    case Tag.func:
    case Tag.lazyFunction:
      return 'function';
  }
}

export type FunctionValue = Tuple | Rec | Func;

export function isFunction(value: Value): value is FunctionValue {
  return (
    typeof value === 'object' &&
    (value.tag === Tag.tuple || value.tag === Tag.record || value.tag === Tag.func)
  );
}

export function imagesOf(f: FunctionValue): readonly Value[] {
  return f.tag === Tag.tuple ? f.items : f.values;
}

/** The i-th element of the domain, in TLC's order. */
export function argumentAt(f: FunctionValue, i: number): Value {
  if (f.tag === Tag.tuple) return i + 1;
  return (f.tag === Tag.record ? f.shape.names[i] : f.domain.items[i]) as Value;
}
