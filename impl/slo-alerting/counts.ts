/** Counts by service. They are additive across hosts and across time. */
import { withEntry } from '../lib/collections/sorted-map.ts';
import { type Histogram, merged } from './histogram.ts';

export interface Tally {
  readonly bad: number;
  /** The latencies of all requests, including the failed ones. */
  readonly times: Histogram;
}

export type Counts = ReadonlyMap<string, Tally>;

export const noCounts: Counts = new Map();
export const emptyTally: Tally = { bad: 0, times: [] };

export function plus(counts: Counts, more: Iterable<readonly [string, Tally]>): Counts {
  let sum = counts;
  for (const [service, { bad, times }] of more) {
    const old = sum.get(service) ?? emptyTally;
    sum = withEntry(sum, service, { bad: old.bad + bad, times: merged(old.times, times) });
  }
  return sum;
}
