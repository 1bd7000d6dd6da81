/**
 * Linearizes a stack: a linearization is a nesting of push/pop pairs. Overlapping cores (cover.ts)
 * form a component. The stack is empty between components, so each is solved independently. Within
 * one it is never empty, so some value is at the bottom: pushed first and popped last. Any value
 * that can be at the bottom may be chosen, and removing it splits the component. If none can, there
 * is no linearization. A value without a core is pushed and popped at one point.
 */
import type { History } from '../history.ts';
import type { Finding } from '../linearizability/finding.ts';
import { none, operationsOf, type ValueLifetime } from './collection.ts';
import { coveringChain, lowerBound } from './cover.ts';
import { CoverCount } from './cover-count.ts';
import { RangeBest } from './range-best.ts';

/**
 * The values with indices in `[start, end)`. Their cores cover all points strictly between `left`
 * and `right`.
 */
interface Component {
  readonly start: number;
  readonly end: number;
  readonly left: number;
  readonly right: number;
}

/** The top-level components, each with its linearization and its starting point. */
export interface Nested {
  readonly components: readonly { readonly from: number; readonly order: readonly number[] }[];
}

export function nest(values: readonly ValueLifetime[]): Nested | Finding {
  const cored = values.filter(({ insertReturn, removeInvoke }) => insertReturn < removeInvoke);
  const nesting = new Nesting(cored.sort((a, b) => a.insertReturn - b.insertReturn));
  const components: { from: number; order: number[] }[] = [];
  for (const component of nesting.whole()) {
    const order = nesting.orderOf(component);
    if (!Array.isArray(order)) return order;
    components.push({ from: nesting.from(component), order });
  }
  return { components };
}

class Nesting {
  readonly #values: readonly ValueLifetime[];
  readonly #points: Float64Array;
  readonly #cover: CoverCount;
  /** The start and end point of each value's core. */
  readonly #starts: Int32Array;
  readonly #ends: Int32Array;
  /** The values not yet known to be pushable first, keyed by the time of their push. */
  readonly #waiting: RangeBest;
  /** The values that can be pushed first, keyed by the time of their pop, latest first. */
  readonly #first: RangeBest;

  /** `values` must be sorted by the start of their cores. */
  constructor(values: readonly ValueLifetime[]) {
    const ends = values.flatMap(({ insertReturn, removeInvoke }) => [insertReturn, removeInvoke]);
    this.#values = values;
    this.#points = Float64Array.from(new Set(ends)).sort();
    this.#cover = new CoverCount(this.#points.length);
    this.#starts = Int32Array.from(values, (v) => lowerBound(this.#points, v.insertReturn));
    this.#ends = Int32Array.from(values, (v) => lowerBound(this.#points, v.removeInvoke));
    this.#waiting = new RangeBest(values.length);
    this.#first = new RangeBest(values.length);
    for (const [place, { insertInvoke }] of values.entries()) {
      this.#cover.add(this.#starts[place]! + 1, this.#ends[place]!, 1);
      this.#waiting.set(place, insertInvoke);
    }
  }

  whole(): Component[] {
    const left = -1;
    const right = this.#points.length;
    return this.#split({ start: 0, end: this.#values.length, left, right });
  }

  from({ left }: Component): number {
    return this.#points[left]!;
  }

  orderOf(whole: Component): number[] | Finding {
    const order: number[] = [];
    const tasks: (Component | number)[] = [whole];
    for (let task = tasks.pop(); task !== undefined; task = tasks.pop()) {
      if (typeof task === 'number') {
        order.push(task);
        continue;
      }
      const root = this.#root(task);
      if (root === undefined) return this.#rootless(task);
      this.#cover.add(this.#starts[root]! + 1, this.#ends[root]!, -1);
      this.#first.set(root, Number.POSITIVE_INFINITY);
      const { insert, remove } = this.#values[root]!;
      order.push(insert);
      if (remove !== undefined) tasks.push(remove);
      for (const component of this.#split(task).reverse()) tasks.push(component);
    }
    return order;
  }

  /** A value that can be at the bottom of the component. */
  #root({ start, end, left, right }: Component): number | undefined {
    const from = this.#points[left]!;
    const to = this.#points[right]!;
    for (;;) {
      const place = this.#waiting.smallest(start, end);
      if (place === undefined || this.#waiting.at(place) > from) break;
      this.#waiting.set(place, Number.POSITIVE_INFINITY);
      this.#first.set(place, rankOf(this.#values[place]!.removeReturn));
    }
    const place = this.#first.smallest(start, end);
    return place !== undefined && this.#values[place]!.removeReturn >= to ? place : undefined;
  }

  // Splits a component at its newly uncovered points. Each non-empty stretch between two of them is
  // a component.
  #split({ start, end, left, right }: Component): Component[] {
    const cuts = [...this.#cover.uncovered(left + 1, right), right];
    const components: Component[] = [];
    let from = left;
    let place = start;
    for (const cut of cuts) {
      const first = place;
      place = cut === right ? end : lowerBound(this.#starts, cut);
      if (this.#isAny(first, place))
        components.push({ start: first, end: place, left: from, right: cut });
      from = cut;
    }
    return components;
  }

  #isAny(start: number, end: number): boolean {
    if (start >= end) return false;
    return (
      this.#waiting.smallest(start, end) !== undefined ||
      this.#first.smallest(start, end) !== undefined
    );
  }

  #rootless({ start, end, left, right }: Component): Finding {
    const places = Array.from({ length: end - start }, (_, at) => start + at);
    const isLeft = (place: number) =>
      Math.min(this.#waiting.at(place), this.#first.at(place)) < Number.POSITIVE_INFINITY;
    const inside = places.filter(isLeft).map((place) => this.#values[place]!);
    const from = this.#points[left]!;
    const to = this.#points[right]!;
    return none(operationsOf(coveringChain(inside, { from, to, open: true })));
  }
}

// Later removals get smaller ranks. A removal at infinity needs a finite rank, because infinity
// marks an empty entry.
const rankOf = (removeReturn: number) =>
  removeReturn === Number.POSITIVE_INFINITY ? -Number.MAX_VALUE : -removeReturn;

/**
 * Inserts push/pop pairs that take effect at one point into a linearization. Only real time
 * constrains their position.
 */
export function withBriefValues(
  history: History,
  order: readonly number[],
  values: readonly ValueLifetime[],
): readonly number[] {
  const brief = values.filter(({ insertReturn, removeInvoke }) => insertReturn >= removeInvoke);
  brief.sort((a, b) => a.removeInvoke - b.removeInvoke);
  const result: number[] = [];
  let next = 0;
  let time = Number.NEGATIVE_INFINITY;
  for (const operation of order) {
    time = Math.max(time, history[operation]!.invoke);
    for (; next < brief.length && brief[next]!.removeInvoke < time; next++)
      result.push(...operationsOf([brief[next]!]));
    result.push(operation);
  }
  return [...result, ...operationsOf(brief.slice(next))];
}
