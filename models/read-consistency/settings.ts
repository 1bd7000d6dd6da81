/** The drawn settings of random histories: limits so small that followers lag, and get their entries in transfers. */
import { defineSettings } from 'lockstep/model';
import { readConsistency } from '../../impl/read-consistency/read-consistency.ts';
import { boundTicks } from './condition.ts';

export const settings = defineSettings({
  histories: 12,
  draw: (fc) =>
    fc.record({
      inFlightMax: fc.constantFrom(1, 2),
      keptMax: fc.constantFrom(0, 1, 1_000),
      attemptsMax: fc.constantFrom(1, 6),
      sessionsMax: fc.constantFrom(1, 1_000),
    }),
  scope: (limits) => ({
    protocol: readConsistency({
      replicas: ['r1', 'r2', 'r3'],
      clients: ['alice', 'bob', 'carol'],
      boundTicks,
      epochMax: 7,
      ...limits,
    }),
  }),
});
