/** Properties of the store below the specification: its indexes, its sessions, and the delay of each background action. */
import { nodeInvariant, type TimedProperty, within } from 'lockstep/model';
import { storeName } from '../../impl/lib/transactions/message.ts';
import type { Store, Transaction } from '../../impl/snapshot-isolation/store.ts';
import type { Chain } from '../../impl/snapshot-isolation/versions.ts';
import { idleTimeout, retransmission } from '../lib/idle-timeout.ts';

const isStore = (_: Store, node: string): boolean => node === storeName;

const keysWhere = ({ chains }: Store, holds: (chain: Chain) => boolean): readonly string[] =>
  [...chains].filter(([, chain]) => holds(chain)).map(([key]) => key);

const isSame = (index: ReadonlySet<string>, keys: readonly string[]): boolean =>
  index.size === keys.length && keys.every((key) => index.has(key));

export const invariants = [
  nodeInvariant<Store>(
    'the indexes agree with the version chains',
    isStore,
    (store) =>
      isSame(
        store.multiVersionKeys,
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

/** No writer with an older snapshot runs, and no later commit has an antidependency to a commit in the snapshot. */
function isSafe({ transactions, chains, pending }: Store, { snapshot }: Transaction): boolean {
  const later = [...[...chains.values()].flat().filter(({ ts }) => ts > snapshot), ...pending];
  return (
    [...transactions.values()].every((other) => other.readOnly || other.snapshot >= snapshot) &&
    later.every(({ out }) => out === 0 || out > snapshot)
  );
}

const [installTicks, safeTicks, collectTicks] = [1, 4, 10];

export const timed = (idleTicks: number): readonly TimedProperty[] => [
  ...retransmission,
  ...idleTimeout<Store>(idleTicks, ({ transactions }) =>
    [...transactions].map(([tx, { steps }]) => [tx, steps]),
  ),
  within<Store>('the next validated commit is installed within a tick', {
    appliesTo: isStore,
    pending: ({ pending }) => pending[0]?.tx,
    ticks: installTicks,
  }),
  within<Store>('a version that no snapshot sees is deleted in time', {
    appliesTo: isStore,
    pending: (store) =>
      keysWhere(store, ([, next]) => next !== undefined && next.ts <= oldestSnapshot(store)),
    ticks: collectTicks,
  }),
  within<Store>('a SIREAD lock that can conflict with no transaction is dropped in time', {
    appliesTo: isStore,
    pending(store) {
      const { keys, ranges } = store.oldReads;
      const bounds = [...keys.values(), ...[...ranges.values()].map(({ bound }) => bound)];
      return bounds.some((bound) => bound <= oldestSnapshot(store));
    },
    ticks: collectTicks,
  }),
  within<Store>('a safe snapshot is recognised in time', {
    appliesTo: isStore,
    pending: (store) =>
      store.mode === 'SSI' &&
      [...store.transactions]
        .filter(([, one]) => one.readOnly && one.phase === 'active' && isSafe(store, one))
        .map(([tx]) => tx),
    ticks: safeTicks,
  }),
];
