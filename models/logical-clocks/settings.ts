/**
 * The drawn settings of random histories: small limits for the links, other bounds on clock offset,
 * and similar names of locks.
 */
import { defineSettings, usualFaults } from 'lockstep/model';
import { logicalClocks } from '../../impl/logical-clocks/logical-clocks.ts';
import { lockByTickets } from './condition.ts';
import { three } from './scopes.ts';
import { competeFor } from './workload.ts';

export const settings = defineSettings({
  histories: 20,
  draw: (fc) =>
    fc.record({
      waitingMax: fc.constantFrom(1, 2, 8),
      reorderMax: fc.constantFrom(1, 2, 8),
      driftMax: fc.constantFrom(0, 5, 20, 500),
      // Each pair compiles the specification again, so there are few.
      locks: fc.constantFrom(['jobs', 'jobs.a'], ['9', '10']),
    }),
  scope: ({ locks, ...limits }) => ({
    protocol: logicalClocks({ processes: three.nodes, ...limits }),
    workload: competeFor(locks),
    condition: lockByTickets(limits.driftMax),
    constants: { Lock: new Set(locks), ReorderMax: limits.reorderMax },
    faults: [...usualFaults, 'clock drift', 'pause'],
    clock: { share: 0.5, delay: 2, drift: 0.1, pause: 30 },
  }),
});
