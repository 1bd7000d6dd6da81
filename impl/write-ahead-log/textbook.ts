/**
 * A write-ahead log as the textbook has it. Each action of TextbookWriteAheadLog.tla is a function
 * of the same name, which returns `undefined` if a guard is false. Each variable is a field.
 * The clients are in impl/lib/transactions/plain-client.ts.
 */
import { persist, setTimer } from '../lib/effects.ts';
import { forEachItem } from '../lib/steps.ts';
import { type Request, reply, type Value, withClients } from '../lib/transactions/plain-client.ts';
import type { Effect, NodeId, Program, Step } from '../protocol.ts';

type Tx = NodeId;
type Page = string;
type Values = ReadonlyMap<Page, Value>;

interface Update {
  readonly type: 'update';
  readonly tx: Tx;
  readonly page: Page;
  readonly old: Value;
  readonly new: Value;
}

export type LogRecord = Update | { readonly type: 'commit'; readonly tx: Tx };

/** One atomic write to the disk: the next records of the log, or a page. */
export type DiskWrite =
  | { readonly records: readonly LogRecord[] }
  | { readonly page: Page; readonly value: Value };

export interface Store {
  /** `log` and `pages` mirror the disk. A crash loses the other fields. */
  readonly log: readonly LogRecord[];
  readonly pages: Values;
  readonly buffer: readonly LogRecord[];
  readonly cache: Values;
  readonly current: Tx | null;
  readonly acked: ReadonlySet<Tx>;
}

type Next = Step<Store> | undefined;

function committed(records: readonly LogRecord[]): readonly Tx[] {
  return records.filter(({ type }) => type === 'commit').map(({ tx }) => tx);
}

function updates(records: readonly LogRecord[]): readonly Update[] {
  return records.filter((record) => record.type === 'update');
}

/**
 * A client sends `Begin` only once, so its name cannot be in the log.
 * @spec TextbookWriteAheadLog!Begin
 */
function begin(store: Store, tx: Tx): Next {
  if (store.current !== null) return undefined;
  return { state: { ...store, current: tx }, effects: [reply('Done', tx)] };
}

function read(store: Store, tx: Tx, page: Page): Next {
  if (store.current !== tx) return undefined;
  return { state: store, effects: [reply('Done', tx, store.cache.get(page))] };
}

/** @spec TextbookWriteAheadLog!Update */
function update(store: Store, tx: Tx, page: Page): Next {
  if (store.current !== tx) return undefined;
  const record: Update = { type: 'update', tx, page, old: store.cache.get(page) ?? null, new: tx };
  const cache = new Map(store.cache).set(page, tx);
  return {
    state: { ...store, buffer: [...store.buffer, record], cache },
    effects: [reply('Done', tx, tx), setTimer('sync', 5), setTimer(page, 20)],
  };
}

/** @spec TextbookWriteAheadLog!Commit */
function commit(store: Store, tx: Tx): Next {
  if (store.current !== tx) return undefined;
  return {
    state: { ...store, buffer: [...store.buffer, { type: 'commit', tx }], current: null },
    effects: [setTimer('sync', 1)],
  };
}

/** @spec TextbookWriteAheadLog!Sync */
function sync(store: Store): Step<Store> {
  return {
    state: { ...store, log: [...store.log, ...store.buffer], buffer: [] },
    effects: [persist({ records: store.buffer })],
  };
}

/** @spec TextbookWriteAheadLog!Acknowledge */
function acknowledge(store: Store, tx: Tx): Next {
  if (!committed(store.log).includes(tx)) return undefined;
  const acked = new Set(store.acked).add(tx);
  return { state: { ...store, acked }, effects: [reply('Committed', tx)] };
}

/** @spec TextbookWriteAheadLog!Flush */
function flush(store: Store, page: Page): Next {
  if (updates(store.buffer).some((record) => record.page === page)) return undefined;
  const value = store.cache.get(page) ?? null;
  const pages = new Map(store.pages).set(page, value);
  return { state: { ...store, pages }, effects: [persist({ page, value })] };
}

/** @spec TextbookWriteAheadLog!Undo */
function undo(log: readonly LogRecord[], values: Values): Values {
  const losers = updates(log).filter(({ tx }) => !committed(log).includes(tx));
  const undone = new Map(values);
  for (const record of losers.toReversed()) undone.set(record.page, record.old);
  return undone;
}

/** @spec TextbookWriteAheadLog!Redo */
function redo(log: readonly LogRecord[], values: Values): Values {
  const winners = updates(log).filter(({ tx }) => committed(log).includes(tx));
  const redone = new Map(values);
  for (const record of winners) redone.set(record.page, record.new);
  return redone;
}

/**
 * The first start is the same as a restart, with an empty disk.
 * @spec TextbookWriteAheadLog!Restart
 */
function restart(names: readonly Page[], disk: readonly DiskWrite[]): Step<Store> {
  const log = disk.flatMap((written) => ('records' in written ? written.records : []));
  const pages = new Map<Page, Value>(names.map((page) => [page, null]));
  for (const written of disk) if ('page' in written) pages.set(written.page, written.value);
  const cache = redo(log, undo(log, pages));
  return { state: { log, pages, buffer: [], cache, current: null, acked: new Set() }, effects: [] };
}

// When each action is taken. `forEachItem(step, items, action)` continues a step with the action
// for each item for which it is enabled.

/** Undefined if another transaction is running, or if a crash has ended this one. */
function serve(store: Store, request: Request): Next {
  const tx = request.source;
  if (request.type === 'Begin') return begin(store, tx);
  if (request.type === 'Read') return read(store, tx, request.key);
  if (request.type === 'Write') return update(store, tx, request.key);
  return commit(store, tx);
}

/** One sync serves all commits that wait. Each page has a timer of its name, for its flush. */
function timeout(store: Store, timer: string): Next {
  if (timer === 'sync') return forEachItem(sync(store), committed(store.buffer), acknowledge);
  return flush(store, timer) ?? { state: store, effects: [setTimer(timer, 20)] };
}

export function textbookWriteAheadLog(transactions: readonly Tx[], pages: readonly Page[]) {
  const program: Program<Store, Request, DiskWrite, never, never, Effect> = {
    start: (_, disk) => restart(pages, disk),
    receive: (store, request) =>
      serve(store, request) ?? { state: store, effects: [reply('Aborted', request.source)] },
    timeout,
  };
  return withClients('write-ahead-log/textbook', transactions, program);
}
