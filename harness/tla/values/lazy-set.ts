/**
 * Lazy sets that are finite if their parts are: intervals, SUBSET S, [S -> T], [a: S, b: T], S \X
 * T. Membership is decided from the parts. Enumeration is lazy and in TLC's sorted order, so
 * `force` needs no sorting. Infinite sets are in infinite-set.ts.
 */
import { EvaluationError } from '../diagnostic.ts';
import { equal } from './equality.ts';
import { canonical, intern, vocabularyInUse } from './intern.ts';
import { DescribedSet, MemberCache } from './lazy-base.ts';
import { emptySet, emptyTuple, makeFunction, makeTuple, shapeOf, sortedSet } from './make.ts';
import {
  elementsOf,
  isSet,
  listed,
  member,
  runThrough,
  sizeMaxOf,
  sizeOf,
  subsetEq,
  walk,
} from './membership.ts';
import { compare } from './order.ts';
import { show } from './print.ts';
import {
  enumerationMax,
  imagesOf,
  isFunction,
  type LazySet,
  Rec,
  type SetValue,
  type Shape,
  type Str,
  Tag,
  Tuple,
  type Value,
} from './value.ts';

/** An untyped model value is in no lazy set. For a typed one, the membership test is an error. */
export function isUntypedModelValue(value: Value): boolean {
  return typeof value === 'object' && value.tag === Tag.model && value.type === undefined;
}

/** `low..high`, not empty. */
export class Interval extends DescribedSet {
  readonly low: number;
  readonly high: number;
  constructor(low: number, high: number) {
    super();
    this.low = low;
    this.high = high;
  }
  has(value: Value): boolean {
    if (typeof value === 'number') return this.low <= value && value <= this.high;
    if (isUntypedModelValue(value)) return false;
    throw new EvaluationError(
      `Attempted to check if the value:\n${show(value)}\nis in the integer interval ${this.describe()}`,
    );
  }
  override *elements(): Iterable<Value> {
    for (let i = this.low; i <= this.high; i++) yield i;
  }
  /** Small intervals are few and common, and the operation cache needs interned operands. */
  override force(): SetValue {
    if (this.forced !== undefined) return this.forced;
    const set = super.force();
    this.forced = this.low >= 0 && this.high < 64 ? (intern(set) as SetValue) : set;
    return this.forced;
  }
  size(): number {
    return this.high - this.low + 1;
  }
  describe(): string {
    return `${this.low}..${this.high}`;
  }
  override isListed(): boolean {
    return false;
  }
}

/** `SUBSET S`: by size, then in the order of the positions that are taken. */
export class Subset extends DescribedSet {
  readonly base: Value;
  constructor(base: Value) {
    super();
    this.base = base;
  }
  has(value: Value): boolean {
    if (isSet(value)) return subsetEq(value, this.base);
    throw new EvaluationError(
      `Attempted to check if the non-enumerable value\n${show(value)}\nis element of\n${show(this)}`,
    );
  }
  elements(): Iterable<Value> {
    const { base } = this;
    const isSmall = typeof base === 'object' && base.tag === Tag.set && base.items.length <= 6;
    return isSmall && base.id !== 0 ? cachedSubsets(base) : subsetsOf(base);
  }
  size(): number {
    return 2 ** sizeOf(this.base);
  }
  describe(): string {
    return `SUBSET ${show(this.base)}`;
  }
  /** TLC lists the subsets of up to six elements. */
  override isListed(): boolean {
    return this.size() <= 2 ** 6;
  }
  override sameAs(other: LazySet): boolean {
    return other instanceof Subset && equal(this.base, other.base);
  }
}

function* subsetsOf(base: Value): Iterable<SetValue> {
  const items = elementsOf(base);
  for (let size = 0; size <= items.length; size++) yield* subsetsOfSize(items, size);
}

/**
 * The subsets of a small interned set. The last of them is the set itself, which identifies the
 * cache entry.
 */
function cachedSubsets(base: SetValue): readonly SetValue[] {
  const { subsets } = vocabularyInUse();
  const place = base.id % subsets.length;
  const known = subsets[place];
  if (known !== undefined && known[known.length - 1] === base) return known;
  const all = [...subsetsOf(base)].map(canonical);
  subsets[place] = all;
  return all;
}

/** All sets of `size` of these sorted items, in lexicographic order. */
export function* subsetsOfSize(items: readonly Value[], size: number): Iterable<SetValue> {
  if (size > items.length) return;
  const taken = Array.from({ length: size }, (_, i) => i);
  for (;;) {
    yield size === 0 ? emptySet : sortedSet(taken.map((i) => items[i] as Value));
    let last = size - 1;
    while (last >= 0 && taken[last] === items.length - size + last) last--;
    if (last < 0) return;
    const next = (taken[last] as number) + 1;
    for (let i = last; i < size; i++) taken[i] = next + i - last;
  }
}

/** Elements of enumerated sets are already interned, but freshly generated ones are not. */
function interned(item: Value): Value {
  return typeof item === 'object' && item.id === 0 ? intern(item) : item;
}

/** The elements of one part, as an action branches over them. */
function walkedParts(set: Value): readonly Value[] {
  return sizeMaxOf(set) > enumerationMax ? runThrough(set) : [...walk(set)];
}

/**
 * Every way to take one item from each list, the last list fastest. Each result is an array of its
 * own.
 */
function* choices(lists: readonly (readonly Value[])[]): Iterable<Value[]> {
  if (lists.some((list) => list.length === 0)) return;
  const positions = lists.map(() => 0);
  for (;;) {
    yield lists.map((list, i) => interned(list[positions[i] as number] as Value));
    let last = lists.length - 1;
    while (last >= 0 && positions[last] === (lists[last] as readonly Value[]).length - 1)
      positions[last--] = 0;
    if (last < 0) return;
    positions[last] = (positions[last] as number) + 1;
  }
}

function productOf(sizes: readonly number[]): number {
  return sizes.includes(0) ? 0 : sizes.reduce((product, size) => product * size, 1);
}

/** Whether a set is the list of 1..length. */
function isListOf(set: Value, length: number): boolean {
  if (typeof set !== 'object' || set.tag !== Tag.set) return false;
  const { items } = set;
  return items.length === length && items[0] === 1 && items[length - 1] === length;
}

/** `[S -> T]`. */
export class FunctionSet extends DescribedSet {
  readonly domain: Value;
  readonly range: Value;
  private readonly members = new MemberCache();
  constructor(domain: Value, range: Value) {
    super();
    this.domain = domain;
    this.range = range;
  }
  has(value: Value): boolean {
    if (typeof value === 'object' && value.tag === Tag.lazyFunction) {
      // TLC evaluates the function before it tests anything.
      if (!value.isInfinite()) return this.has(value.force());
      return equal(value.domain, this.domain) && this.has(value.force());
    }
    if (isFunction(value)) {
      if (this.members.has(value.id)) return true;
      if (!this.isDomainOf(value)) return false;
      const images = imagesOf(value);
      for (let i = 0; i < images.length; i++)
        if (!member(images[i] as Value, this.range)) return false;
      this.members.add(value.id);
      return true;
    }
    if (isUntypedModelValue(value)) return false;
    throw new EvaluationError(
      `Attempted to check if \n${show(value)}\nwhich is not a TLC function value, is in the set of functions:\n${this.describe()}`,
    );
  }
  private isDomainOf(f: Value): boolean {
    const { domain } = this;
    if (typeof f !== 'object') return false;
    if (f.tag === Tag.tuple) {
      const length = f.items.length;
      if (domain instanceof Interval) return domain.low === 1 && domain.high === length;
      if (length === 0) return equal(domain, emptySet);
      return isListOf(domain, length) || equal(new Interval(1, length), domain);
    }
    if (f.tag === Tag.record) {
      f.shape.domain ??= intern(sortedSet(f.shape.names)) as SetValue;
      return equal(f.shape.domain, domain);
    }
    return f.tag === Tag.func && equal(f.domain, domain);
  }
  *elements(): Iterable<Value> {
    const domain = listed(this.domain);
    const range = runThrough(this.range);
    for (const images of choices(domain.items.map(() => range))) yield makeFunction(domain, images);
  }
  override *walk(): Iterable<Value> {
    const domain = listed(this.domain);
    const range = walkedParts(this.range);
    for (const images of choices(domain.items.map(() => range))) yield makeFunction(domain, images);
  }
  size(): number {
    const domain = sizeOf(this.domain);
    // In JavaScript 1 ** Infinity is NaN.
    return domain === Number.POSITIVE_INFINITY ? domain : sizeOf(this.range) ** domain;
  }
  describe(): string {
    return `[${show(this.domain)} -> ${show(this.range)}]`;
  }
}

/** `[a: S, b: T]`; fields in the order of their names. */
export class RecordSet extends DescribedSet {
  readonly shape: Shape;
  readonly sets: readonly Value[];
  private readonly members = new MemberCache();
  constructor(names: readonly Str[], sets: readonly Value[]) {
    super();
    const order = names.map((_, i) => i);
    order.sort((i, j) => compare(names[i] as Str, names[j] as Str));
    this.shape = shapeOf(order.map((i) => names[i] as Str));
    this.sets = order.map((i) => sets[i] as Value);
  }
  has(value: Value): boolean {
    if (typeof value === 'object') {
      if (value.tag === Tag.record) {
        if (value.shape !== this.shape) return false;
        return this.hasFields(value);
      }
      if (value.tag === Tag.lazyFunction) return this.has(value.force());
      if (value === emptyTuple) return this.sets.length === 0;
      if (isUntypedModelValue(value)) return false;
    }
    throw new EvaluationError(
      `Attempted to check if non-record\n${show(value)}\nis in the set of records:\n${this.describe()}`,
    );
  }
  private hasFields({ id, values }: Rec): boolean {
    if (this.members.has(id)) return true;
    for (let i = 0; i < values.length; i++)
      if (!member(values[i] as Value, this.sets[i] as Value)) return false;
    this.members.add(id);
    return true;
  }
  *elements(): Iterable<Value> {
    for (const values of choices(this.sets.map(runThrough))) yield new Rec(this.shape, values);
  }
  override *walk(): Iterable<Value> {
    for (const values of choices(this.sets.map(walkedParts))) yield new Rec(this.shape, values);
  }
  size(): number {
    return productOf(this.sets.map(sizeOf));
  }
  describe(): string {
    return `[${this.sets.map((set, i) => `${this.shape.names[i]?.text}: ${show(set)}`).join(', ')}]`;
  }
}

/** `S \X T \X U`. */
export class Product extends DescribedSet {
  readonly sets: readonly Value[];
  constructor(sets: readonly Value[]) {
    super();
    this.sets = sets;
  }
  has(value: Value): boolean {
    if (typeof value === 'object') {
      if (value.tag === Tag.tuple) {
        if (value.items.length !== this.sets.length) return false;
        for (let i = 0; i < value.items.length; i++)
          if (!member(value.items[i] as Value, this.sets[i] as Value)) return false;
        return true;
      }
      if (value.tag === Tag.lazyFunction) return this.has(value.force());
      // A function on integers could have been a tuple, so the result is FALSE. Any other value is
      // an error.
      if (value.tag === Tag.func && value.domain.items.every((x) => typeof x === 'number'))
        return false;
      if (isUntypedModelValue(value)) return false;
    }
    throw new EvaluationError(
      `Attempted to check if non-tuple\n${show(value)}\nis in the set of tuples:\n${this.describe()}`,
    );
  }
  *elements(): Iterable<Value> {
    for (const items of choices(this.sets.map(runThrough)))
      yield items.length === 0 ? makeTuple([]) : new Tuple(items);
  }
  override *walk(): Iterable<Value> {
    for (const items of choices(this.sets.map(walkedParts))) yield makeTuple(items);
  }
  size(): number {
    return productOf(this.sets.map(sizeOf));
  }
  describe(): string {
    return `(${this.sets.map(show).join(' \\X ')})`;
  }
}
