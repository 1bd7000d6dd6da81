/**
 * The store's data: a table, an index and the schema. It changes in atomic batches, each of which
 * is one durable record.
 */
import {
  type LargeMap,
  pieces,
  valueAt,
  withoutKey,
  withValue,
} from '../lib/collections/large-map.ts';
import { withEntry } from '../lib/collections/sorted-map.ts';
import { withElement, withoutElement } from '../lib/collections/sorted-set.ts';
import type { NodeId } from '../protocol.ts';
import { type Entry, type Goal, type Stage, stages, type Value } from './message.ts';

export interface Schema {
  /** Of the newest version; the first one is 1. */
  readonly version: number;
  /** What the newest version says of the index. */
  readonly newest: Stage;
  /** The previous version's stage. It equals `newest` once that version is retired. */
  readonly older: Stage;
  readonly goal: Goal;
  /** The backfill's cursor: the number of pieces of the table that are done. */
  readonly filled: number;
}

export interface Table {
  readonly rows: LargeMap<string>;
  /** By value, the keys. */
  readonly index: LargeMap<ReadonlySet<string>>;
  /** The deduplication table: each server's last executed change. */
  readonly done: ReadonlyMap<NodeId, number>;
  readonly schema: Schema;
}

/** An atomic update. */
export interface Batch {
  readonly rows?: readonly (readonly [key: string, value: Value])[];
  readonly drop?: readonly Entry[];
  readonly add?: readonly Entry[];
  readonly done?: readonly (readonly [server: NodeId, number: number])[];
  readonly schema?: Schema;
}

export const emptyTable: Table = {
  rows: new Map(),
  index: new Map(),
  done: new Map(),
  schema: { version: 1, newest: 'absent', older: 'absent', goal: 'absent', filled: 0 },
};

/** Applies a batch, both when it is committed and during recovery. */
export function withBatch(table: Table, batch: Batch): Table {
  const { rows = [], drop = [], add = [], done = [], schema = table.schema } = batch;
  return {
    rows: rows.reduce(withRow, table.rows),
    index: add.reduce(withEntryOf, drop.reduce(withoutEntryOf, table.index)),
    done: done.reduce((all, [server, number]) => withEntry(all, server, number), table.done),
    schema: validSchema(schema, table.schema),
  };
}

/**
 * Batches written before inputs were validated may have an unknown goal, which acted as `absent`,
 * and then no stage.
 */
function validSchema(next: Schema, current: Schema): Schema {
  if (!stages.includes(next.newest)) return current;
  return next.goal === 'public' ? next : { ...next, goal: 'absent' };
}

function withRow(rows: Table['rows'], [key, value]: readonly [string, Value]): Table['rows'] {
  return value === null ? withoutKey(rows, key) : withValue(rows, key, value);
}

const noKeys: ReadonlySet<string> = new Set();

function withEntryOf(index: Table['index'], [key, value]: Entry): Table['index'] {
  return withValue(index, value, withElement(valueAt(index, value) ?? noKeys, key));
}

function withoutEntryOf(index: Table['index'], [key, value]: Entry): Table['index'] {
  const keys = withoutElement(valueAt(index, value) ?? noKeys, key);
  return keys.size === 0 ? withoutKey(index, value) : withValue(index, value, keys);
}

export function rowOf({ rows }: Table, key: string): Value {
  return valueAt(rows, key) ?? null;
}

export function rowsOf(table: Table): readonly Entry[] {
  return [...table.rows.values()].flatMap((piece) => [...piece]);
}

/** The entries, by the pieces of the index in which they are; none is empty. */
export function entriesOf({ index }: Table): readonly (readonly Entry[])[] {
  const pieces = [...index.values()].map((piece) => [...piece].flatMap(entriesAt));
  return pieces.filter((entries) => entries.length > 0);
}

/** The entries of the first piece of the index that has any. */
export function firstEntries({ index }: Table): readonly Entry[] {
  return [...([...index.values()].find(({ size }) => size > 0) ?? [])].flatMap(entriesAt);
}

function entriesAt([value, keys]: readonly [string, ReadonlySet<string>]): readonly Entry[] {
  return [...keys].map((key) => [key, value] as const);
}

/**
 * The rows of the first piece that there is, from this one on; `to`: where the next one begins, or
 * the end.
 */
export function nextRows({ rows }: Table, from: number) {
  const ahead = [...rows].filter(([at]) => at >= from).sort(([one], [other]) => one - other);
  const [first, next] = ahead;
  return { from, to: next?.[0] ?? pieces, rows: [...(first?.[1] ?? [])] };
}

/** The snapshot: one batch that rebuilds the table. */
export function wholeBatch(table: Table): Batch {
  const { done, schema } = table;
  return { rows: rowsOf(table), add: entriesOf(table).flat(), done: [...done], schema };
}
