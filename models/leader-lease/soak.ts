/** The soak: clients compete for a few locks, use them for a while, and release them. Some answers to renewals come late. */
import { defineSoak, nodeNames, type SoakClientView } from 'lockstep/model';
import { leaderLease } from '../../impl/leader-lease/leader-lease.ts';
import { type Operation, ticks } from '../../impl/leader-lease/message.ts';
import type { Client } from '../../impl/leader-lease/session.ts';

interface Setting {
  readonly locks: number;
  readonly beats: number;
}

const clients = ['alice', 'bob', 'carol'];
const thinkTicks = 3;
/** An acquisition takes two round trips, and a message at most one tick. */
const callTicks = 4;
const giveUpTicks = 2 * ticks.beat;
const locksOf = ({ locks }: Setting): readonly string[] => nodeNames('lock', locks);

function load({ client, state, setting, random, sequence }: SoakClientView<Setting>): Operation {
  const [held] = state<Client>(client)?.sessions ?? [];
  if (held === undefined) {
    const lock = random.pick(locksOf(setting));
    if (random.chance(0.2)) return { type: 'read', lock };
    return { type: 'acquire', lock, waits: random.chance(0.2) };
  }
  const [lock, { token }] = held;
  if (random.chance(0.25)) return { type: 'release', lock, token };
  if (random.chance(0.3)) return { type: 'read', lock, token };
  return { type: 'write', lock, token, value: `v${sequence}` };
}

/** A call that waits for a lock gives up, and the next one succeeds. The service promises no more: there is no queue. */
const serviceTicks = giveUpTicks + ticks.retry + 2 * (thinkTicks + callTicks);

export const soak = defineSoak({
  draw: (fc) => fc.record({ locks: fc.constantFrom(1, 2, 3), beats: fc.constantFrom(3, 4) }),
  cluster: ({ beats }) => leaderLease({ store: 'store', storage: 'storage', clients, beats }),
  // A late answer may arrive in its client's next session.
  delayTicks: ({ type }) => (type === 'Renewed' ? [0.5, 2 * ticks.beat] : [0.5, 1]),
  load,
  thinkTicks: [0, thinkTicks],
  giveUpTicks,
  operatorTicks: 1,
  finalReads: ({ setting }) => locksOf(setting).map((lock) => ({ type: 'read', lock })),
  survives: [
    { kind: 'node down', among: clients },
    { kind: 'node isolated', among: clients },
  ],
  recoversFrom: ['node down', 'all down', 'network outage'],
  bounds: {
    recoveryTicks: serviceTicks,
    // Every client may be waiting for the lease of the failed one.
    failoverTicks: ({ beats }) => (beats + 1) * ticks.beat + serviceTicks,
    starvationTicks: { waived: 'waiting clients do not queue, so the lock is not fair' },
    // An acquisition, and the repeated requests of the two clients that may wait meanwhile.
    messagesPerOperation: 4 + (2 * (thinkTicks + callTicks)) / ticks.retry,
    // Leaders go on renewing.
    messagesPerTickAtRest: ({ locks }) => (2 * locks + 1) / ticks.beat,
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
