/**
 * The settings of generated histories: 3 to 5 servers, short logs, unequal timeouts, and similar
 * keys.
 */
import { defineSettings, minoritiesOf, nodeNames, similarNames } from 'lockstep/model';
import { multiPaxos } from '../../impl/multi-paxos/multi-paxos.ts';
import { timed } from './properties.ts';
import { allOperations } from './workload.ts';

export const clients: readonly string[] = ['alice', 'bob', 'carol'];

export const settings = defineSettings({
  histories: 24,
  draw: (fc) =>
    fc.record({
      count: fc.integer({ min: 3, max: 5 }),
      retained: fc.constantFrom(1, 2, 256),
      votesMax: fc.constantFrom(2, undefined),
      heartbeatTicks: fc.constantFrom(5, 7),
      electionTicks: fc.constantFrom(20, 15),
      retryTicks: fc.constantFrom(10, 6),
      keys: similarNames(fc, 2),
    }),
  scope({ count, keys, votesMax = 512, ...options }) {
    const servers = nodeNames('s', count);
    return {
      protocol: multiPaxos({ servers, clients, votesMax, ...options }),
      workload: allOperations(keys),
      timed: timed(options),
      survives: minoritiesOf(servers),
      constants: { Servers: count },
    };
  },
});
