/** The workloads: clients in generated histories, and requests without a network for `refine`. */
import { type Event, openOperation, type World } from 'lockstep/model';
import { type Access, type Request, storeName } from '../../impl/lib/transactions/message.ts';
import { numberOf, sessionOf, type Tx, txOf } from '../../impl/lib/transactions/names.ts';
import { lockFor } from '../../impl/two-phase-locking/accesses.ts';
import { includes } from '../../impl/two-phase-locking/locks.ts';
import type { Store } from '../../impl/two-phase-locking/store.ts';
import { numbersMax } from '../lib/transactions/names.ts';
import { eventsOf, givingUp } from '../lib/transactions/workload.ts';
import { settingOf } from './scopes.ts';

/**
 * Each client has as many transactions as the specification, and may give up while others wait
 * behind it.
 */
export function clients(world: World): readonly Event[] {
  const queue = (world.nodes.get(storeName)?.state as Store | undefined)?.locks.queue ?? [];
  const ahead = queue.slice(0, -1).map(({ tx }) => sessionOf(tx));
  const open = ahead.filter((client) => openOperation(world, client) !== undefined);
  return [...callsIn(world, numbersMax), ...open.map(givingUp)];
}

/** An endless load. */
export const load = (world: World): readonly Event[] => callsIn(world, Number.POSITIVE_INFINITY);

function callsIn(world: World, numbersMax: number): readonly Event[] {
  const setting = { ...settingOf(world), numbersMax };
  return world.protocol.clients.flatMap((client) => eventsOf(world, client, setting));
}

/** Every request that the two transactions may still make. */
export function requests(world: World): readonly Event[] {
  const store = world.nodes.get(storeName)?.state as Store | undefined;
  if (store === undefined) return [];
  return settingOf(world)
    .txs.flatMap((tx) => requestsOf(world, store, tx))
    .map(asInput);
}

/**
 * WoundWait.tla has no log, and its transactions run again. Runs up to the first commit, with a
 * second transaction after a wound, reach all of its steps.
 */
export function requestsWithRetries(world: World): readonly Event[] {
  const node = world.nodes.get(storeName);
  const store = node?.state as Store | undefined;
  if (store === undefined || node?.crashes !== 0) return [];
  const hasCommitted = [...store.sessions.values()].some(({ end }) => end === 'committed');
  if (hasCommitted) return [];
  const last = store.wounded.size > 0 ? 2 : 1;
  return settingOf(world)
    .sessions.flatMap((session) => {
      const { number = 0, end } = store.sessions.get(session) ?? {};
      return requestsOf(
        world,
        store,
        txOf(session, end === 'open' ? number : Math.min(number + 1, last)),
      );
    })
    .map(asInput);
}

const asInput = (input: Request): Event => ({ type: 'input', node: storeName, input });

function requestsOf(world: World, store: Store, tx: Tx): readonly Request[] {
  const named = { source: sessionOf(tx), dest: storeName, number: numberOf(tx) };
  const transaction = store.transactions.get(tx);
  if (transaction === undefined) {
    const isUsed = (store.sessions.get(named.source)?.number ?? 0) >= named.number;
    return isUsed ? [] : [{ type: 'Begin', ...named, readOnly: false }];
  }
  const { keys, ranges } = settingOf(world);
  const accesses: readonly Access[] = [
    ...keys.map((key): Access => ({ type: 'read', key })),
    ...ranges.map((range): Access => ({ type: 'scan', ...range })),
    ...keys.map((key): Access => ({ type: 'write', key, value: 'v' })),
  ];
  const { steps } = transaction;
  const held = store.locks.held.get(tx) ?? [];
  // An access that needs no new lock could be repeated forever. A scan comes first, or not at all.
  const next = accesses.filter((access) => {
    const asked = lockFor(tx, access);
    return !held.some((one) => access.type === 'scan' || includes(one, asked));
  });
  return [
    { type: 'Commit', ...named },
    { type: 'Abort', ...named },
    ...next.map((access): Request => ({ type: 'Access', ...named, step: steps, access })),
  ];
}

/**
 * After the faults have stopped, no request waits for a lock, and every client that is up gets its
 * answer.
 */
export function settled(world: World): string | undefined {
  const store = world.nodes.get(storeName)?.state as Store | undefined;
  if (store === undefined) return 'the store is down';
  const [request] = store.locks.queue;
  if (request !== undefined) return `${request.tx} waits for a lock: WaitEndsProp`;
  const waiting = world.protocol.clients.find(
    (client) => openOperation(world, client) !== undefined,
  );
  return waiting === undefined ? undefined : `${waiting} waits for an answer`;
}
