/** The workload of clients and operators. One client declares its transactions read-only. */
import { type Event, isFree, openOperation, type World } from 'lockstep/model';
import { isIn, type Key } from '../../impl/lib/transactions/keys.ts';
import { storeName } from '../../impl/lib/transactions/message.ts';
import { hasRead, type Store } from '../../impl/snapshot-isolation/store.ts';
import type { StoreInput } from '../../impl/snapshot-isolation/store-program.ts';
import { numbersMax } from '../lib/transactions/names.ts';
import { eventsOf, givingUp, quitter } from '../lib/transactions/workload.ts';
import { accessesMax, settingOf } from './scopes.ts';

const input = (content: StoreInput): Event => ({ type: 'input', node: storeName, input: content });

/** A real run chooses the mode SSI. */
export function firstMode({ nodes }: World): readonly Event[] {
  const store = nodes.get(storeName)?.state as Store | undefined;
  return store?.mode === null ? [input({ type: 'configure', mode: 'SSI' })] : [];
}

const configurations = (world: World) =>
  settingOf(world).modes.map((mode) => input({ type: 'configure', mode }));

/** The operator chooses the mode, and then the clients call. */
export function sessions(world: World): readonly Event[] {
  const store = world.nodes.get(storeName)?.state as Store | undefined;
  if (store?.mode === null) return configurations(world);
  const setting = { ...settingOf(world), numbersMax };
  return world.protocol.clients.flatMap((client) => {
    // Giving up may also come too late, just after the answer.
    const late = client === quitter && isFree(world, client) ? [givingUp(client)] : [];
    return [...late, ...eventsOf(world, client, setting)];
  });
}

/** The store without clients: anything that its owner may do with it. */
export function owner(world: World): readonly Event[] {
  const { txs, keys, ranges, readers } = settingOf(world);
  const store = world.nodes.get(storeName)?.state as Store | undefined;
  if (store === undefined) return [];
  const decisions = configurations(world);
  if (store.mode === null) return decisions;
  const steps = txs.flatMap((tx) => {
    const begin = input({ type: 'begin', tx, readOnly: readers.includes(tx.slice(0, 1)) });
    const transaction = store.transactions.get(tx);
    const ends = [input({ type: 'commit', tx }), input({ type: 'abort', tx })];
    if (transaction === undefined) return [begin, ...ends];
    const read = keys.filter((key) => hasRead(transaction, key) !== undefined);
    const left = accessesMax - read.length - transaction.writes.size;
    const isNew = (key: Key) => !read.includes(key) && !transaction.writes.has(key);
    const scanned = ranges.filter((range) => {
      const count = keys.filter((key) => isIn(range, key) && isNew(key)).length;
      return count > 0 && count <= left;
    });
    return [
      ...ends,
      ...(left > 0 ? keys : []).flatMap((key) => [
        ...(isNew(key) ? [input({ type: 'read', tx, key })] : []),
        ...(transaction.writes.has(key) ? [] : [input({ type: 'write', tx, key, value: tx })]),
      ]),
      ...scanned.map((range) => input({ type: 'scan', tx, range })),
    ];
  }); // It can be decided once, and what does not run cannot end; yet the owner may ask.
  return [...decisions, ...steps];
}

/** When the faults have stopped every operation has a result, and nothing is left to install. */
export function settled(world: World): string | undefined {
  const store = world.nodes.get(storeName)?.state as Store | undefined;
  if (store === undefined) return 'the store is down';
  if (store.pending.length > 0)
    return `${store.pending[0]?.tx} is not installed: EventuallyInstalledProp`;
  if (store.mode === null) return undefined;
  const waiting = world.protocol.clients.find(
    (client) => openOperation(world, client) !== undefined,
  );
  return waiting === undefined ? undefined : `${waiting} waits for an answer`;
}
