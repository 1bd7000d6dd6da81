/**
 * The scopes of the model: clients with retries in fixed and drawn settings, and transactions
 * without a network for `refine`.
 */
import { defineSettings, setupOf, usualFaults, withSetup } from 'lockstep/model';
import type { Tx } from '../../impl/lib/transactions/names.ts';
import { snapshotIsolation } from '../../impl/snapshot-isolation/snapshot-isolation.ts';
import type { Mode } from '../../impl/snapshot-isolation/store.ts';
import { defaultIdleTicks } from '../lib/idle-timeout.ts';
import {
  drawKeys,
  keyConstants,
  rangesOf,
  reader,
  sessionOrder,
  similarSessions,
  txsOf,
} from '../lib/transactions/names.ts';
import type { WorkloadSetting } from '../lib/transactions/workload.ts';

export interface Setting extends WorkloadSetting {
  readonly idleTicks: number;
  readonly txs: readonly Tx[];
  readonly readers: readonly string[];
  /** The modes that the operator may choose. */
  readonly modes: readonly Mode[];
}

const modes: readonly Mode[] = ['OCC', 'SI', 'SSI'];

const attemptsMax = 2;
const sessions = ['a', 'b', 'c', reader];

export const replayedSetting: Setting = {
  idleTicks: defaultIdleTicks,
  // s1 only reads, in the store's own process.
  txs: [...txsOf(sessions), 's1'],
  keys: ['x', 'y', 'z'],
  ranges: rangesOf(['x', 'y', 'z']),
  attemptsMax,
  readers: ['r'],
  modes,
};

/** There are no clients. Each transaction reads and writes two keys at most. */
const largeSetting: Setting = {
  idleTicks: defaultIdleTicks,
  txs: ['a1', 'b1'],
  keys: ['x', 'y'],
  ranges: [{ from: 'x', to: 'z' }],
  attemptsMax: 1,
  readers: [],
  modes,
};
/** Write skew needs two keys, and all else happens on one. */
const refinedSetting: Setting = { ...largeSetting, modes: ['SSI'] };
const oneKeySetting: Setting = { ...largeSetting, keys: ['x'] };

export const accessesMax = 2;

const withSessions = { clients: sessions, attemptsMax, numbersAtOnce: 2 };
/** On connections, which need no incarnations. */
export const replayed = withSetup(
  snapshotIsolation({ ...withSessions, checksIncarnation: false }),
  replayedSetting,
);
/** On any network. */
export const unordered = withSetup(snapshotIsolation(withSessions), replayedSetting);
const bare = snapshotIsolation({ clients: [], attemptsMax: 1, checksIncarnation: false });
export const refined = withSetup(bare, refinedSetting);
export const refinedOneKey = withSetup(bare, oneKeySetting);
export const refinedLarge = withSetup(bare, largeSetting);

const similarTxs = txsOf(similarSessions);

/**
 * Messages are also reordered and duplicated, names are nearly alike, and some histories run on a
 * clock.
 */
export const settings = defineSettings({
  keptOptions: ['attemptsMax'],
  draw: (fc) =>
    fc.record({
      mode: fc.constantFrom<Mode>('OCC', 'SI', 'SSI', 'SSI'),
      attemptsMax: fc.constantFrom(1, 2, 3),
      numbersAtOnce: fc.constantFrom(1, 2),
      idleTicks: fc.constantFrom(45, 70),
      keys: drawKeys(fc),
    }),
  scope({ mode, keys, ...options }) {
    const protocol = snapshotIsolation({ ...options, clients: similarSessions });
    const setting: Setting = {
      ...options,
      keys,
      txs: similarTxs,
      ranges: rangesOf(keys),
      readers: [reader],
      modes: [mode],
      repeats: true,
    };
    return {
      protocol: withSetup(protocol, setting),
      options: { network: 'copies' },
      faults: [...usualFaults, 'clock drift', 'pause'],
      clock: { share: 0.4, drift: 0.05, pause: 40 },
      crashable: protocol.nodes,
      survives: [['a'], ['ac', reader]],
      constants: {
        ...keyConstants(keys),
        Tx: new Set(similarTxs),
        ReadOnly: new Set(txsOf([reader])),
        Older: sessionOrder(similarSessions),
      },
    };
  },
  histories: 24,
});

export const settingOf = setupOf<Setting>;
