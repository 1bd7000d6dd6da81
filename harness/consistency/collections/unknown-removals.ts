/**
 * Assigns indeterminate removals to the values that must have been removed although no known
 * removal took them: those that block a known removal. Each such value has a deadline, and the
 * earliest deadline gets the earliest invoked removal. This is a heuristic: success proves
 * linearizability, and failure proves nothing.
 */
import type { History } from '../history.ts';
import type { Gathered, ValueLifetime } from './collection.ts';
import { lowerBound } from './cover.ts';
import { RangeBest } from './range-best.ts';

export type RemovalKind = 'queue' | 'stack' | 'priority-queue';

/** Describes which known removals a value blocks if it is present before they begin. */
interface Blocking {
  /** The time of the other value that must be later than the blocking value's insertion. */
  readonly since: (other: ValueLifetime) => number;
  /** The other value is blocked only if this number is below the blocking value's `limit`. */
  readonly from: (other: ValueLifetime) => number;
  readonly limit: (blocker: ValueLifetime) => number;
}

const blockings: Readonly<Record<RemovalKind, Blocking>> = {
  // The other value was inserted later, yet was removed.
  queue: { since: (one) => one.insertInvoke, from: () => 0, limit: () => 1 },
  // The other value is lower in the stack.
  stack: {
    since: (one) => one.removeInvoke,
    from: (one) => one.insertReturn,
    limit: (one) => one.insertInvoke,
  },
  // The other value is larger.
  'priority-queue': {
    since: (one) => one.removeInvoke,
    from: (one) => -(one.value as number),
    limit: (one) => -(one.value as number),
  },
};

/** Returns `undefined` if there are too few removals, or they began too late. */
export function guessRemovals(
  history: History,
  kind: RemovalKind,
  { values, empties, unknownRemovals }: Gathered,
): readonly ValueLifetime[] | undefined {
  const left = values.filter(({ remove }) => remove === undefined);
  const deadlines = deadlinesOf(values, left, blockings[kind]);
  const emptied = empties.toSorted((a, b) => history[a]!.invoke - history[b]!.invoke);
  const starts = Float64Array.from(emptied, (index) => history[index]!.invoke);
  const ends = new RangeBest(emptied.length);
  emptied.forEach((index, at) => {
    ends.set(at, history[index]!.return);
  });
  const byWhen = (held: ValueLifetime) => {
    const empty = ends.smallest(after(starts, held.insertReturn), emptied.length);
    return Math.min(
      deadlines.get(held) ?? Infinity,
      empty === undefined ? Infinity : ends.at(empty),
    );
  };
  const due = left
    .map((held) => ({ held, by: byWhen(held) }))
    .filter(({ by }) => by < Infinity)
    .sort((a, b) => a.by - b.by || a.held.insertInvoke - b.held.insertInvoke);
  const removals = unknownRemovals.toSorted((a, b) => history[a]!.invoke - history[b]!.invoke);
  const taken = new Map<ValueLifetime, ValueLifetime>();
  for (const [at, { held, by }] of due.entries()) {
    const remove = removals[at];
    if (remove === undefined || history[remove]!.invoke > by) return undefined;
    const removeInvoke = Math.max(history[remove]!.invoke, held.insertInvoke);
    taken.set(held, { ...held, remove, removeInvoke });
  }
  return values.map((held) => taken.get(held) ?? held);
}

/** For each remaining value, the earliest return of a removal that it blocks. */
function deadlinesOf(
  values: readonly ValueLifetime[],
  left: readonly ValueLifetime[],
  { since, from, limit }: Blocking,
): ReadonlyMap<ValueLifetime, number> {
  const removed = values
    .filter(({ remove }) => remove !== undefined)
    .sort((a, b) => since(a) - since(b));
  const times = Float64Array.from(removed, since);
  const ends = new RangeBest(removed.length);
  const entering = [...removed.keys()].sort((a, b) => from(removed[a]!) - from(removed[b]!));
  const deadlines = new Map<ValueLifetime, number>();
  let entered = 0;
  for (const held of left.toSorted((a, b) => limit(a) - limit(b))) {
    for (; entered < entering.length; entered++) {
      const place = entering[entered]!;
      if (from(removed[place]!) >= limit(held)) break;
      ends.set(place, removed[place]!.removeReturn);
    }
    const found = ends.smallest(after(times, held.insertReturn), removed.length);
    if (found !== undefined) deadlines.set(held, ends.at(found));
  }
  return deadlines;
}

/** The index of the first time after `time` in an ascending array. */
function after(times: Float64Array, time: number): number {
  let at = lowerBound(times, time);
  while (at < times.length && times[at] === time) at++;
  return at;
}
