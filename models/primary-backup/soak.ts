/** The soak of primary-backup: failovers under load, backups that catch up through slow snapshots, and replaced replicas. */
import { defineSoak, type Effect, nodeNames, notBefore, type SoakView } from 'lockstep/model';
import type { Coordinator } from '../../impl/primary-backup/coordinator.ts';
import { endOf } from '../../impl/primary-backup/log.ts';
import type { Message } from '../../impl/primary-backup/message.ts';
import type { Replica } from '../../impl/primary-backup/replica.ts';
import { safeStore } from './object.ts';
import { loseDisk, nothingIsForgotten, replaceable } from './replacement.ts';

interface Setting {
  readonly replicas: number;
  readonly logMax: number;
  /** Above 0, the mode is asynchronous. */
  readonly lagMax: number;
}

const clients = ['alice', 'bob', 'carol'];
const keys = ['k', 'k1', 'k10'];
const replicasOf = ({ replicas }: Setting): readonly string[] => nodeNames('n', replicas);
const primaryOf = ({ state }: SoakView): readonly string[] => [
  state<Coordinator>('coordinator')?.primary ?? 'n1',
];

/** The timers of the primary, the coordinator and the client, and the time that a snapshot takes to arrive. */
const [beatTicks, timeoutTicks, retryTicks, snapshotTicks] = [10, 35, 8, 15];
/** The time to detect the fault, promote a replica, bring a backup up to date, and for a client to try each replica twice. */
const failoverTicks = ({ replicas }: Setting): number =>
  timeoutTicks + 2 * beatTicks + 2 * snapshotTicks + 2 * replicas * retryTicks;

const isSnapshot = (message: Message): boolean => 'store' in message && message.store !== null;

const oneSnapshotAtATime = notBefore<Replica>(
  'a backup is not sent a snapshot while one is under way',
  {
    opens: ({ effects }) => snapshotsIn(effects),
    forbids: ({ effects }) => snapshotsIn(effects),
    cancels({ event, before, after }) {
      if (before?.epoch !== after?.epoch) return before?.setting?.replicas ?? false;
      return event.type === 'deliver' && event.message.type === 'Have' && event.message.source;
    },
    ticks: snapshotTicks,
  },
);

function snapshotsIn(effects: readonly Effect[]): readonly string[] {
  return effects.flatMap((effect) =>
    effect.kind === 'send' && isSnapshot(effect.message as Message) ? [effect.message.dest] : [],
  );
}

export const soak = defineSoak<Setting>({
  draw: (fc) =>
    fc.record({
      replicas: fc.constantFrom(3, 3, 5),
      logMax: fc.constantFrom(2, 20),
      lagMax: fc.constantFrom(0, 0, 0, 3),
    }),
  cluster: (setting) =>
    replaceable({
      replicas: replicasOf(setting),
      clients,
      logMax: setting.logMax,
      lagMax: setting.lagMax,
      mode: setting.lagMax > 0 ? 'asynchronous' : 'semi-synchronous',
    }),
  servers: replicasOf,
  delayTicks: (message) => (isSnapshot(message as Message) ? snapshotTicks : [0.5, 1]),
  load({ random, sequence }) {
    const [key, value] = [random.pick(keys), `v${sequence}`];
    return random.pick([
      { type: 'get', key },
      { type: 'put', key, value },
      { type: 'cas', key, from: `v${sequence - 1 - random.below(4)}`, to: value },
    ]);
  },
  thinkTicks: [0, 6],
  finalReads: () => keys.map((key) => ({ type: 'get', key })),
  survives: [
    'minority down',
    'partial partition',
    'outbound partition',
    'hung node',
    { name: 'the primary loses its disk', among: primaryOf, begin: (node) => [loseDisk(node)] },
    { name: 'the coordinator is down', kind: 'node down', among: ['coordinator'] },
  ],
  recoversFrom: ['all down'],
  runs: 8,
  ticks: 150,
  bounds: {
    // A failover may be under way, and a lost snapshot is sent again after three beats.
    recoveryTicks: (setting) => failoverTicks(setting) + timeoutTicks + 3 * beatTicks,
    failoverTicks,
    // An entry that overtakes another is sent again at the next beat, and meanwhile the client tries all replicas.
    starvationTicks: ({ replicas }) => 2 * beatTicks + replicas * retryTicks,
    errorRate: 0,
    // Two messages for each replica, and as many again for beats and for entries that arrive out of order.
    messagesPerOperation: ({ replicas }) => 4 * replicas,
    messagesPerTickAtRest: ({ replicas }) => (2 * replicas) / beatTicks,
    openCallsAtRest: 0,
    stateGrowth: 1.5,
    diskGrowth: 1.5,
  },
  object: ({ lagMax }) =>
    lagMax > 0 ? { waived: 'an asynchronous failover may lose writes' } : safeStore,
  timed: [oneSnapshotAtATime, nothingIsForgotten],
  checks: [
    {
      name: 'all replicas have the same log',
      at: 'rest',
      holds({ setting, state }) {
        const ends = replicasOf(setting).map((node) => endOf((state(node) as Replica).log));
        return new Set(ends.map(({ last, length }) => `${last} ${length}`)).size === 1;
      },
    },
  ],
});
