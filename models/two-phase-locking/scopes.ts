/**
 * The scopes of the model: clients with retries in fixed and drawn settings, and requests without a
 * network for `refine`.
 */
import { defineSettings, type Protocol, setupOf, usualFaults, withSetup } from 'lockstep/model';
import type { Tx } from '../../impl/lib/transactions/names.ts';
import type { DeadlockHandling, Isolation } from '../../impl/two-phase-locking/store.ts';
import { twoPhaseLocking } from '../../impl/two-phase-locking/two-phase-locking.ts';
import { defaultIdleTicks } from '../lib/idle-timeout.ts';
import {
  drawKeys,
  keyConstants,
  rangesOf,
  reader,
  similarSessions,
  txsOf,
} from '../lib/transactions/names.ts';
import type { WorkloadSetting } from '../lib/transactions/workload.ts';

export interface Setting extends WorkloadSetting {
  readonly sessions: readonly string[];
  readonly idleTicks: number;
  readonly txs: readonly Tx[];
  readonly deadlocks: DeadlockHandling;
  readonly isolation: Isolation;
}

const attemptsMax = 2;
const sessions = ['a', 'b', 'c', reader];

export const replayedSetting: Setting = {
  idleTicks: defaultIdleTicks,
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

const withSessions = { clients: sessions, attemptsMax, numbersAtOnce: 2 };

/** On connections, which need no incarnations. */
export const replayedWith = (isolation: Isolation) =>
  withSetup(twoPhaseLocking({ ...withSessions, isolation, checksIncarnation: false }), {
    ...replayedSetting,
    isolation,
  });
export const replayed = replayedWith('serializable');
/** On any network. */
export const unordered = withSetup(twoPhaseLocking(withSessions), replayedSetting);

function alone(deadlocks: DeadlockHandling, more: Partial<Setting> = {}): Protocol {
  const options = { clients: [], attemptsMax: 1, checksIncarnation: false, deadlocks };
  return withSetup(twoPhaseLocking(options), { ...refinedSetting, deadlocks, ...more });
}

export const refined = alone('detection');
export const refinedWoundWait = alone('wound-wait', { keys: ['x'], ranges: [] });
export const refinedWoundWaitLarge = alone('wound-wait');

const similar = { sessions: similarSessions, txs: txsOf(similarSessions), repeats: true };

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
    const setting: Setting = { ...options, ...similar, keys, ranges: rangesOf(keys) };
    return {
      protocol: withSetup(protocol, setting),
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
    };
  },
  histories: 48,
});

export const settingOf = setupOf<Setting>;
