/**
 * The drift of a counter: how much its indeterminate updates had added by each read. A read fits a
 * wide range of drifts, but a search that strays to the edge of that range has no concurrent
 * updates left to choose from.
 */
import type { Amounts } from '../history.ts';
import type { Update } from './subset-sums.ts';

interface Drift {
  readonly estimate: number;
  /**
   * No larger drift fits this read and the later ones. `Infinity` unless the counter only grows.
   */
  readonly ceiling: number;
}

interface Timed extends Update {
  readonly shows: Amounts | undefined;
}

/** The estimate is the mean over so many reads on each side. */
const neighbours = 6;

/** Tells the search which indeterminate updates to assume. */
export class DriftGuide<T extends Timed> {
  /** How often the search has started again. Each time it gets other advice. */
  restarts = 0;
  readonly #drifts: ReadonlyMap<T, Drift>;
  /** The size of the largest indeterminate update. */
  readonly #largest: number;

  constructor(known: readonly T[], unknown: readonly T[], initial: number) {
    this.#drifts = driftsOf(known, unknown, initial);
    this.#largest = unknown.reduce((most, one) => Math.max(most, Math.abs(amountOf(one))), 0);
  }

  /** A counter that only grows is read in the order of its counts. */
  nextReads(open: readonly T[]): readonly T[] {
    if (!Number.isFinite(this.#drifts.get(open[0]!)?.ceiling)) return open;
    const lowest = Math.min(...open.map(countOf));
    return open.filter((read) => countOf(read) === lowest);
  }

  /**
   * The updates to try before a read, the closest to the goal first; `undefined` stands for none.
   * If the drift is far from the goal, one is tried although none is needed yet.
   */
  firsts(
    available: readonly T[],
    {
      read,
      drift,
      isNeeded,
    }: { readonly read: T; readonly drift: number; readonly isNeeded: boolean },
  ): readonly (T | undefined)[] {
    const lag = this.#goal(read) - drift;
    const sorted = available
      .filter((one) => !this.overshoots(read, drift, drift + amountOf(one)))
      .sort((a, b) => Math.abs(lag - amountOf(a)) - Math.abs(lag - amountOf(b)));
    if (isNeeded) return sorted;
    const [best] = sorted;
    const isFar = best !== undefined && Math.abs(lag) >= this.#largest && lag * amountOf(best) > 0;
    return isFar ? [best, undefined] : [undefined];
  }

  /** Whether the drift grows too far. Every other restart keeps close to its goal. */
  overshoots(read: T, before: number, after: number): boolean {
    const { ceiling } = this.#drifts.get(read)!;
    const isStrict = this.restarts % 2 === 1 && ceiling < Infinity;
    return (
      after > before &&
      (after > ceiling || (isStrict && after > this.#goal(read) + this.#largest / 2))
    );
  }

  /** Too much drift cannot be taken back, so restarts aim lower, by varying amounts. */
  #goal(read: T): number {
    return this.#drifts.get(read)!.estimate - this.#largest * ((this.restarts * Math.SQRT2) % 1);
  }
}

/** By read. `known` are the determinate operations. */
function driftsOf<T extends Timed>(
  known: readonly T[],
  unknown: readonly T[],
  initial: number,
): ReadonlyMap<T, Drift> {
  const middle = (one: T) => one.invoke / 2 + one.return / 2;
  const likely = [...surpluses(known, initial, middle)];
  const ceilings = new Map<T, number>();
  if ([...known, ...unknown].every((one) => amountOf(one) >= 0)) {
    // A read has every update that returned before it began. An update that reads too gives no
    // bound here.
    const most = surpluses(known, initial, (one) =>
      amountOf(one) === 0 ? one.invoke : one.return,
    );
    let ceiling = Infinity;
    for (const read of [...most.keys()].sort((a, b) => countOf(b) - countOf(a))) {
      if (amountOf(read) === 0) ceiling = Math.min(ceiling, most.get(read)!);
      ceilings.set(read, ceiling);
    }
  }
  return new Map(
    likely.map(([read], at) => {
      const near = likely.slice(Math.max(0, at - neighbours), at + neighbours + 1);
      const mean = near.reduce((sum, [, surplus]) => sum + surplus, 0) / near.length;
      const ceiling = ceilings.get(read) ?? Infinity;
      return [read, { estimate: Math.min(mean, ceiling), ceiling }];
    }),
  );
}

/** What each read shows beyond the determinate updates, if every operation happens at this time. */
function surpluses<T extends Timed>(
  known: readonly T[],
  initial: number,
  timeOf: (one: T) => number,
): ReadonlyMap<T, number> {
  const found = new Map<T, number>();
  let count = initial;
  for (const one of known.toSorted((a, b) => timeOf(a) - timeOf(b) || amountOf(a) - amountOf(b))) {
    if (one.shows !== undefined) found.set(one, countOf(one) - count);
    count += amountOf(one);
  }
  return found;
}

export function amountOf({ adds }: Update): number {
  return adds[0]?.[1] ?? 0;
}

function countOf({ shows }: Timed): number {
  return Object.values(shows!)[0]!;
}
