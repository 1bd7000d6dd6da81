/**
 * The store accepts transactions of at most two adjacent schema versions. It executes their index
 * updates as given, because maintaining the index is the servers' job. One node stands for F1's
 * distributed database.
 */

import { isNewRequest } from '../lib/client/request-table.ts';
import { valueAt } from '../lib/collections/large-map.ts';
import { send } from '../lib/effects.ts';
import type { Program } from '../protocol.ts';
import { advance, commit, fill, leaseTimer, retire, type StoreStep, want } from './change.ts';
import type { Goal, Message, MessageOf, SchemaEffect } from './message.ts';
import {
  type Batch,
  emptyTable,
  rowOf,
  rowsOf,
  type Schema,
  type Table,
  wholeBatch,
  withBatch,
} from './table.ts';

type Request = MessageOf<'Read' | 'Find' | 'Change'>;

/** The oldest version that may still be used. */
function oldest({ version, newest, older }: Schema): number {
  return older === newest ? version : version - 1;
}

function answer(table: Table, request: Request): StoreStep {
  const { source: dest, dest: source, number } = request;
  const { version, newest: stage } = table.schema;
  const header = { source, dest, number, version, stage };
  const reply = (message: Message): StoreStep => ({ state: table, effects: [send(message)] });
  if (request.version < oldest(table.schema)) return reply({ type: 'Refused', ...header });
  if (request.type === 'Find')
    return reply({ type: 'Found', ...header, keys: keysOf(table, request).sort() });
  if (request.type === 'Change') {
    const done = send({ type: 'Done', ...header });
    if (!isNewRequest(table.done, dest, number)) return { state: table, effects: [done] };
    const { key, value, drops, add } = request;
    const old = rowOf(table, key);
    const drop = drops && old !== null ? [[key, old] as const] : [];
    return commit(table, { rows: [[key, value]], drop, add, done: [[dest, number]] }, done);
  }
  return reply({ type: 'Row', ...header, value: rowOf(table, request.key) });
}

function keysOf(table: Table, { value, by }: MessageOf<'Find'>): string[] {
  if (by === 'index') return [...(valueAt(table.index, value) ?? [])];
  return rowsOf(table).flatMap(([key, held]) => (held === value ? [key] : []));
}

/** The operator's input. */
export interface Want {
  readonly type: 'want';
  readonly index: Goal;
}

export type StoreProgram = Program<Table, Message, Batch, never, Want, SchemaEffect<Batch>>;

export const storeProgram: StoreProgram = {
  compacted: (_self, records) => [wholeBatch(records.reduce(withBatch, emptyTable))],
  /** After a crash the lease's age is unknown, so it starts again. */
  start(_self, records) {
    const state = records.reduce(withBatch, emptyTable);
    const { older, newest } = state.schema;
    return { state, effects: older === newest ? [] : [leaseTimer] };
  },
  receive(state, message) {
    switch (message.type) {
      case 'Read':
      case 'Find':
      case 'Change':
        return answer(state, message);
      case 'Next':
        return advance(state, message);
      case 'Fill':
        return fill(state, message);
      default:
        return undefined;
    }
  },
  timeout: retire,
  input: (state, { index }) => want(state, index),
};
