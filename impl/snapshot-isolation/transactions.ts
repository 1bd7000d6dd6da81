/**
 * The actions of running transactions: they begin, read, and buffer their writes. Other
 * transactions see none of it before the commit, and no step blocks.
 */

import { sortedMap, withEntry } from '../lib/collections/sorted-map.ts';
import { isIn, type Key, type Range, type Value } from '../lib/transactions/keys.ts';
import { numberOf, sessionOf, type Tx } from '../lib/transactions/names.ts';
import type { Actions, NamedValues } from '../protocol.ts';
import { addInConflicts, addOutConflicts } from './conflicts.ts';
import {
  covers,
  hasRead,
  keysIn,
  type LogRecord,
  type Mode,
  type RangeRead,
  type Store,
  type StoreStep,
  type Transaction,
  withTransaction,
} from './store.ts';
import { latest, type Seen, versionAt } from './versions.ts';

export interface TransactionInputs {
  Configure: { readonly mode: Mode };
  Begin: { readonly tx: Tx; readonly readOnly: boolean };
  Read: { readonly tx: Tx; readonly key: Key };
  ReadRange: { readonly tx: Tx; readonly range: Range };
  Write: { readonly tx: Tx; readonly key: Key; readonly value: Value };
}

/** Sets the isolation mode, which never changes afterwards.
 *  @spec SnapshotIsolation!Configure */
export function configure(
  store: Store,
  { mode }: TransactionInputs['Configure'],
): StoreStep | undefined {
  if (store.mode !== null) return undefined;
  const record: LogRecord = { type: 'mode', mode };
  return { state: { ...store, mode }, effects: [{ kind: 'persist', record }] };
}

/** @spec SnapshotIsolation!Begin */
export function begin(
  store: Store,
  { tx, readOnly }: TransactionInputs['Begin'],
): StoreStep | undefined {
  if (store.mode === null) return undefined;
  const session = store.sessions.get(sessionOf(tx));
  if (session !== undefined && (numberOf(tx) <= session.number || session.end === 'open'))
    return undefined;
  const transaction: Transaction = {
    phase: 'active',
    readOnly,
    snapshot: store.clock,
    reads: new Map(),
    ranges: [],
    writes: new Map(),
    outConflicts: [],
    inMax: 0,
    outFirst: 0,
    outSecond: 0,
    steps: 0,
  };
  const opened = { number: numberOf(tx), end: 'open' } as const;
  const sessions = withEntry(store.sessions, sessionOf(tx), opened);
  return { state: withTransaction({ ...store, sessions }, tx, transaction), effects: [] };
}

/** A key that was read or written before is not read again.
 *  @spec SnapshotIsolation!Read */
export function read(store: Store, { tx, key }: TransactionInputs['Read']): StoreStep | undefined {
  const transaction = store.transactions.get(tx);
  if (transaction === undefined) return undefined;
  if (transaction.writes.has(key) || hasRead(transaction, key) !== undefined) return undefined;
  const reads = withEntry(transaction.reads, key, visible(store, transaction, key));
  const after = addOutConflicts(store, { ...transaction, reads }, [key]);
  return { state: withTransaction(store, tx, after), effects: [] };
}

/**
 * All keys of a range, found through the index; those that are not there are read as well.
 * @spec SnapshotIsolation!ReadRange
 */
export function readRange(
  store: Store,
  { tx, range }: TransactionInputs['ReadRange'],
): StoreStep | undefined {
  const transaction = store.transactions.get(tx);
  if (transaction === undefined) return undefined;
  const lock: RangeRead = { ...range, except: [...transaction.writes.keys()] };
  const keys = keysIn(store, range).filter((key) => covers(lock, key));
  const found = keys
    .filter((key) => store.chains.has(key) && hasRead(transaction, key) === undefined)
    .map((key) => [key, visible(store, transaction, key)] as const);
  const reads = sortedMap([...transaction.reads, ...found]);
  const ranges = [...transaction.ranges, lock];
  const after = addOutConflicts(store, { ...transaction, reads, ranges }, keys);
  return { state: withTransaction(store, tx, after), effects: [] };
}

/**
 * A read returns the version of the snapshot. Under OCC it returns the current one, which
 * validation checks again.
 */
function visible({ mode, chains }: Store, { snapshot }: Transaction, key: Key): Seen {
  return mode === 'OCC' ? latest(chains, key) : versionAt(chains, key, snapshot);
}

/** @spec SnapshotIsolation!Write */
export function write(
  store: Store,
  { tx, key, value }: TransactionInputs['Write'],
): StoreStep | undefined {
  const transaction = store.transactions.get(tx);
  if (transaction === undefined || transaction.readOnly) return undefined;
  const writes = withEntry(transaction.writes, key, value);
  const after = withTransaction(store, tx, { ...transaction, writes });
  // The key need not exist: a transaction that found it absent has locked it, or its range.
  return { state: addInConflicts(after, tx, key), effects: [] };
}

/** The transaction's view of a key that it has read or written. */
export function contentOf(transaction: Transaction, key: Key): Value | null {
  return transaction.writes.get(key) ?? hasRead(transaction, key)?.value ?? null;
}

/** The transaction's view of a range that it has read: keys with values, in order. */
export function contentsIn(transaction: Transaction, range: Range): NamedValues<Value> {
  const keys = new Set([...transaction.reads.keys(), ...transaction.writes.keys()]);
  const values = [...keys]
    .filter((key) => isIn(range, key))
    .sort()
    .map((key) => [key, contentOf(transaction, key)] as const)
    .filter((entry): entry is [Key, Value] => entry[1] !== null);
  return Object.fromEntries(values);
}

export const transactionActions = {
  configure,
  begin,
  read,
  readRange,
  write,
} satisfies Actions<TransactionInputs, Store>;
