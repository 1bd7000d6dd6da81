/**
 * The database behind the caches. It applies each batch once, and never after a later batch of the
 * same process.
 */
import { type RequestTable, recordRequest, requestStatus } from '../lib/client/request-table.ts';
import { withEntry, without } from '../lib/collections/sorted-map.ts';
import { persist, send } from '../lib/effects.ts';
import type { Effect, NodeId, Program, Step } from '../protocol.ts';
import type { Message, MessageOf, Value, Write } from './message.ts';

export interface Database {
  readonly self: NodeId;
  readonly rows: ReadonlyMap<string, Value>;
  /** The number of each process's last batch. */
  readonly applied: RequestTable;
}

/** Compaction gives records with only one of the two parts. */
export interface Committed {
  readonly batch?: { readonly writer: NodeId; readonly number: number };
  readonly writes: readonly Write[];
}

type DatabaseEffect = Effect<Message, Committed, never>;
type DatabaseStep = Step<Database, DatabaseEffect>;

export type DatabaseProgram = Program<Database, Message, Committed, never, never, DatabaseEffect>;

/** @spec LocalCache!ReadRow */
export function readRow(
  state: Database,
  { source: dest, number, key }: MessageOf<'Load'>,
): DatabaseStep {
  const value = state.rows.get(key) ?? null;
  return { state, effects: [send({ type: 'Row', source: state.self, dest, number, value })] };
}

/** The write of a batch that is not yet applied is newer than the row. */
function revalidate(state: Database, message: MessageOf<'Revalidate'>): DatabaseStep {
  const { source: dest, batch, key, epoch, waiters } = message;
  const isApplied = (state.applied.get(dest) ?? 0) >= batch;
  const value = isApplied ? (state.rows.get(key) ?? null) : message.value;
  const reply = send({ type: 'Revalidated', source: state.self, dest, value, epoch, waiters });
  return { state, effects: [reply] };
}

/** @spec LocalCache!Commit */
export function commit(state: Database, message: MessageOf<'Store'>): DatabaseStep | undefined {
  const { source: writer, number, writes } = message;
  const status = requestStatus(state.applied, writer, number);
  if (status === 'stale') return undefined;
  const reply = send({ type: 'Stored', source: state.self, dest: writer, number });
  if (status === 'duplicate') return { state, effects: [reply] };
  const record = { batch: { writer, number }, writes };
  return { state: withRecord(state, record), effects: [persist(record), reply] };
}

function withRecord(state: Database, { batch, writes }: Committed): Database {
  let { rows, applied } = state;
  for (const [key, value] of writes)
    rows = value === null ? without(rows, key) : withEntry(rows, key, value);
  if (batch !== undefined) applied = recordRequest(applied, batch.writer, batch.number);
  return { ...state, rows, applied };
}

function recovered(self: NodeId, records: readonly Committed[]): Database {
  return records.reduce(withRecord, { self, rows: new Map(), applied: new Map() });
}

export const databaseProgram: DatabaseProgram = {
  start: (self, records) => ({ state: recovered(self, records), effects: [] }),
  receive(state, message) {
    if (message.type === 'Load') return readRow(state, message);
    if (message.type === 'Revalidate') return revalidate(state, message);
    return message.type === 'Store' ? commit(state, message) : undefined;
  },
  compacted(self, records) {
    const { rows, applied } = recovered(self, records);
    return [
      ...[...rows].map((write) => ({ writes: [write] })),
      ...[...applied].map(([writer, number]) => ({ batch: { writer, number }, writes: [] })),
    ];
  },
};
