/**
 * Maps the store with deadlock detection to TwoPhaseLocking.tla. Locks of the code are on ranges,
 * those of the specification on keys. Under wound-wait this mapping stays in its initial state, and
 * wound-wait-mapping.ts applies.
 */
import {
  defineMapping,
  type Mapped,
  type MappingContext,
  type NodeWorld,
  stutter,
  type World,
} from 'lockstep/model';
import { timerParts } from '../../impl/lib/timer-name.ts';
import { isIn, type Key, type Range } from '../../impl/lib/transactions/keys.ts';
import { type Access, type Request, storeName } from '../../impl/lib/transactions/message.ts';
import { numberOf, sessionOf, type Tx } from '../../impl/lib/transactions/names.ts';
import {
  type Lock,
  type LockRequest,
  type Locks,
  noLocks,
} from '../../impl/two-phase-locking/locks.ts';
import { transactionOf } from '../../impl/two-phase-locking/session.ts';
import type { LogRecord, Store } from '../../impl/two-phase-locking/store.ts';
import { settingOf } from './scopes.ts';

export const mapping = defineMapping({
  module: 'TwoPhaseLocking',
  strict: true,

  abstraction: (world) => {
    const { txs, keys } = settingOf(world);
    const node = isCompared(world) ? storeNode(world) : unused;
    const locks = (node.state as Store | undefined)?.locks ?? noLocks;
    const records = (node.records as readonly LogRecord[]).filter((record) => 'tx' in record);
    const locked = (mode: Lock['mode']) =>
      new Map(
        txs.map((tx) => [tx, new Set(keys.filter((key) => lockOn(locks, tx, key) === mode))]),
      );
    return {
      up: node.up,
      log: records.map(({ tx, writes }) => ({ tx, keys: new Set(writes.keys()) })),
      shared: locked('read'),
      exclusive: locked('write'),
      queue: locks.queue.map((request) => missingLocks(locks, request, keys)),
      crashes: node.crashes,
    };
  },

  actions: {
    deliver: (context) =>
      isStep(context) ? served(context, context.event.message as Request) : stutter,
    input: (context) =>
      isStep(context) ? served(context, context.event.input as Request) : stutter,
    timer: (context) =>
      isStep(context) ? ended(context, 'Expire', timerParts(context.event.timer)[1]) : stutter,
    crash: (context) => (isStep(context) ? ['Crash'] : stutter),
    restart: (context) => (isStep(context) ? ['Restart'] : stutter),
    // The specification has neither clients nor messages.
    call: stutter,
  },
});

const unused = { up: true, state: undefined, records: [], crashes: 0 };

/**
 * Read committed needs other definitions, so read-committed.test.ts compares it with a
 * configuration of its own.
 */
function isCompared(world: World): boolean {
  const { deadlocks, isolation } = settingOf(world);
  return deadlocks === 'detection' && isolation === 'serializable';
}

const isStep = ({ node, before }: MappingContext): boolean =>
  node === storeName && isCompared(before);

/** A request of the specification has only the keys that are not locked yet. */
export function missingLocks(locks: Locks, { tx, mode, range }: LockRequest, keys: readonly Key[]) {
  const missing = keysIn(keys, range).filter((key) => isMissing(lockOn(locks, tx, key), mode));
  return { tx, mode, keys: new Set(missing) };
}

/** The strongest lock that the transaction has on the key. */
export function lockOn({ held }: Locks, tx: Tx, key: Key): Lock['mode'] | undefined {
  const modes = (held.get(tx) ?? [])
    .filter(({ range }) => isIn(range, key))
    .map(({ mode }) => mode);
  return modes.includes('write') ? 'write' : modes[0];
}

function isMissing(own: Lock['mode'] | undefined, wanted: Lock['mode']): boolean {
  return own === undefined || (own === 'read' && wanted === 'write');
}

export function keysIn(keys: readonly Key[], range: Range): readonly Key[] {
  return keys.filter((key) => isIn(range, key));
}

function served(context: MappingContext, request: Request): Mapped {
  const store = storeNode(context.before).state as Store;
  const tx = transactionOf(store, request);
  if (request.type === 'Begin') {
    // A new number of a session aborts its previous transaction.
    const older = [...store.transactions.keys()].find((one) => sessionOf(one) === request.source);
    return older === undefined || numberOf(older) >= request.number
      ? stutter
      : ended(context, 'Abort', older);
  }
  // The transaction has ended, and the store only reports its outcome.
  if (!store.transactions.has(tx) || isRefused(context, tx)) return stutter;
  if (request.type === 'Access') return accessed(context, tx, request.access);
  return ended(context, request.type === 'Commit' ? 'Commit' : 'Abort', tx);
}

/** The specification knows a transaction only while it holds a lock or waits for one. */
function ended({ before }: MappingContext, action: string, tx: Tx): Mapped {
  const { locks } = storeNode(before).state as Store;
  const isHolding = settingOf(before).keys.some((key) => lockOn(locks, tx, key) !== undefined);
  return isHolding || locks.queue.some((request) => request.tx === tx) ? [action, tx] : stutter;
}

/** A late or repeated request has left the transaction as it was. */
function isRefused({ before, after }: MappingContext, tx: Tx): boolean {
  const transactionIn = (world: World) =>
    (storeNode(world).state as Store | undefined)?.transactions.get(tx);
  return transactionIn(before) === transactionIn(after);
}

/**
 * The state after the step shows which action it was. A crash in the step releases all locks
 * anyway.
 */
function accessed({ before, after }: MappingContext, tx: Tx, access: Access): Mapped {
  const store = storeNode(after).state as Store | undefined;
  if (store === undefined) return stutter;
  const { keys } = settingOf(before);
  const isRead = access.type === 'read' || access.type === 'scan';
  const wanted = new Set(access.type === 'scan' ? keysIn(keys, access) : [access.key]);
  const { locks, transactions } = storeNode(before).state as Store;
  const isNew = (key: Key): boolean => isMissing(lockOn(locks, tx, key), isRead ? 'read' : 'write');
  if (![...wanted].some(isNew)) return stutter;
  const mode = isRead ? 'read' : 'write';
  const aborts = [...transactions.keys()]
    .filter((one) => !store.transactions.has(one))
    .map(() => ['BreakDeadlock', tx, mode, wanted] as const);
  const waits = store.transactions.get(tx)?.waits;
  if (waits === undefined) return aborts;
  if (waits !== null) return [...aborts, ['Wait', tx, mode, wanted]];
  return [...aborts, isRead ? ['Read', tx, wanted] : ['Write', tx, access.key]];
}

export function storeNode({ nodes }: World): NodeWorld {
  return nodes.get(storeName) as NodeWorld;
}
