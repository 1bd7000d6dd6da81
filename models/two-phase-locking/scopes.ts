/** The two sizes of world in which the store is looked at: sessions with retries, and requests without a network. */
import type { World } from 'lockstep/model';
import type { Key, Range } from '../../impl/lib/transactions/keys.ts';
import { type Tx, txOf } from '../../impl/lib/transactions/names.ts';
import type { Isolation } from '../../impl/two-phase-locking/store.ts';
import { twoPhaseLocking } from '../../impl/two-phase-locking/two-phase-locking.ts';

interface Setting {
  readonly txs: readonly Tx[];
  readonly keys: readonly Key[];
  readonly ranges: readonly Range[];
}

/** A client carries an operation out so often at most, and has so many numbers for all of them. */
export const attemptsMax = 2;
export const numbersMax = 5;
export const sessions = ['a', 'b', 'c', 'r'];
/** It only reads. */
export const reader = 'r';

const replayedSetting: Setting = {
  txs: sessions.flatMap((session) =>
    Array.from({ length: numbersMax }, (_, index) => txOf(session, index + 1)),
  ),
  keys: ['x', 'y', 'z'],
  ranges: [
    { from: 'x', to: 'z' },
    { from: 'y', to: 'zz' },
    { from: 'x', to: 'zz' },
  ],
};

/** Nobody asks over a network. */
const refinedSetting: Setting = {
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
export const refined = twoPhaseLocking({ clients: [], attemptsMax: 1, checksIncarnation: false });

export function settingOf({ protocol }: World): Setting {
  return protocol.clients.length === 0 ? refinedSetting : replayedSetting;
}
