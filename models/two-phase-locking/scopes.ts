/** The scopes of the model: clients with retries in fixed and drawn settings, and requests without a network for `refine`. */
import { defineSettings, usualFaults, type World } from 'lockstep/model';
import type { Tx } from '../../impl/lib/transactions/names.ts';
import type { DeadlockHandling, Isolation } from '../../impl/two-phase-locking/store.ts';
import { twoPhaseLocking } from '../../impl/two-phase-locking/two-phase-locking.ts';
import {
  drawKeys,
  keyConstants,
  rangesOf,
  reader,
  similarSessions,
  txsOf,
} from '../lib/transactions/names.ts';
import type { WorkloadSetting } from '../lib/transactions/workload.ts';
import { stepProperties, timed } from './properties.ts';

interface Setting extends WorkloadSetting {
  readonly sessions: readonly string[];
  readonly txs: readonly Tx[];
  readonly deadlocks: DeadlockHandling;
  readonly isolation: Isolation;
}

export const attemptsMax = 2;
const sessions = ['a', 'b', 'c', reader];

const replayedSetting: Setting = {
  sessions,
  txs: txsOf(sessions),
  keys: ['x', 'y', 'z'],
  ranges: rangesOf(['x', 'y', 'z']),
  attemptsMax,
  deadlocks: 'detection',
  isolation: 'serializable',
};

const refinedSetting: Setting = {
  ...replayedSetting,
  sessions: ['a', 'b'],
  txs: ['a1', 'b1'],
  keys: ['x', 'y'],
  ranges: [{ from: 'x', to: 'z' }],
};

/** On connections, which need no incarnations. */
export const replayedWith = (isolation: Isolation) =>
  twoPhaseLocking({
    clients: sessions,
    attemptsMax,
    isolation,
    numbersAtOnce: 2,
    checksIncarnation: false,
  });
/** On any network. */
export const unordered = twoPhaseLocking({ clients: sessions, attemptsMax, numbersAtOnce: 2 });
export const replayed = replayedWith('serializable');

const alone = { clients: [], attemptsMax: 1, checksIncarnation: false };
export const refined = twoPhaseLocking(alone);
const woundWait = twoPhaseLocking({ ...alone, deadlocks: 'wound-wait' });
export const refinedWoundWait = { ...woundWait, name: 'wound-wait on one key' };
export const refinedWoundWaitLarge = { ...woundWait, name: 'wound-wait on two keys' };

/** By the name of the protocol, because a mutant's protocol is another object. */
const woundWaitSettings = new Map<string, Setting>([
  [refinedWoundWait.name, { ...refinedSetting, deadlocks: 'wound-wait', keys: ['x'], ranges: [] }],
  [refinedWoundWaitLarge.name, { ...refinedSetting, deadlocks: 'wound-wait' }],
]);

/** Messages are also reordered and duplicated. */
export const settings = defineSettings({
  keptOptions: ['attemptsMax'],
  draw: (fc) =>
    fc.record({
      clientsCrash: fc.boolean(),
      deadlocks: fc.constantFrom<DeadlockHandling>('detection', 'wound-wait'),
      isolation: fc.constantFrom<Isolation>(...Array(5).fill('serializable'), 'read committed'),
      attemptsMax: fc.constantFrom(1, 2, 3),
      numbersAtOnce: fc.constantFrom(1, 2),
      idleTicks: fc.constantFrom(45, 70),
      keys: drawKeys(fc),
    }),
  scope({ clientsCrash, keys, ...options }) {
    const protocol = twoPhaseLocking({ ...options, clients: similarSessions });
    return {
      protocol,
      options: { network: 'copies' },
      faults: [...usualFaults, 'clock drift', 'pause'],
      clock: { share: 0.4, drift: 0.05, pause: 40 },
      crashable: clientsCrash ? protocol.nodes : ['store'],
      survives: clientsCrash ? [['a'], ['ac', reader]] : [],
      constants: {
        ...keyConstants(keys),
        'TwoPhaseLocking!Tx': new Set(txsOf(similarSessions)),
        'Incarnations!Tx': new Set(txsOf(similarSessions)),
        'WoundWait!Tx': new Set(similarSessions),
      },
      stepProperties: stepProperties(options.attemptsMax, options.isolation),
      timed: timed(options.idleTicks),
    };
  },
  histories: 48,
});

const similar = { sessions: similarSessions, txs: txsOf(similarSessions), repeats: true };

export function settingOf(world: World): Setting {
  const drawn = settings.of(world);
  if (drawn !== undefined) return { ...drawn, ...similar, ranges: rangesOf(drawn.keys) };
  const { name, clients } = world.protocol;
  return woundWaitSettings.get(name) ?? (clients.length === 0 ? refinedSetting : replayedSetting);
}
