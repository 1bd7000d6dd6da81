/**
 * The steps of a schema change, as the store takes them. Each is durable before anybody hears of it, so the change goes on after any
 * crash. All that the runner does is to ask for the next one.
 */

import { isCopyComplete, isNextBatch } from '../lib/batch-copier.ts';
import { persist, send, setTimer } from '../lib/effects.ts';
import type { NodeId, Step } from '../protocol.ts';
import {
  type Entry,
  type Goal,
  type Message,
  type MessageOf,
  type SchemaEffect,
  stages,
  ticks,
} from './message.ts';
import {
  type Batch,
  firstEntries,
  nextRows,
  rowOf,
  type Schema,
  type Table,
  withBatch,
} from './table.ts';

export type StoreStep = Step<Table, SchemaEffect<Batch>>;

export function commit(table: Table, record: Batch, ...effects: SchemaEffect<Batch>[]): StoreStep {
  return { state: withBatch(table, record), effects: [persist(record), ...effects] };
}

/** The operator wants the index, or wants it no longer. He may say so in the middle of a change.
 *  @spec OnlineSchemaChange!Want */
export function want(table: Table, goal: Goal): StoreStep {
  return commit(table, { schema: { ...table.schema, goal } });
}

/** The next step of the change, if no server uses the version before the newest one. */
export function goOn(table: Table, { source, dest }: MessageOf<'Next'>): StoreStep | undefined {
  const { newest, older, goal, filled } = table.schema;
  if (older !== newest) return undefined;
  if (newest === goal) return undefined;
  if (goal === 'public' && newest === 'write-only' && !isCopyComplete(filled))
    return scan(table, dest, source);
  const left = goal === 'absent' && newest === 'delete-only' ? firstEntries(table) : [];
  return left.length > 0 ? sweep(table, left) : publish(table);
}

/** From here on two versions are in use, until the lease of the older one is over.
 *  @spec OnlineSchemaChange!Publish */
export function publish(table: Table): StoreStep {
  const { version, newest: older, goal, filled } = table.schema;
  const towards = stages.indexOf(older) + (goal === 'public' ? 1 : -1);
  const newest = stages[towards] as Schema['newest'];
  const schema: Schema = {
    version: version + 1,
    newest,
    older,
    goal,
    // Soon servers add no more entries, so what is filled in now does not count.
    filled: newest === 'delete-only' ? 0 : filled,
  };
  return commit(table, { schema }, leaseTimer);
}

export const leaseTimer = setTimer('lease', ticks.lease);

/** The lease of the older version is over.
 *  @spec OnlineSchemaChange!Retire */
export function retire(table: Table): StoreStep {
  const { schema } = table;
  return commit(table, { schema: { ...schema, older: schema.newest } });
}

/** The runner gets some rows that may have no entry yet.
 *  @spec OnlineSchemaChange!Scan */
export function scan(table: Table, source: NodeId, dest: NodeId): StoreStep {
  const { version, filled } = table.schema;
  const rows: Message = { type: 'Rows', source, dest, version, ...nextRows(table, filled) };
  return { state: table, effects: [send(rows)] };
}

/**
 * What the runner has read may be old. If a row has changed since, its server has dropped the entry, or added another one.
 * @spec OnlineSchemaChange!Fill
 */
export function fill(
  table: Table,
  { version, from, to, rows }: MessageOf<'Fill'>,
): StoreStep | undefined {
  const { schema } = table;
  if (version !== schema.version) return undefined;
  if (!isNextBatch(schema.filled, { from })) return undefined;
  const add = rows.filter(([key, value]) => rowOf(table, key) === value);
  return commit(table, { add, schema: { ...schema, filled: to } });
}

/** A piece of the index is deleted. No server adds entries any more.
 *  @spec OnlineSchemaChange!Sweep */
export function sweep(table: Table, drop: readonly Entry[]): StoreStep {
  return commit(table, { drop });
}
