/**
 * The soak: failovers under load, slow snapshots, a changing in-sync set, and replicas that are
 * replaced.
 */
import { defineSoak, type Event, nodeNames, type SoakView, sameData } from 'lockstep/model';
import type { Coordinator } from '../../impl/primary-backup/coordinator.ts';
import { endOf } from '../../impl/primary-backup/log.ts';
import type { Message } from '../../impl/primary-backup/message.ts';
import type { Replica } from '../../impl/primary-backup/replica.ts';
import type { Mode } from '../../impl/primary-backup/setting.ts';
import { aged } from '../lib/high-epochs.ts';
import { safeStore } from './object.ts';
import { beatTicks, retryTicks, stepProperties, timed, timeoutTicks } from './properties.ts';
import { type Loss, loseDisk, nothingIsForgotten, replaceable } from './replacement.ts';
import { assign } from './workload.ts';

interface Setting {
  readonly replicas: number;
  readonly logMax: number;
  readonly mode: Mode;
  /** Whether there is a standby, which keeps replacing one replica after another. */
  readonly rotates: boolean;
  readonly loss: Loss;
  /** Whether the cluster starts in a failover to epoch 9, so that the next has two digits. */
  readonly isOld: boolean;
}

const clients = ['alice', 'bob', 'carol'];
const keys = ['k', 'k1', 'k10'];
const sizeOf = ({ replicas, rotates }: Setting): number => replicas + Number(rotates);
const serversOf = (setting: Setting): readonly string[] => nodeNames('n', sizeOf(setting));
const coordinatorOf = ({ state }: SoakView) => state<Coordinator>('coordinator');
const primaryOf = (view: SoakView): readonly string[] => [coordinatorOf(view)?.primary ?? 'n1'];

/** The time that a snapshot takes to arrive. */
const snapshotTicks = 15;
/** In the synchronous mode, writes wait until a silent backup has left the in-sync set. */
const shrinkTicks = ({ mode }: Setting): number => (mode === 'synchronous' ? 4 * beatTicks : 0);
/**
 * The time to detect the fault, promote a replica, bring a backup up to date, and for a client to
 * try each server twice.
 */
const failoverTicks = (setting: Setting): number =>
  timeoutTicks +
  shrinkTicks(setting) +
  2 * (beatTicks + snapshotTicks + sizeOf(setting) * retryTicks);

const isSnapshot = (message: Message): boolean => 'store' in message && message.store !== null;

function isInSync(view: SoakView): boolean {
  const { assigned, inSync } = coordinatorOf(view)?.membership ?? {};
  return sameData(assigned, inSync);
}

function majorityWithPrimary(view: SoakView): readonly string[] {
  const { inSync = [] } = coordinatorOf(view)?.membership ?? {};
  return [...new Set([...primaryOf(view), ...inSync])].slice(0, Math.floor(inSync.length / 2) + 1);
}

function rotate(view: SoakView<Setting>): readonly Event[] {
  const { setting, now, isLoaded, faulty } = view;
  if (!setting.rotates || !isLoaded || now % 200 !== 100 || faulty.length > 0 || !isInSync(view))
    return [];
  const servers = serversOf(setting);
  return [assign(...servers.toSpliced(Math.floor(now / 200) % servers.length, 1))];
}

export const soak = defineSoak<Setting>({
  draw: (fc) =>
    fc.record({
      replicas: fc.constantFrom(3, 3, 5),
      logMax: fc.constantFrom(10, 20, 40),
      mode: fc.constantFrom<Mode>('semi-synchronous', 'synchronous', 'synchronous', 'asynchronous'),
      rotates: fc.boolean(),
      loss: fc.constantFrom<Loss>('unannounced', 'default'),
      isOld: fc.constantFrom(false, false, true),
    }),
  cluster(setting) {
    const protocol = replaceable(
      {
        replicas: serversOf(setting).slice(0, setting.replicas),
        standbys: serversOf(setting).slice(setting.replicas),
        clients,
        logMax: setting.logMax,
        mode: setting.mode,
        lagMax: 3,
        ...(setting.mode === 'synchronous' ? { minInSync: 2 } : {}),
      },
      setting.loss,
    );
    const failover = { type: 'suspected', epoch: 9 };
    return setting.isOld ? aged(protocol, 'coordinator', [failover]) : protocol;
  },
  servers: serversOf,
  delayTicks: (message) => (isSnapshot(message as Message) ? snapshotTicks : [0.5, 1]),
  load({ random, sequence }) {
    const key = random.pick(keys);
    const value = `v${sequence}`;
    return random.pick([
      { type: 'get', key },
      { type: 'put', key, value },
      { type: 'cas', key, from: `v${sequence - 1 - random.below(4)}`, to: value },
    ]);
  },
  operator: rotate,
  thinkTicks: [2, 10],
  finalReads: () => keys.map((key) => ({ type: 'get', key })),
  survives: [
    'minority down',
    'partial partition',
    'outbound partition',
    'hung node',
    { name: 'the primary loses its disk', among: primaryOf, begin: (node) => [loseDisk(node)] },
    { name: 'the coordinator is down', kind: 'node down', among: ['coordinator'] },
  ],
  recoversFrom: [
    { name: 'a majority is down', kind: 'all down', among: majorityWithPrimary },
    'all down',
  ],
  runs: 9,
  ticks: 200,
  stress: { extended: true, build: (options, { loss }) => replaceable(options, loss) },
  growth: {
    // The first failover takes a client past every server, and is no steady state.
    servers: { setting: (drawn) => ({ ...drawn, isOld: false }) },
  },
  bounds: {
    // A failover may be in progress, and a lost snapshot is sent again after three heartbeats.
    recoveryTicks: (setting) => failoverTicks(setting) + timeoutTicks + 3 * beatTicks,
    failoverTicks,
    // Removing the primary causes a failover. Otherwise a reordered entry waits for a heartbeat,
    // while the client tries all servers.
    starvationTicks: (setting) =>
      setting.rotates ? failoverTicks(setting) : 2 * beatTicks + setting.replicas * retryTicks,
    errorRate: 0,
    errorRateWithFault: 0,
    openCallsAtRest: 0,
    stateGrowth: 1.5,
    diskGrowth: 1.5,
  },
  object: ({ mode }) =>
    mode === 'asynchronous' ? { waived: 'an asynchronous failover may lose writes' } : safeStore,
  stepProperties,
  timed: [nothingIsForgotten, ...timed],
  checks: [
    {
      name: 'every assigned replica joins the in-sync set under load',
      withinTicks: (setting) => 2 * failoverTicks(setting),
      holds: isInSync,
    },
    {
      name: 'the assigned replicas have the same log',
      at: 'rest',
      holds(view) {
        const { assigned = [] } = coordinatorOf(view)?.membership ?? {};
        const ends = assigned.map((node) => endOf((view.state(node) as Replica).log));
        return ends.every((end) => sameData(end, ends[0]));
      },
    },
  ],
});
