/**
 * The soak: clients compete for a few locks, use them for a while, and release them. Some answers
 * to renewals come late.
 */
import { defineSoak, nodeNames, type SoakClientView, type SoakView } from 'lockstep/model';
import { leaderLease } from '../../impl/leader-lease/leader-lease.ts';
import { type Operation, ticks } from '../../impl/leader-lease/message.ts';
import type { StoreReplica } from '../../impl/leader-lease/replicated-store.ts';
import type { Client } from '../../impl/leader-lease/session.ts';
import { electionTicks } from '../../impl/raft/server.ts';
import { clients, nodes, replicas, smallRaft } from './settings.ts';

interface Setting {
  readonly locks: number;
  readonly beats: number;
  readonly replicated: boolean;
}

const thinkTicks = 3;
/** An acquisition takes two round trips, and a message at most one tick. */
const callTicks = 4;
const giveUpTicks = 2 * ticks.beat;
const locksOf = ({ locks }: Setting): readonly string[] => nodeNames('lock', locks);

function load({
  client,
  state,
  setting,
  random,
  sequence,
  last,
}: SoakClientView<Setting>): Operation {
  const [held] = state<Client>(client)?.sessions ?? [];
  if (held === undefined) {
    const lock = random.pick(locksOf(setting));
    if (random.chance(0.2)) return { type: 'read', lock };
    return { type: 'acquire', lock, waits: random.chance(0.2) && last?.outcome?.type !== 'info' };
  }
  const [lock, { token }] = held;
  if (random.chance(0.25)) return { type: 'release', lock, token };
  if (random.chance(0.3)) return { type: 'read', lock, token };
  return { type: 'write', lock, token, value: `v${sequence}` };
}

/**
 * A call that waits for a lock gives up, and the next one succeeds. The service promises no more:
 * there is no queue.
 */
const serviceTicks = giveUpTicks + ticks.retry + 2 * (thinkTicks + callTicks);

/** On Raft, each of two requests waits for a round trip and two syncs. */
const commitTicks = 8;
/** An election timeout of up to twice the least passes, and one election may be split. */
const raftTicks = ({ replicated }: Setting): number =>
  replicated ? 2 * (2 * electionTicks + commitTicks) + commitTicks : 0;

/** A store of one node does not survive its own failure, so there the fault hits a client. */
function storeLeaderOrClients({ setting, state }: SoakView<Setting>): readonly string[] {
  const group = setting.replicated ? [nodes.store, ...replicas] : [];
  const leaders = group.filter((node) => state<StoreReplica>(node)?.host.store !== undefined);
  return leaders.length > 0 ? leaders : clients;
}

export const soak = defineSoak({
  draw: (fc) =>
    fc.record({
      locks: fc.constantFrom(1, 2, 3),
      beats: fc.constantFrom(3, 4),
      replicated: fc.boolean(),
    }),
  cluster: ({ beats, replicated }) =>
    leaderLease({ ...nodes, clients, beats, ...(replicated && { replicas, raft: smallRaft }) }),
  // A late answer may arrive in its client's next session.
  delayTicks: ({ type }) => (type === 'Renewed' ? [0.5, 2 * ticks.beat] : [0.5, 1]),
  load,
  thinkTicks: [0, thinkTicks],
  giveUpTicks,
  // Waiting clients do not queue, so any wait for a lock may time out.
  isError: (_, { waits }) => waits !== true,
  operatorTicks: 1,
  finalReads: ({ setting }) => locksOf(setting).map((lock) => ({ type: 'read', lock })),
  survives: [
    { kind: 'node down', among: clients },
    { kind: 'node isolated', among: clients },
    { name: 'the leader of the store is down', kind: 'node down', among: storeLeaderOrClients },
  ],
  recoversFrom: ['node down', 'all down', 'network outage'],
  stress: { extended: true, build: leaderLease },
  growth: { clients: { ticks: 1, why: 'the clients take turns with the same locks' } },
  bounds: {
    recoveryTicks: (setting) => serviceTicks + raftTicks(setting),
    // Every client may be waiting for the lease of the failed one.
    failoverTicks: (setting) =>
      (setting.beats + 1) * ticks.beat + serviceTicks + raftTicks(setting),
    starvationTicks: ({ replicated }) => serviceTicks + (replicated ? commitTicks : 0),
    // A leader refuses a call if the answers to two renewals in a row are very late.
    errorRate: 0.05,
    errorRateWithFault: 0.05,
    openCallsAtRest: 0,
    stateGrowth: 1.5,
    diskGrowth: 1.5,
  },
  checks: [
    {
      name: 'with exact clocks, a lock has one leader at a time',
      at: 'always',
      holds: ({ setting, state }) =>
        locksOf(setting).every(
          (lock) =>
            clients.filter((one) => state<Client>(one)?.sessions.get(lock)?.leads).length < 2,
        ),
    },
  ],
});
