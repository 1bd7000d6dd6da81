/**
 * The faults and the timed properties of a finished run. Counting them runs code again, so each
 * result is cached.
 */
import type { Applied } from '../../simulation/apply.ts';
import {
  countFaults,
  type FaultTallies,
  noFaultCounts,
} from '../../simulation/effective-faults.ts';
import type { Model } from '../model/model.ts';
import type { TimedCounts } from '../model/timed/timed-property.ts';
import { ObservedRun } from './timed-monitor.ts';
import { unlessThrown } from './what-if.ts';

type NamedCounts = readonly (readonly [name: string, counts: TimedCounts | undefined])[];

const knownFaults = new WeakMap<readonly Applied[], FaultTallies>();
const knownTimed = new WeakMap<readonly Applied[], NamedCounts>();

export function faultCountsOf(steps: readonly Applied[]): FaultTallies {
  const counts = knownFaults.get(steps) ?? unlessThrown(() => countFaults(steps)) ?? noFaultCounts;
  knownFaults.set(steps, counts);
  return counts;
}

/** Empty for a run without a clock. The counts are undefined for an observer that keeps none. */
export function timedCountsOf(
  steps: readonly Applied[],
  { timed = [] }: Pick<Model, 'timed'>,
): NamedCounts {
  if (steps.at(-1)?.after.clock === undefined) return [];
  let counts = knownTimed.get(steps);
  if (counts !== undefined) return counts;
  const observed = new ObservedRun(timed);
  for (const step of steps) observed.take(step);
  counts = timed.map(({ name }, index) => [name, observed.observers[index]?.counts?.()]);
  knownTimed.set(steps, counts);
  return counts;
}
