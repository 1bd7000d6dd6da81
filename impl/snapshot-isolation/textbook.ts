/**
 * Snapshot isolation as the textbook has it. Each action of TextbookSnapshotIsolation.tla is a
 * function of the same name, which returns `undefined` if a guard is false. Each variable is a
 * field. The clients are in impl/lib/transactions/plain-client.ts.
 */
import { type Request, reply, type Value, withClients } from '../lib/transactions/plain-client.ts';
import type { NodeId, Protocol, Step } from '../protocol.ts';

type Tx = NodeId;
type Key = string;

interface Version {
  readonly time: number;
  readonly value: Value;
}

export interface Store {
  readonly clock: number;
  readonly versions: ReadonlyMap<Key, ReadonlySet<Version>>;
  readonly status: ReadonlyMap<Tx, 'idle' | 'active' | 'committed' | 'aborted'>;
  readonly snapshot: ReadonlyMap<Tx, number>;
  readonly writes: ReadonlyMap<Tx, ReadonlySet<Key>>;
  /** No step depends on the reads. They are kept to be compared with the specification. */
  readonly reads: ReadonlyMap<Tx, ReadonlySet<{ readonly key: Key; readonly value: Value }>>;
}

function init(transactions: readonly Tx[], keys: readonly Key[]): Store {
  return {
    clock: 0,
    versions: new Map(keys.map((key) => [key, new Set([{ time: 0, value: null }])])),
    status: new Map(transactions.map((tx) => [tx, 'idle'])),
    snapshot: new Map(transactions.map((tx) => [tx, 0])),
    writes: new Map(transactions.map((tx) => [tx, new Set()])),
    reads: new Map(transactions.map((tx) => [tx, new Set()])),
  };
}

function valueAt(store: Store, key: Key, time: number): Value {
  const older = [...store.versions.get(key)!].filter((version) => version.time <= time);
  return older.reduce((latest, version) => (version.time > latest.time ? version : latest)).value;
}

/** @spec TextbookSnapshotIsolation!Begin */
function begin(store: Store, tx: Tx): Step<Store> | undefined {
  if (store.status.get(tx) !== 'idle') return undefined;
  const status = new Map(store.status).set(tx, 'active');
  const snapshot = new Map(store.snapshot).set(tx, store.clock);
  return { state: { ...store, status, snapshot }, effects: [reply('Done', tx)] };
}

/** @spec TextbookSnapshotIsolation!Visible */
function visible(store: Store, tx: Tx, key: Key): Value {
  return store.writes.get(tx)!.has(key) ? tx : valueAt(store, key, store.snapshot.get(tx)!);
}

/** @spec TextbookSnapshotIsolation!Read */
function read(store: Store, tx: Tx, key: Key): Step<Store> | undefined {
  if (store.status.get(tx) !== 'active') return undefined;
  const value = visible(store, tx, key);
  const reads = new Map(store.reads).set(tx, new Set(store.reads.get(tx)).add({ key, value }));
  return { state: { ...store, reads }, effects: [reply('Done', tx, value)] };
}

/** @spec TextbookSnapshotIsolation!Write */
function write(store: Store, tx: Tx, key: Key): Step<Store> | undefined {
  if (store.status.get(tx) !== 'active') return undefined;
  const writes = new Map(store.writes).set(tx, new Set(store.writes.get(tx)).add(key));
  return { state: { ...store, writes }, effects: [reply('Done', tx, tx)] };
}

/** @spec TextbookSnapshotIsolation!IsFirstCommitter */
function isFirstCommitter(store: Store, tx: Tx): boolean {
  return [...store.writes.get(tx)!].every((key) =>
    [...store.versions.get(key)!].every(({ time }) => time <= store.snapshot.get(tx)!),
  );
}

/** @spec TextbookSnapshotIsolation!Commit */
function commit(store: Store, tx: Tx): Step<Store> | undefined {
  if (store.status.get(tx) !== 'active') return undefined;
  if (!isFirstCommitter(store, tx)) return undefined;
  const written = store.writes.get(tx)!;
  const status = new Map(store.status).set(tx, 'committed');
  const clock = written.size === 0 ? store.clock : store.clock + 1;
  const versions = new Map(store.versions);
  for (const key of written)
    versions.set(key, new Set(versions.get(key)).add({ time: clock, value: tx }));
  return { state: { ...store, status, clock, versions }, effects: [reply('Committed', tx)] };
}

/** @spec TextbookSnapshotIsolation!Abort */
function abort(store: Store, tx: Tx): Step<Store> | undefined {
  if (store.status.get(tx) !== 'active') return undefined;
  const status = new Map(store.status).set(tx, 'aborted');
  return { state: { ...store, status }, effects: [reply('Aborted', tx)] };
}

/** Which request leads to which action. */
function receive(store: Store, request: Request): Step<Store> | undefined {
  const tx = request.source;
  if (request.type === 'Begin') return begin(store, tx);
  if (request.type === 'Read') return read(store, tx, request.key);
  if (request.type === 'Write') return write(store, tx, request.key);
  return commit(store, tx) ?? abort(store, tx);
}

export function textbookSnapshotIsolation(
  transactions: readonly Tx[],
  keys: readonly Key[],
): Protocol {
  return withClients('snapshot-isolation/textbook', transactions, {
    start: () => ({ state: init(transactions, keys), effects: [] }),
    receive,
  });
}
