/** The soak: writes, and reads at all levels, while Raft replaces failed leaders. */
import { defineSoak, nodeNames } from 'lockstep/model';
import { electionTicks } from '../../impl/raft/server.ts';
import type { Operation } from '../../impl/read-consistency/message.ts';
import type { Replica } from '../../impl/read-consistency/promises.ts';
import { readConsistency } from '../../impl/read-consistency/read-consistency.ts';
import { judgeLevel } from './guarantees.ts';
import { clients, smallRaft } from './scopes.ts';
import { elect, levels } from './workload.ts';

interface Setting {
  readonly replicas: number;
  readonly leaseTicks: number;
  readonly boundTicks: number;
}

const keys = nodeNames('k', 6);
const retryTicks = 15;
const thinkTicks = 4;
const heartbeatTicks = 5;
/**
 * A bounded read takes three round trips and a redirect one more. A message takes at most one tick,
 * and so does each of four syncs.
 */
const callTicks = 12;

/**
 * The promises end, an election timeout of up to twice the least passes, and one election may be
 * split.
 */
const failoverTicks = ({ leaseTicks }: Setting): number =>
  (leaseTicks * 4) / 3 + 2 * (2 * electionTicks + callTicks);
/** Then a client tries each replica in turn. */
const serviceTicks = (setting: Setting): number =>
  failoverTicks(setting) + setting.replicas * retryTicks + thinkTicks + callTicks;

export const soak = defineSoak({
  draw: (fc) =>
    fc.record({
      replicas: fc.constantFrom(3, 5),
      leaseTicks: fc.constantFrom(15, 45),
      boundTicks: fc.constantFrom(10, 25),
    }),
  cluster: ({ replicas, ...durations }) =>
    readConsistency({
      replicas: nodeNames('r', replicas),
      clients,
      keptMax: 4,
      retryTicks,
      raft: { ...smallRaft, segmentFrames: 32, heartbeatTicks },
      ...durations,
    }),
  load({ random, sequence }): Operation {
    const key = random.pick(keys);
    if (random.chance(0.4)) return { type: 'put', key, value: `v${sequence}` };
    const level = random.pick(levels);
    return { type: 'read', keys: [...new Set([key, random.pick(keys)])], level };
  },
  thinkTicks: [0, thinkTicks],
  finalReads: () => [{ type: 'read', keys, level: 'strong' }],
  survives: [
    'minority down',
    'node isolated',
    'partial partition',
    {
      name: 'a leadership transfer fails',
      begin: (_, { setting }) => nodeNames('r', setting.replicas).map(elect),
      blocks: ({ type }) => type === 'TimeoutNowRequest',
    },
  ],
  recoversFrom: ['all down'],
  condition: {
    name: 'strong and lease reads are strictly serializable',
    judge: ({ world }) => judgeLevel(world.history, 'lease'),
  },
  runs: 6,
  ticks: 160,
  stress: {
    extended: true,
    build: readConsistency,
    uncheckedOptions: { sessionsMax: 'that of Raft is listed, but replaced by that of the store' },
  },
  bounds: {
    recoveryTicks: serviceTicks,
    failoverTicks: serviceTicks,
    // A read that a replica has no room for, or that waits for a lost bound, is retried elsewhere.
    starvationTicks: 2 * retryTicks + thinkTicks + callTicks,
    errorRate: 0,
    errorRateWithFault: 0,
    openCallsAtRest: 0,
    stateGrowth: 1.5,
    diskGrowth: 1.5,
  },
  checks: [
    {
      name: 'a follower catches up under load',
      withinTicks: failoverTicks,
      holds({ setting, state }) {
        const applied = nodeNames('r', setting.replicas).map(
          (name) => state<Replica>(name)?.raft.stable.applied ?? 0,
        );
        return Math.max(...applied) - Math.min(...applied) <= 2 * clients.length;
      },
    },
  ],
});
