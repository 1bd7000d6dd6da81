/**
 * Pairs of a register's writers that are in session or real-time order. At a level that includes
 * that order in visibility, the second must see the first, so its version is later. Only adjacent
 * pairs are listed; the rest is transitive.
 */
import type { Compiled } from './compiled.ts';
import { kinds } from './dependencies.ts';

export interface TimedPair {
  readonly key: number;
  readonly first: number;
  readonly second: number;
}

/** `by`: `kinds.session`, or `kinds.realTime`. */
export function* timedWriters(compiled: Compiled, by: number): Generator<TimedPair> {
  for (const [key, open] of compiled.open.entries()) {
    const writers = [...compiled.known[key]!, ...open].sort((a, b) => a - b);
    const pairs =
      by === kinds.session ? inSessions(compiled, writers) : inRealTime(compiled, writers);
    for (const [first, second] of pairs) yield { key, first, second };
  }
}

/** Nothing is known to follow an indeterminate writer. */
function* inSessions({ times }: Compiled, writers: readonly number[]) {
  const last = new Map<number, number>();
  for (const writer of writers) {
    const process = times.process[writer]!;
    const before = last.get(process);
    if (before !== undefined) yield [before, writer] as const;
    if (times.end[writer] !== Number.POSITIVE_INFINITY) last.set(process, writer);
  }
}

/** Transactions are numbered by their invocations, and so are the writers. */
function* inRealTime({ times }: Compiled, writers: readonly number[]) {
  const { invoke, end } = times;
  for (const [at, writer] of writers.entries()) {
    let earliest = Number.POSITIVE_INFINITY;
    for (let other = firstAfter(invoke, writers, at, end[writer]!); ; other++) {
      const next = writers[other];
      if (next === undefined || invoke[next]! > earliest) break;
      yield [writer, next] as const;
      earliest = Math.min(earliest, end[next]!);
    }
  }
}

/** The index, after `from`, of the first writer invoked after `moment`. */
function firstAfter(
  invoke: Float64Array,
  writers: readonly number[],
  from: number,
  moment: number,
): number {
  let low = from + 1;
  let high = writers.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (invoke[writers[middle]!]! > moment) high = middle;
    else low = middle + 1;
  }
  return low;
}
