/**
 * The drawn settings of random histories. They run on a clock, with drift, jumps and pauses, and
 * the code reads it.
 */
import { defineSettings, minoritiesOf, nodeNames, similarNames, usualFaults } from 'lockstep/model';
import { readConsistency } from '../../impl/read-consistency/read-consistency.ts';
import { clients, marginOf, smallRaft } from './scopes.ts';
import { driftMax } from './timed.ts';
import { readsAndWrites } from './workload.ts';

export const settings = defineSettings({
  histories: 12,
  draw: (fc) =>
    fc.record({
      size: fc.constantFrom(3, 3, 4, 5),
      leaseTicks: fc.constantFrom(12, 45, 0),
      boundTicks: fc.constantFrom(7, 30, 60),
      retryTicks: fc.constantFrom(15, 40),
      readsMax: fc.constantFrom(1, 1_000),
      inFlightMax: fc.constantFrom(1, 16),
      keptMax: fc.constantFrom(0, 2, 1_000),
      attemptsMax: fc.constantFrom(2, 6),
      sessionsMax: fc.constantFrom(1, 1_000),
      keys: similarNames(fc, 2),
    }),
  scope({ size, keys, ...options }) {
    const replicas = nodeNames('r', size);
    return {
      protocol: readConsistency({ replicas, clients, raft: smallRaft, ...options }),
      workload: readsAndWrites(keys, 25),
      constants: {
        Replica: new Set(replicas),
        Leaseholder: new Set(replicas),
        Follower: new Set(replicas),
        Lease: options.leaseTicks,
        Margin: marginOf(options.leaseTicks),
        Bound: options.boundTicks,
      },
      survives: minoritiesOf(replicas),
      faults: [...usualFaults, 'clock drift', 'clock jump', 'pause'],
      clock: { share: 1, delay: 2, drift: driftMax, jump: 100, pause: 70 },
      eventsMax: 700,
    };
  },
});
