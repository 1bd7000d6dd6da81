/**
 * The soak: reads, writes and deletes, while an operator migrates back and forth, or lets the new
 * store follow for good.
 */
import {
  defineSoak,
  type Event,
  nodeNames,
  notBefore,
  type SoakView,
  within,
} from 'lockstep/model';
import { liveMigration } from '../../impl/live-migration/live-migration.ts';
import { ticks } from '../../impl/live-migration/message.ts';
import type { Migrator } from '../../impl/live-migration/migrator.ts';
import { isClosed, type Phase, type PhaseName, rulesOf } from '../../impl/live-migration/phase.ts';
import type { Store } from '../../impl/live-migration/store.ts';
import { isTimer } from '../lib/step-io.ts';
import { received, stepProperties } from './properties.ts';
import { goTo, unrest } from './workload.ts';

const instances = nodeNames('i', 3);
const keys = nodeNames('k', 12);

const { retry: retryTicks, tell: tellTicks } = ticks;

const switching = ({ phase }: Migrator): number | false => isClosed(phase) && phase.number;

/**
 * A batch takes four messages: the follower's position and the batch both pass through the
 * migrator.
 */
const batchTicks = 4;
/**
 * A store closes with at most 4 batches in its log. An empty one ends the switch, and the other
 * store learns of it.
 */
const closedTicks = tellTicks + (4 + 2) * batchTicks + 1;
/** An instance pauses, waits for a switch, and may try the wrong store first. */
const waitTicks = 2 + closedTicks + 2 * retryTicks + 2;

/** The commands of each operator, by the current phase. */
const operators: readonly Partial<Record<PhaseName, readonly PhaseName[]>>[] = [
  { off: ['copy'], ready: ['cutover', 'cutover', 'off'], reverse: ['rollback'] },
  { off: ['copy'], ready: ['cutover'], reverse: ['rollback'] },
  { off: ['copy'] },
];

/** Commands come at once after a fault, when the follower is furthest behind. */
function operator({ isLoaded, state, random, faulty, setting, phase }: SoakView): readonly Event[] {
  const name = state<Migrator>('migrator')?.phase.name;
  if (phase === 'rest' && name === 'reverse') return [goTo('done')];
  const commands = name && operators[setting.operator]?.[name];
  return isLoaded && faulty.length === 0 && commands ? [goTo(random.pick(commands))] : [];
}

/**
 * A switch needs both stores and the migrator. While one is in progress, only an instance may fail
 * for good.
 */
function unlessSwitching(nodesOf: (phase: Phase) => readonly string[]) {
  return ({ state }: SoakView): readonly string[] => {
    const phases = ['migrator', 'x', 'y'].map((node) => (state(node) as Migrator | Store).phase);
    return phases.some(isClosed) ? instances : nodesOf(phases[0] as Phase);
  };
}

function follower({ state }: SoakView): readonly string[] {
  return [rulesOf((state('migrator') as Migrator).phase).follows ?? 'y'];
}

export const soak = defineSoak({
  // The follower takes a batch in 4 ticks, in which the instances write 3 changes on average.
  draw: (fc) => fc.record({ operator: fc.constantFrom(0, 1, 2), batch: fc.constantFrom(4, 8) }),
  cluster: ({ batch }) => liveMigration({ x: 'x', y: 'y', migrator: 'migrator', instances, batch }),
  load({ random, sequence }) {
    const key = keys[sequence] ?? random.pick(keys);
    if (sequence >= keys.length && random.chance(0.5)) return { type: 'get', key };
    return { type: 'put', key, value: random.chance(0.15) ? null : `v${sequence}` };
  },
  operator,
  operatorTicks: waitTicks,
  finalReads: () => keys.map((key) => ({ type: 'get', key })),
  survives: [
    {
      name: 'the store that does not serve is down, or during a switch an instance',
      kind: 'node down',
      among: unlessSwitching((phase) => [rulesOf(phase).serves === 'x' ? 'y' : 'x']),
    },
    {
      name: 'the migrator is down, or during a switch an instance',
      kind: 'node down',
      among: unlessSwitching(() => ['migrator']),
    },
  ],
  recoversFrom: [
    { name: 'follower isolated', kind: 'node isolated', among: follower },
    // The switch cannot end, so the migrator must abort it.
    {
      name: 'follower isolated as a switch begins',
      kind: 'node isolated',
      among: follower,
      begin: (target) => [goTo(target === 'y' ? 'cutover' : 'rollback')],
    },
    'node down',
    'network outage',
    'packet loss',
  ],
  runs: 15,
  stepProperties,
  timed: ({ batch }) => [
    within<Migrator>(
      'a switch ends within giveUpAfter, unless a store still serves and its follower catches up',
      {
        appliesTo: (_, node) => node === 'migrator',
        pending: switching,
        closes: (step) => received(step, 'Log')?.closed === null && step.before?.phase.number,
        ticks: ({ setting }) => setting.giveUpAfter,
      },
    ),
    notBefore<Migrator>('a switch is not aborted before giveUpAfter', {
      appliesTo: (_, node) => node === 'migrator',
      pending: switching,
      forbids: (step) => isTimer(step, 'give up') && step.before?.phase.number,
      ticks: ({ setting }) => setting.giveUpAfter,
    }),
    within<Migrator>('the backfill ends in time, however busy the table is', {
      appliesTo: (_, node) => node === 'migrator',
      pending: ({ phase }) => phase.name === 'copy' && phase.number,
      // The phase is sent again, and the last batch may be empty.
      ticks: tellTicks + (Math.ceil((keys.length + instances.length) / batch) + 2) * batchTicks,
      needsNetwork: true,
    }),
    within<Store>('a store that closes for a switch learns of its end in time', {
      appliesTo: (_, node) => node === 'x' || node === 'y',
      opens: ({ node, before, after }) =>
        before && rulesOf(before.phase).serves === node && after && isClosed(after.phase),
      closes: ({ after }) => after && !isClosed(after.phase),
      ticks: closedTicks,
      needsNetwork: true,
    }),
  ],
  stress: { extended: true, build: liveMigration },
  growth: { 'outage length': { state: 1, why: 'the log grows while its follower is away' } },
  bounds: {
    starvationTicks: waitTicks,
    // A switch that the fault has interrupted ends, and the operator may begin the next.
    recoveryTicks: 2 * waitTicks,
    failoverTicks: waitTicks,
    errorRate: 0,
    errorRateWithFault: 0,
    openCallsAtRest: 0,
    stateGrowth: 1.5,
    diskGrowth: 1.5,
  },
  checks: [
    {
      name: 'no phase hangs, and the stores agree',
      at: 'end',
      holds: ({ world }) => unrest(world) ?? true,
    },
  ],
});
