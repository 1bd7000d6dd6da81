/**
 * Places the faults and long delays of a run with hosts or databases. They are possible at every
 * step, so a choice among equals would spend them all on the first handshake. Each gets a random
 * position in the expected length of the run instead.
 */

import type { Event } from '../run/events.ts';
import { faultName } from '../run/recording.ts';
import { outageStepsMax } from '../run/scheduler.ts';
import { odds } from './odds.ts';
import { among } from './programs.ts';

/** Returns a function that picks the rare event of a step, if it has one. */
export function phases(
  random: () => number,
  faultsMax: number,
  length: number,
  owedFaults: readonly string[],
): (rare: readonly Event[], step: number) => Event | undefined {
  const positions = (count: number): number[] =>
    Array.from({ length: count }, () => random() * length).sort((a, b) => a - b);
  const due = {
    fault: positions(random() < odds.noHostFault ? 0 : Math.ceil(random() * faultsMax)),
    timer: positions(among(random, [0, 0, 1, 1, 2, 4])),
  };
  // Most outages are shorter than the run would be without them.
  const outageMax = random() < odds.longOutage ? outageStepsMax : length;
  const ends = new Map<Event, number>();
  return (rare, step) => {
    for (const event of rare.filter(({ kind }) => kind === 'recovery')) {
      // Outages of every order of magnitude are equally likely.
      if (!ends.has(event)) ends.set(event, step - 2 + outageMax ** random());
      if (step < ends.get(event)!) continue;
      if (due.fault.length > 0 && random() < odds.faultInRecovery)
        due.fault[0] = step + random() * 10;
      return event;
    }
    for (const [kind, steps] of Object.entries(due)) {
      const events = step > (steps[0] ?? Infinity) ? rare.filter((one) => one.kind === kind) : [];
      if (events.length === 0) continue;
      steps.shift();
      const owed = events.filter(
        ({ target, hostFault }) => hostFault && owedFaults.includes(faultName(target!, hostFault)),
      );
      return among(random, owed.length > 0 ? owed : events);
    }
    return undefined;
  };
}
