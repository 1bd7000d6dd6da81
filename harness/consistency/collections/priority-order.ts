/**
 * Linearizes a min-priority queue. The largest value blocks no other, and its removal needs a point
 * outside the cores of all smaller values (cover.ts). The same holds for every value, in order of
 * size. Each removal takes the first such point, and each insertion is placed as late as possible.
 * These points form a linearization: when a larger value is removed, each smaller one is already
 * removed or not yet inserted, because still smaller values cover the time from the invocation of
 * its removal to its point.
 */
import type { History } from '../history.ts';
import type { Finding } from '../linearizability/finding.ts';
import { none, operationsOf, type ValueLifetime } from './collection.ts';
import { Cover, coveringChain } from './cover.ts';

interface Point {
  readonly operation: number;
  readonly at: number;
  /**
   * Breaks ties at one point: removals first, smaller values before larger, then insertions of
   * values that are removed later.
   */
  readonly size: number;
}

/** The values must be numbers. */
export function priorityOrder(
  history: History,
  values: readonly ValueLifetime[],
  empties: readonly number[],
): Finding {
  const sorted = values.toSorted((a, b) => (a.value as number) - (b.value as number));
  const starts = empties.map((index) => history[index]!.invoke);
  const cover = new Cover([...sorted.map(({ removeInvoke }) => removeInvoke), ...starts]);
  const points: Point[] = [];
  for (const [place, held] of sorted.entries()) {
    const { insert, remove, insertReturn, removeInvoke, removeReturn } = held;
    const at = cover.next(removeInvoke);
    if (at > removeReturn) {
      const smaller = sorted.slice(0, place);
      const chain = coveringChain(smaller, { from: removeInvoke, to: removeReturn });
      return none([...operationsOf(chain), insert, remove!]);
    }
    cover.cover(held);
    const isBrief = insertReturn >= at;
    const size = isBrief ? place : Number.POSITIVE_INFINITY;
    points.push({ operation: insert, at: isBrief ? at : insertReturn, size });
    if (remove !== undefined) points.push({ operation: remove, at, size: place });
  }
  for (const operation of empties) {
    const { invoke, return: returned } = history[operation]!;
    const at = cover.next(invoke);
    if (at > returned) {
      const chain = coveringChain(values, { from: invoke, to: returned });
      return none([...operationsOf(chain), operation]);
    }
    points.push({ operation, at, size: sorted.length });
  }
  // The sort is stable: an insertion stays in front of the removal of its value.
  points.sort((a, b) => compare(a.at, b.at) || compare(a.size, b.size));
  return { type: 'order', order: points.map(({ operation }) => operation) };
}

// Not a subtraction, because Infinity - Infinity is NaN.
const compare = (a: number, b: number) => (a < b ? -1 : a > b ? 1 : 0);
