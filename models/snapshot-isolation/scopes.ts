/** The sizes of world in which the store is looked at: sessions with retries, and bare transactions. */
import type { World } from 'lockstep/model';
import type { Key, Range } from '../../impl/lib/transactions/keys.ts';
import { type Tx, txOf } from '../../impl/lib/transactions/names.ts';
import { snapshotIsolation } from '../../impl/snapshot-isolation/snapshot-isolation.ts';
import type { Mode } from '../../impl/snapshot-isolation/store.ts';

export interface Setting {
  readonly txs: readonly Tx[];
  readonly keys: readonly Key[];
  readonly ranges: readonly Range[];
  readonly readers: readonly string[];
  /** That the operator may choose. */
  readonly modes: readonly Mode[];
}

const modes: readonly Mode[] = ['OCC', 'SI', 'SSI'];

/** A client carries an operation out twice at most, and has so many numbers for all of them. */
export const attemptsMax = 2;
export const numbersMax = 5;
const sessions = ['a', 'b', 'c', 'r'];

const replayedSetting: Setting = {
  txs: [
    ...sessions.flatMap((session) =>
      Array.from({ length: numbersMax }, (_, index) => txOf(session, index + 1)),
    ),
    // One that only reads, in the store's own process.
    's1',
  ],
  keys: ['x', 'y', 'z'],
  ranges: [
    { from: 'x', to: 'z' },
    { from: 'y', to: 'zz' },
    { from: 'x', to: 'zz' },
  ],
  readers: ['r'],
  modes,
};

/** Nobody asks from outside; each transaction reads and writes two keys at most. */
const largeSetting: Setting = {
  txs: ['a1', 'b1'],
  keys: ['x', 'y'],
  ranges: [{ from: 'x', to: 'z' }],
  readers: [],
  modes,
};
/** Write skew needs two keys, and all else happens on one. */
const refinedSetting: Setting = { ...largeSetting, modes: ['SSI'] };
const oneKeySetting: Setting = { ...largeSetting, keys: ['x'] };

export const accessesMax = 2;

const withSessions = { clients: sessions, attemptsMax, numbersAtOnce: 2 };
/** On connections, which need no incarnations. */
export const replayed = snapshotIsolation({ ...withSessions, checksIncarnation: false });
/** On any network. */
export const unordered = snapshotIsolation(withSessions);
const bare = snapshotIsolation({ clients: [], attemptsMax: 1, checksIncarnation: false });
export const refined = { ...bare, name: 'serializable snapshots' };
export const refinedOneKey = { ...bare, name: 'one key' };
export const refinedLarge = { ...bare, name: 'all modes' };

/** By the name of the protocol: a mutant's is another object. */
const settings = new Map([
  [refined.name, refinedSetting],
  [refinedOneKey.name, oneKeySetting],
  [refinedLarge.name, largeSetting],
]);

export function settingOf({ protocol }: World): Setting {
  return settings.get(protocol.name) ?? replayedSetting;
}
