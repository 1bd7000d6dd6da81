/**
 * Removals that found a queue or stack empty. Such a removal is possible exactly if its interval
 * has a point outside every core (cover.ts): values whose insertion returned before the point can
 * all be removed by then, and all others can be inserted after it. So a linearization of the other
 * operations can be split at these points to fit them in.
 */
import type { History } from '../history.ts';
import type { Finding } from '../linearizability/finding.ts';
import { none, operationsOf, type ValueLifetime } from './collection.ts';
import { Cover, coveringChain, lowerBound } from './cover.ts';

export interface Empty {
  readonly operation: number;
  readonly at: number;
}

/**
 * A linearization point for each empty removal, in time order; or a removal that has none, with the
 * values that block it.
 */
export function placeEmpties(
  history: History,
  values: readonly ValueLifetime[],
  empties: readonly number[],
): Empty[] | Finding {
  const starts = empties.map((index) => history[index]!.invoke);
  const cover = new Cover([...values.map(({ removeInvoke }) => removeInvoke), ...starts]);
  for (const held of values) cover.cover(held);
  const placed: Empty[] = [];
  for (const operation of empties) {
    const { invoke, return: returned } = history[operation]!;
    const at = cover.next(invoke);
    if (at > returned) {
      const chain = coveringChain(values, { from: invoke, to: returned });
      return none([...operationsOf(chain), operation]);
    }
    placed.push({ operation, at });
  }
  return placed.sort((a, b) => a.at - b.at);
}

/**
 * Splits the linearization of the other operations at the points, and inserts the empty removals
 * there.
 */
export function withEmpties(
  order: readonly number[],
  values: readonly ValueLifetime[],
  empties: readonly Empty[],
): readonly number[] {
  if (empties.length === 0) return order;
  const points = Float64Array.from(empties, ({ at }) => at);
  const partOf = new Map<number, number>();
  for (const { insert, remove, insertReturn } of values) {
    const part = upperBound(points, insertReturn);
    partOf.set(insert, part);
    if (remove !== undefined) partOf.set(remove, part);
  }
  const parts: number[][] = Array.from({ length: empties.length + 1 }, () => []);
  for (const operation of order) parts[partOf.get(operation)!]!.push(operation);
  return parts.flatMap((part, index) =>
    index < empties.length ? [...part, empties[index]!.operation] : part,
  );
}

/** How many of the points are at or before `value`. */
function upperBound(points: Float64Array, value: number): number {
  let at = lowerBound(points, value);
  while (at < points.length && points[at] === value) at++;
  return at;
}
