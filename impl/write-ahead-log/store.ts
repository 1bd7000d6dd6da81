/**
 * The state of a store: pages that transactions change, behind a write-ahead log. One field for
 * each variable of specs/write-ahead-log/LogProcess.tla; the records of the log are the tables of
 * ARIES, looked through when they are needed, since a checkpoint keeps the log short.
 */

import { toUtf8 } from '../lib/codec/utf8.ts';
import { sortedMap, withEntry, without } from '../lib/collections/sorted-map.ts';
import type { FileName, StorageEffect } from '../protocol.ts';
import {
  capacity,
  isFull,
  type Log,
  type LogOptions,
  type Lsn,
  lastLsn,
  recordBytesMax,
} from './log.ts';
import {
  type Control,
  encodeImage,
  type Image,
  type LogRecord,
  numberOf,
  type Page,
  sessionOf,
  type Tx,
  type Value,
} from './record.ts';

export interface StoreOptions {
  readonly log: LogOptions<LogRecord>;
  readonly pages: readonly Page[];
  /** The sessions of remote clients. All others are embedded. */
  readonly clients: readonly string[];
  /** The position of each page in `pages`, and so in the file. */
  readonly pageIndex: ReadonlyMap<Page, number>;
  readonly pageBytes: number;
  /** In UTF-8. */
  readonly valueBytesMax: number;
  /** The largest LSN. It bounds the state space for `refine`. */
  readonly lsnMax: Lsn;
  readonly idleTicks: number;
  readonly backlogMax: number;
}

export type Phase = 'active' | 'committing' | 'rolling back';

export interface Store {
  /** `refused`: the disk is damaged in a way that no crash explains, and the store has halted. */
  readonly mode: 'formatting' | 'opening' | 'relogging' | 'running' | 'refused';
  /** `start`, `log`, `synced` and `syncing`. */
  readonly log: Log<LogRecord>;
  readonly ended: Control['ended'];
  readonly mem: ReadonlyMap<Page, Image>;
  /** The LSN of each page's image that is known to be durable. */
  readonly home: ReadonlyMap<Page, Lsn>;
  /**
   * The number of pages up to which the file is durable: up to the last one whose `home` is not 0.
   */
  readonly pageCount: number;
  readonly flushing: { readonly page: Page; readonly image: Image } | null;
  /** The checkpoint in progress: the control file that is being written. */
  readonly cutting: { readonly control: Control; readonly phase: 'file' | 'name' } | null;
  /** The phase of each open transaction. All others are idle. */
  readonly st: ReadonlyMap<Tx, Phase>;
}

export interface StoreStep {
  readonly state: Store;
  readonly effects: readonly StorageEffect[];
}

export const pageFile: FileName = 'pages';
export const pageSync = 'page';

/** The log records of one transaction, with their LSNs, oldest first. */
export function recordsOf({ log }: Store, tx: Tx): readonly (readonly [Lsn, LogRecord])[] {
  const found: (readonly [Lsn, LogRecord])[] = [];
  for (const [index, record] of log.entries.entries()) {
    if (record.tx === tx) found.push([log.start + index, record]);
  }
  return found;
}

/** The updates of a transaction since its last abort: one that was rolled back may begin again. */
export function updatesOf(store: Store, tx: Tx): readonly (readonly [Lsn, Update])[] {
  const records = recordsOf(store, tx);
  const abort = records.findLastIndex(([, { type }]) => type === 'abort');
  return records.slice(abort + 1).filter((entry): entry is readonly [Lsn, Update] => {
    return entry[1].type === 'update';
  });
}
type Update = Extract<LogRecord, { readonly type: 'update' }>;

/** Updates that have not been undone. */
export function toUndo(store: Store, tx: Tx): readonly (readonly [Lsn, Update])[] {
  const undone = new Set(
    recordsOf(store, tx).map(([, record]) => (record.type === 'undo' ? record.undoes : 0)),
  );
  return updatesOf(store, tx).filter(([lsn]) => !undone.has(lsn));
}

/**
 * Is the page changed by another transaction that has not ended, or whose commit is not durable?
 */
export function isLocked(store: Store, page: Page, tx?: Tx): boolean {
  return [...store.st.keys()].some((other) => {
    if (other === tx) return false;
    return updatesOf(store, other).some(([, update]) => update.page === page);
  });
}

/**
 * The last number that has committed, for each session, as far as the log goes; before an LSN, if
 * one is given.
 */
export function committedNumbers(
  { ended, log }: Pick<Store, 'ended' | 'log'>,
  before = Number.POSITIVE_INFINITY,
): Control['ended'] {
  const numbers = new Map(ended);
  for (const [index, { type, tx }] of log.entries.entries()) {
    if (type !== 'commit' || log.start + index >= before) continue;
    const session = sessionOf(tx);
    numbers.set(session, Math.max(numbers.get(session) ?? 0, numberOf(tx)));
  }
  return sortedMap(numbers);
}

/**
 * Whether this transaction or a later one of its session has committed. It is then never executed
 * again.
 */
export function hasCommitted(store: Store, tx: Tx): boolean {
  return numberOf(tx) <= (committedNumbers(store).get(sessionOf(tx)) ?? 0);
}

export function canAppend({ log: ring, lsnMax }: StoreOptions, { mode, log }: Store): boolean {
  return mode === 'running' && lastLsn(log) < lsnMax && !isFull(ring, log);
}

/**
 * Whether the log has room to roll back all open transactions: an undo record for each update, and
 * an abort record. Without that room a full log could not be truncated, since open transactions
 * need their records, and none of them could end.
 */
export function canEnd({ log: ring, lsnMax }: StoreOptions, store: Store): boolean {
  let records = store.log.entries.length;
  for (const [tx, phase] of store.st) {
    if (phase !== 'committing') records += toUndo(store, tx).length + 1;
  }
  // No frame after `lsnMax` is ever written.
  return Math.min(records, lsnMax - store.log.start + 1) <= capacity(ring);
}

/** The pages that have a record in the log, oldest first. Only these can be dirty. */
export function loggedPages({ entries }: Log<LogRecord>): readonly Page[] {
  return [...new Set(entries.flatMap((record) => ('page' in record ? [record.page] : [])))];
}

export function withPhase(st: Store['st'], tx: Tx, phase: Phase | 'idle'): Store['st'] {
  return phase === 'idle' ? without(st, tx) : withEntry(st, tx, phase);
}

export function pageWrite({ pageIndex, pageBytes }: StoreOptions, page: Page, image: Image) {
  const offset = (pageIndex.get(page) as number) * pageBytes;
  const bytes = encodeImage(image, pageBytes);
  return { kind: 'write', file: pageFile, offset, bytes } satisfies StorageEffect;
}

/** The reason why this put cannot succeed, or undefined. */
export function refusal(
  { pageIndex, valueBytesMax, log: ring }: StoreOptions,
  { mem, log }: Store,
  { tx, page, value }: { readonly tx: Tx; readonly page: Page; readonly value: Value },
): string | undefined {
  if (!pageIndex.has(page)) return `there is no page ${page}`;
  const isTooLong = value !== null && toUtf8(value).length > valueBytesMax;
  if (isTooLong) return `a value has at most ${valueBytesMax} bytes`;
  // That limit allows only for the names of the clients at the time of each write.
  const before = mem.get(page)?.value ?? null;
  const records: readonly LogRecord[] = [
    { type: 'update', tx, page, before, after: value },
    { type: 'undo', tx, page, after: before, undoes: lastLsn(log) + 1 },
  ];
  const fits = records.every((record) => ring.encode(record).length <= recordBytesMax(ring));
  return fits ? undefined : 'the name of the transaction and the values do not fit into a frame';
}
