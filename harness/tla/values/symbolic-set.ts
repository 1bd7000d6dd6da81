/**
 * Symbolic set algebra, for operands that are infinite or too large to enumerate eagerly:
 * `{x \in Nat : P(x)}`, `Nat \ {0}`, `Nat \cup {-1}`, `[S -> T] \cup {f}`. Membership is delegated
 * to the parts. The set can still be enumerated if all parts are finite, or the finite ones bound
 * the result.
 */
import { EvaluationError } from '../diagnostic.ts';
import { vocabulary } from './intern.ts';
import { DescribedSet } from './lazy-base.ts';
import { Subset } from './lazy-set.ts';
import { makeSet } from './make.ts';
import {
  asSet,
  elementsOf,
  enumerate,
  isFiniteSet,
  member,
  sizeMaxOf,
  walk,
} from './membership.ts';
import { compare } from './order.ts';
import { show } from './print.ts';
import { enumerationMax, type Value } from './value.ts';

/** The base class of symbolic sets, whose size is known only by counting. */
export abstract class Symbolic extends DescribedSet {
  private listed: readonly Value[] | undefined = undefined;
  private count: number | undefined = undefined;
  protected abstract isFinite(): boolean;
  /** Generates the elements of a finite set, distinct and in order. */
  protected abstract run(): Iterable<Value>;
  protected abstract refuse(): string;
  elements(): Iterable<Value> {
    const known = this.forced?.items ?? this.listed;
    if (known !== undefined) return known;
    if (!this.isFinite()) throw new EvaluationError(this.refuse());
    if (this.sizeMax() > enumerationMax) return this.run();
    this.listed = [...this.run()];
    return this.listed;
  }
  /** Generates the elements of a finite set part by part, with any repetitions. */
  protected abstract parts(): Iterable<Value>;
  override walk(): Iterable<Value> {
    if (this.settled) {
      vocabulary.hasWalkedSettledSet = true;
      return this.elements();
    }
    if (!this.isFinite()) throw new EvaluationError(this.refuse());
    return this.parts();
  }
  size(): number {
    if (this.forced !== undefined) return this.forced.items.length;
    if (this.count === undefined) {
      if (!this.isFinite()) return Number.POSITIVE_INFINITY;
      let count = 0;
      for (const _ of this.elements()) count++;
      this.count = count;
    }
    return this.count;
  }
}

function united(sets: readonly Value[], sizeMax: number): Iterable<Value> {
  if (sizeMax > enumerationMax) return merged(sets);
  return makeSet(sets.flatMap((set) => elementsOf(set) as Value[])).items;
}

/** The elements of sets that are in order themselves, each once. */
function* merged(sets: readonly Value[]): Iterable<Value> {
  const coming = sets.map((set) => enumerate(set)[Symbol.iterator]());
  const heads = coming.map((iterator) => iterator.next());
  for (;;) {
    let least: Value | undefined;
    for (const { done, value } of heads)
      if (done !== true && (least === undefined || compare(value, least) < 0)) least = value;
    if (least === undefined) return;
    for (const [i, head] of heads.entries())
      if (head.done !== true && compare(head.value, least) === 0)
        heads[i] = (coming[i] as Iterator<Value>).next();
    yield least;
  }
}

/** The maximum number of subsets for which the enumeration is cached. */
const shortMax = 1 << 12;

/** `{x \in S : P(x)}`. */
export class FilterSet extends Symbolic {
  readonly base: Value;
  private readonly keeps: (value: Value) => boolean;
  private walks = 0;
  constructor(base: Value, keeps: (value: Value) => boolean) {
    super();
    this.base = base;
    this.keeps = keeps;
  }
  has(value: Value): boolean {
    return member(value, this.base) && this.keeps(value);
  }
  protected isFinite(): boolean {
    return isFiniteSet(this.base);
  }
  override sizeMax(): number {
    return sizeMaxOf(this.base);
  }
  protected *run(): Iterable<Value> {
    for (const value of enumerate(this.base)) if (this.keeps(value)) yield value;
  }
  protected *parts(): Iterable<Value> {
    for (const value of walk(this.base)) if (this.keeps(value)) yield value;
  }
  /**
   * A constant set is iterated in every step, so a short enumeration is cached if the base has no
   * repetitions.
   */
  override walk(): Iterable<Value> {
    const isShort = this.walks > 2 && this.base instanceof Subset && this.base.size() <= shortMax;
    if (isShort) return this.elements();
    this.walks++;
    return super.walk();
  }
  describe(): string {
    return `{x \\in ${show(this.base)} : ...}`;
  }
  protected refuse(): string {
    return `Attempted to enumerate { x \\in S : p(x) } when S:\n${show(this.base)}\nis not enumerable`;
  }
}

/** Common to the three operators: two operands. */
abstract class Algebra extends Symbolic {
  readonly left: Value;
  readonly right: Value;
  abstract readonly operator: string;
  constructor(left: Value, right: Value) {
    super();
    this.left = left;
    this.right = right;
  }
  describe(): string {
    return `(${show(this.left)} ${this.operator} ${show(this.right)})`;
  }
}

export class UnionSet extends Algebra {
  readonly operator = '\\cup';
  /**
   * Caches interned members, because the set of all messages is tested for the same values in every
   * state.
   */
  private readonly found = new Set<Value>();
  has(value: Value): boolean {
    if (this.found.has(value)) return true;
    const isFound = member(value, this.left) || member(value, this.right);
    if (isFound && typeof value === 'object' && value.id !== 0) this.found.add(value);
    return isFound;
  }
  protected isFinite(): boolean {
    return isFiniteSet(this.left) && isFiniteSet(this.right);
  }
  override sizeMax(): number {
    return sizeMaxOf(this.left) + sizeMaxOf(this.right);
  }
  protected run(): Iterable<Value> {
    return united([this.left, this.right], this.sizeMax());
  }
  protected *parts(): Iterable<Value> {
    yield* walk(this.left);
    yield* walk(this.right);
  }
  protected refuse(): string {
    return `Attempted to enumerate S \\cup T when S:\n${show(this.left)}\nand T:\n${show(this.right)}\nare not both enumerable`;
  }
}

export class IntersectionSet extends Algebra {
  readonly operator = '\\cap';
  has(value: Value): boolean {
    return member(value, this.left) && member(value, this.right);
  }
  protected isFinite(): boolean {
    return isFiniteSet(this.left) || isFiniteSet(this.right);
  }
  override sizeMax(): number {
    return Math.min(sizeMaxOf(this.left), sizeMaxOf(this.right));
  }
  protected *run(): Iterable<Value> {
    // As in TLC, prefer the left operand: a small right one such as `[{} -> Nat]` or `Nat \X {}`
    // may not be enumerable.
    const [outer, inner] = isFiniteSet(this.left)
      ? [this.left, this.right]
      : [this.right, this.left];
    for (const value of enumerate(outer)) if (member(value, inner)) yield value;
  }
  protected *parts(): Iterable<Value> {
    const [outer, inner] = isFiniteSet(this.left)
      ? [this.left, this.right]
      : [this.right, this.left];
    for (const value of walk(outer)) if (member(value, inner)) yield value;
  }
  protected refuse(): string {
    return `Attempted to enumerate S \\cap T when neither S:\n${show(this.left)}\nnor T:\n${show(this.right)}\nis enumerable`;
  }
}

export class DifferenceSet extends Algebra {
  readonly operator = '\\';
  has(value: Value): boolean {
    return member(value, this.left) && !member(value, this.right);
  }
  protected isFinite(): boolean {
    return isFiniteSet(this.left);
  }
  override sizeMax(): number {
    return sizeMaxOf(this.left);
  }
  protected *run(): Iterable<Value> {
    for (const value of enumerate(this.left)) if (!member(value, this.right)) yield value;
  }
  protected *parts(): Iterable<Value> {
    for (const value of walk(this.left)) if (!member(value, this.right)) yield value;
  }
  protected refuse(): string {
    return `Attempted to enumerate S \\ T when S:\n${show(this.left)}\nis not enumerable.`;
  }
}

/** `UNION S` where an element of S is not listed. */
export class BigUnionSet extends Symbolic {
  readonly sets: readonly Value[];
  constructor(sets: readonly Value[]) {
    super();
    this.sets = sets;
  }
  has(value: Value): boolean {
    return this.sets.some((set) => member(value, set));
  }
  protected isFinite(): boolean {
    return this.sets.every((set) => isFiniteSet(asSet(set)));
  }
  override sizeMax(): number {
    return this.sets.reduce((sum: number, set) => sum + sizeMaxOf(set), 0);
  }
  protected run(): Iterable<Value> {
    return united(this.sets, this.sizeMax());
  }
  protected *parts(): Iterable<Value> {
    for (const set of this.sets) yield* walk(set);
  }
  describe(): string {
    return `UNION {${this.sets.map(show).join(', ')}}`;
  }
  protected refuse(): string {
    return `Attempted to enumerate UNION(s), but some element of s is nonenumerable.`;
  }
}
