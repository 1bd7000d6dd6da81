/**
 * Properties of the store below the specification: its indexes, its sessions, the idle timeout and
 * vacuum.
 */
import { type NodeChecks, nodeInvariant, within } from 'lockstep/model';
import { storeName } from '../../impl/lib/transactions/message.ts';
import type { Store } from '../../impl/snapshot-isolation/store.ts';
import type { Chain } from '../../impl/snapshot-isolation/versions.ts';
import { idleTimeout } from '../lib/idle-timeout.ts';
import { sessionProperties } from '../lib/transactions/properties.ts';

const isStore = (_: Store, node: string): boolean => node === storeName;

const keysWhere = ({ chains }: Store, holds: (chain: Chain) => boolean): readonly string[] =>
  [...chains].filter(([, chain]) => holds(chain)).map(([key]) => key);

const isSame = (index: ReadonlySet<string>, keys: readonly string[]): boolean =>
  index.size === keys.length && keys.every((key) => index.has(key));

const invariants = [
  nodeInvariant<Store>(
    'the indexes agree with the version chains',
    isStore,
    (store) =>
      isSame(
        new Set([...store.superseded.values()].flatMap((keys) => [...keys])),
        keysWhere(store, ({ length }) => length > 1),
      ) &&
      isSame(
        store.outConflictKeys,
        keysWhere(store, (chain) => chain.some(({ out }) => out !== 0)),
      ),
  ),
  nodeInvariant<Store>(
    'exactly the open sessions have a running or a validated transaction',
    isStore,
    ({ sessions, transactions, pending }) =>
      isSame(
        new Set([...transactions.keys(), ...pending.map(({ tx }) => tx)]),
        [...sessions]
          .filter(([, { end }]) => end === 'open')
          .map(([name, { number }]) => name + number),
      ),
  ),
];

/** OCC reads only the latest versions. */
function oldestSnapshot({ mode, clock, transactions }: Store): number {
  const snapshots =
    mode === 'OCC' ? [] : [...transactions.values()].map(({ snapshot }) => snapshot);
  return Math.min(clock, ...snapshots);
}

export const checks = ({ idleTicks }: { readonly idleTicks: number }): NodeChecks => ({
  invariants,
  stepProperties: sessionProperties,
  timed: [
    ...idleTimeout<Store>(idleTicks, ({ transactions }) =>
      [...transactions].map(([tx, { steps }]) => [tx, steps]),
    ),
    within<Store>('a version that no snapshot sees is deleted, also under load', {
      appliesTo: isStore,
      pending: (store) =>
        keysWhere(store, ([, next]) => next !== undefined && next.ts <= oldestSnapshot(store)),
      ticks: idleTicks,
    }),
  ],
});
