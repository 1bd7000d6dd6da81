/**
 * Measures the staleness of register reads in versions and in time (k-atomicity, Aiyer et al. 2005;
 * Delta-atomicity, Golab et al. 2011). A read certainly misses the writes that began after its
 * source returned and that returned before the read began; this gives a lower bound. Ordering the
 * writes by completion gives an upper bound. Between the two the verdict is unknown.
 */
import { type Compiled, type Finding, initial } from '../transactions/compiled.ts';
import { latestEffects } from '../transactions/writes.ts';

export interface Staleness {
  /** The lower bound, which holds in every write order. */
  readonly least: Measure;
  /** The upper bound: the staleness if writes are ordered by completion. */
  readonly most: Measure;
  /** The read that is certainly the most versions behind; absent if no read is certainly stale. */
  readonly worst?: StaleRead;
  /** The read that is certainly late by the longest time. */
  readonly latest?: StaleRead;
}

/** A read, and the first write that it missed. */
export interface StaleRead {
  readonly reader: number;
  readonly missed: number;
}

/**
 * The maxima over all reads: the versions that a read was behind, and the time since the next
 * version took effect.
 */
export interface Measure {
  readonly versions: number;
  readonly time: number;
}

/**
 * A read that no bound on staleness allows: its value was never written, or only after the read had
 * returned.
 */
export function impossibleRead(
  compiled: Compiled,
): Pick<Finding, 'words' | 'transactions'> | undefined {
  const { findings, reads, times, committed } = compiled;
  if (findings.length > 0) return findings[0];
  for (let t = 0; t < committed.length; t++) {
    const from = reads.first[t] === reads.first[t + 1] ? initial : reads.from[reads.first[t]!]!;
    if (from === initial || times.invoke[from]! <= times.end[t]!) continue;
    const words = `T${t} read the value of T${from}, which began only after T${t} had returned`;
    return { words, transactions: [t, from] };
  }
  return undefined;
}

/** Assumes that there is no `impossibleRead`. */
export function staleness(compiled: Compiled): Staleness {
  const { reads, committed } = compiled;
  const lines = linesOf(compiled);
  let leastVersions = 0;
  let leastTime = 0;
  let mostVersions = 0;
  let mostTime = 0;
  let worst: StaleRead | undefined;
  let latest: StaleRead | undefined;
  for (let t = 0; t < committed.length; t++) {
    const slot = reads.first[t]!;
    if (committed[t] === 0 || slot === reads.first[t + 1]) continue;
    const { least, most, missed } = behind(compiled, lines[reads.key[slot]!]!, t);
    if (missed !== undefined && (least.versions > leastVersions || worst === undefined))
      worst = { reader: t, missed };
    if (missed !== undefined && least.time > leastTime) latest = { reader: t, missed };
    leastVersions = Math.max(leastVersions, least.versions);
    leastTime = Math.max(leastTime, least.time);
    mostVersions = Math.max(mostVersions, most.versions);
    mostTime = Math.max(mostTime, most.time);
  }
  return {
    least: { versions: leastVersions, time: leastTime },
    most: { versions: mostVersions, time: mostTime },
    ...(worst === undefined ? {} : { worst }),
    ...(latest === undefined ? {} : { latest }),
  };
}

interface Line {
  /** The writers of a key, in the order of `effects`. */
  readonly writers: readonly number[];
  /**
   * The latest time at which each writer can have taken effect: when it returned or was first read.
   */
  readonly effects: readonly number[];
  readonly places: ReadonlyMap<number, number>;
}

function linesOf(compiled: Compiled): Line[] {
  const { writes, committed, keys } = compiled;
  const effect = latestEffects(compiled);
  const writers: number[][] = keys.map(() => []);
  for (let t = 0; t < committed.length; t++)
    for (let slot = writes.first[t]!; slot < writes.first[t + 1]!; slot++)
      writers[writes.key[slot]!]!.push(t);
  return writers.map((line) => {
    line.sort((a, b) => effect[a]! - effect[b]!);
    const places = new Map(line.map((t, place) => [t, place]));
    return { writers: line, effects: line.map((t) => effect[t]!), places };
  });
}

function behind(
  { transactions, reads }: Compiled,
  { writers, effects, places }: Line,
  reader: number,
) {
  const { invoke } = transactions[reader]!;
  const from = reads.from[reads.first[reader]!]!;
  const place = from === initial ? -1 : places.get(from)!;
  // Writers from this index on had not returned when the read began.
  const now = firstAfter(effects, invoke);
  const ended = from === initial ? Number.NEGATIVE_INFINITY : transactions[from]!.return;
  const missed = writers.slice(place + 1, now).filter((t) => transactions[t]!.invoke > ended);
  const since = (moment: number | undefined) => (moment === undefined ? 0 : invoke - moment);
  const [first] = missed;
  return {
    least: {
      versions: missed.length,
      time: first === undefined ? 0 : since(effects[places.get(first)!]),
    },
    most: {
      versions: Math.max(0, now - place - 1),
      time: now > place + 1 ? since(effects[place + 1]) : 0,
    },
    missed: first,
  };
}

/** How many of the ascending numbers are smaller. */
function firstAfter(numbers: readonly number[], limit: number): number {
  let low = 0;
  let high = numbers.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (numbers[middle]! < limit) low = middle + 1;
    else high = middle;
  }
  return low;
}
