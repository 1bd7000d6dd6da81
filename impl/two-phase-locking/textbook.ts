/**
 * Two-phase locking as the textbook has it. Each action of TextbookTwoPhaseLocking.tla is a
 * function of the same name, which returns `undefined` if a guard is false. Each variable is a
 * field. The clients are in impl/lib/transactions/plain-client.ts.
 */
import { andThen, forEachItem } from '../lib/steps.ts';
import { type Request, reply, type Value, withClients } from '../lib/transactions/plain-client.ts';
import type { NodeId, Protocol, Step } from '../protocol.ts';

type Tx = NodeId;
type Key = string;
type Mode = 'shared' | 'exclusive';

export interface Store {
  readonly data: ReadonlyMap<Key, Value>;
  readonly status: ReadonlyMap<Tx, 'active' | 'committed' | 'aborted'>;
  readonly locks: ReadonlyMap<Tx, ReadonlyMap<Key, Mode | 'none'>>;
  readonly waiting: ReadonlyMap<Tx, { readonly key: Key; readonly mode: Mode } | null>;
  readonly writes: ReadonlyMap<Tx, ReadonlySet<Key>>;
  /** No step depends on `reads` or `order`. They are kept to be compared with the specification. */
  readonly reads: ReadonlyMap<Tx, ReadonlySet<{ readonly key: Key; readonly value: Value }>>;
  readonly order: readonly Tx[];
  /** The latest request of each transaction. The specification has no such variable. */
  readonly pending: ReadonlyMap<Tx, Request>;
}

type Next = Step<Store> | undefined;

function noLocks(keys: Iterable<Key>): ReadonlyMap<Key, 'none'> {
  return new Map([...keys].map((key) => [key, 'none']));
}

function init(transactions: readonly Tx[], keys: readonly Key[]): Store {
  return {
    data: new Map(keys.map((key) => [key, null])),
    status: new Map(transactions.map((tx) => [tx, 'active'])),
    locks: new Map(transactions.map((tx) => [tx, noLocks(keys)])),
    waiting: new Map(transactions.map((tx) => [tx, null])),
    writes: new Map(transactions.map((tx) => [tx, new Set()])),
    reads: new Map(transactions.map((tx) => [tx, new Set()])),
    order: [],
    pending: new Map(),
  };
}

function holds(store: Store, tx: Tx, { key, mode }: { key: Key; mode: Mode }): boolean {
  const lock = store.locks.get(tx)!.get(key);
  return lock === mode || lock === 'exclusive';
}

/** @spec TextbookTwoPhaseLocking!Blockers */
function blockers(store: Store, tx: Tx): readonly Tx[] {
  const wanted = store.waiting.get(tx);
  if (!wanted) return [];
  const mode = wanted.mode === 'shared' ? 'exclusive' : 'shared';
  return [...store.locks.keys()].filter(
    (other) => other !== tx && holds(store, other, { key: wanted.key, mode }),
  );
}

/** @spec TextbookTwoPhaseLocking!Reachable */
function reachable(store: Store, first: readonly Tx[]): ReadonlySet<Tx> {
  const found = new Set(first);
  // The loop also visits the transactions that it adds.
  for (const tx of found) for (const blocker of blockers(store, tx)) found.add(blocker);
  return found;
}

/** @spec TextbookTwoPhaseLocking!Request */
function request(store: Store, tx: Tx, wanted: { key: Key; mode: Mode }): Next {
  if (holds(store, tx, wanted)) return undefined;
  return { state: { ...store, waiting: new Map(store.waiting).set(tx, wanted) }, effects: [] };
}

/** @spec TextbookTwoPhaseLocking!Grant */
function grant(store: Store, tx: Tx): Next {
  const wanted = store.waiting.get(tx);
  if (!wanted) return undefined;
  if (blockers(store, tx).length > 0) return undefined;
  const held = new Map(store.locks.get(tx)).set(wanted.key, wanted.mode);
  const locks = new Map(store.locks).set(tx, held);
  return { state: { ...store, locks, waiting: new Map(store.waiting).set(tx, null) }, effects: [] };
}

/** @spec TextbookTwoPhaseLocking!Visible */
function visible(store: Store, tx: Tx, key: Key): Value {
  return store.writes.get(tx)!.has(key) ? tx : (store.data.get(key) ?? null);
}

/** @spec TextbookTwoPhaseLocking!Read */
function read(store: Store, tx: Tx, key: Key): Next {
  if (!holds(store, tx, { key, mode: 'shared' })) return undefined;
  const value = visible(store, tx, key);
  const reads = new Map(store.reads).set(tx, new Set(store.reads.get(tx)).add({ key, value }));
  return { state: { ...store, reads }, effects: [reply('Done', tx, value)] };
}

/** @spec TextbookTwoPhaseLocking!Write */
function write(store: Store, tx: Tx, key: Key): Next {
  if (!holds(store, tx, { key, mode: 'exclusive' })) return undefined;
  const writes = new Map(store.writes).set(tx, new Set(store.writes.get(tx)).add(key));
  return { state: { ...store, writes }, effects: [reply('Done', tx, tx)] };
}

/** @spec TextbookTwoPhaseLocking!Commit */
function commit(store: Store, tx: Tx): Step<Store> {
  const status = new Map(store.status).set(tx, 'committed');
  const data = new Map([...store.data.keys()].map((key) => [key, visible(store, tx, key)]));
  const locks = new Map(store.locks).set(tx, noLocks(store.data.keys()));
  const order = [...store.order, tx];
  return { state: { ...store, status, data, locks, order }, effects: [reply('Committed', tx)] };
}

/** @spec TextbookTwoPhaseLocking!Abort */
function abort(store: Store, tx: Tx): Step<Store> {
  const status = new Map(store.status).set(tx, 'aborted');
  const locks = new Map(store.locks).set(tx, noLocks(store.data.keys()));
  const waiting = new Map(store.waiting).set(tx, null);
  return { state: { ...store, status, locks, waiting }, effects: [reply('Aborted', tx)] };
}

/** @spec TextbookTwoPhaseLocking!BreakDeadlock */
function breakDeadlock(store: Store, tx: Tx): Next {
  if (!reachable(store, blockers(store, tx)).has(tx)) return undefined;
  return abort(store, tx);
}

// When each action is taken. A client sends no request while it waits, so the actions need no
// test for `IsRunning`. `andThen(step, action)` continues a step with a further action, if that is
// enabled, and `forEachItem` does so for each item of a list.

/** The read or write that the transaction has asked for, if it now has the lock. */
function access(store: Store, tx: Tx): Next {
  const asked = store.pending.get(tx);
  if (asked?.type === 'Read') return read(store, tx, asked.key);
  return asked?.type === 'Write' ? write(store, tx, asked.key) : undefined;
}

/** Each waiting transaction whose lock is free continues. */
function wakeUp(step: Step<Store>): Step<Store> {
  return forEachItem(step, step.state.waiting.keys(), (store, tx) =>
    andThen(grant(store, tx), (granted) => access(granted, tx)),
  );
}

function receive(before: Store, message: Request): Next {
  const tx = message.source;
  const store = { ...before, pending: new Map(before.pending).set(tx, message) };
  if (store.status.get(tx) !== 'active') return { state: store, effects: [reply('Aborted', tx)] };
  if (message.type === 'Commit') return wakeUp(commit(store, tx));
  if (!('key' in message)) return { state: store, effects: [reply('Done', tx)] }; // `Begin`
  const mode = message.type === 'Read' ? 'shared' : 'exclusive';
  const requested = request(store, tx, { key: message.key, mode });
  if (requested === undefined) return access(store, tx);
  // Only a new request can close a cycle, and its transaction is the victim.
  return wakeUp(andThen(requested, (state) => breakDeadlock(state, tx)));
}

export function textbookTwoPhaseLocking(
  transactions: readonly Tx[],
  keys: readonly Key[],
): Protocol {
  return withClients('two-phase-locking/textbook', transactions, {
    start: () => ({ state: init(transactions, keys), effects: [] }),
    receive,
  });
}
