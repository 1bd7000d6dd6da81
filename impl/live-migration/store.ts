/**
 * The state of a store, and the requests that it answers. It serves if it should by the newest phase that it has heard of. It does not
 * matter which phase the instance knows.
 */

import { type LargeMap, valueAt, withoutKey, withValue } from '../lib/collections/large-map.ts';
import { sortedMap, withEntry, without } from '../lib/collections/sorted-map.ts';
import { persist, send } from '../lib/effects.ts';
import type { Value } from '../lib/key-value.ts';
import type { NodeId, Step } from '../protocol.ts';
import { clientName, keyName } from '../range-partitioning/message.ts';
import type {
  Change,
  Copy,
  MessageOf,
  MigrationEffect,
  Row,
  Setting,
  StoreRecord,
} from './message.ts';
import { type Phase, type Side, stepOf } from './phase.ts';

export interface Store {
  readonly setting: Setting;
  readonly self: NodeId;
  readonly phase: Phase;
  readonly rows: LargeMap<Value>;
  /** So many changes it has, its own and those of the other store. */
  readonly last: number;
  /** Changes that the other store may lack, by their place in the log. The last one is `last`. */
  readonly log: ReadonlyMap<number, Change>;
  /** So many pieces of the table were copied in this phase. */
  readonly copied: number;
  /**
   * By the name of a row: the last change that came with the log in this phase. An older copy does not replace it. For a row that was
   * deleted this is the tombstone.
   */
  readonly changed: LargeMap<number>;
}

export type StoreStep = Step<Store, MigrationEffect>;

export function sideOf({ self, setting }: Store): Side {
  return self === setting.x ? 'x' : 'y';
}

/** What a record changes, when it is written and when it is read again after a crash. */
export function withRecord(state: Store, record: StoreRecord): Store {
  switch (record.type) {
    case 'heard':
      return withPhase(state, record.phase);
    case 'written':
      return withWrite(withoutChangesUpTo(state, record.acknowledged ?? 0), record.change);
    case 'followed':
      return record.changes.reduce(withChange, state);
    case 'copied':
      return withCopy(state, record.copy);
    case 'meddled':
      return { ...state, rows: withRow(state.rows, record.row) };
    case 'snapshot': {
      const { phase, last, copied } = record;
      const log = sortedMap(record.log.map((change) => [change.at, change] as const));
      const [rows, changed] = [largeMap(record.rows), largeMap(record.changed)];
      return { ...state, phase, rows, last, log, copied, changed };
    }
  }
}

function largeMap<T>(entries: readonly (readonly [string, T])[]): LargeMap<T> {
  const none: LargeMap<T> = new Map();
  return entries.reduce((map, [name, value]) => withValue(map, name, value), none);
}

function withRow(rows: LargeMap<Value>, [name, value]: Row): LargeMap<Value> {
  return value === null ? withoutKey(rows, name) : withValue(rows, name, value);
}

/** Each copy has a log of its own, which begins here. */
function withPhase(state: Store, phase: Phase): Store {
  const { follows, copiesRows } = stepOf(phase);
  const isNew = phase.name === 'copy';
  const keepsLog = !isNew && follows !== undefined && follows !== sideOf(state);
  return {
    ...state,
    phase,
    last: isNew ? 0 : state.last,
    log: keepsLog ? state.log : new Map(),
    copied: copiesRows ? 0 : state.copied,
    changed: new Map(),
  };
}

/** The log is written in the same transaction. */
function withWrite(state: Store, change: Change): Store {
  const rows = change.rows.reduce(withRow, state.rows);
  if (change.at === 0) return { ...state, rows };
  return { ...state, rows, last: change.at, log: withEntry(state.log, change.at, change) };
}

export function withoutChangesUpTo(state: Store, acknowledged: number): Store {
  let { log } = state;
  for (const at of state.log.keys()) {
    if (at > acknowledged) break;
    log = without(log, at);
  }
  return { ...state, log };
}

function withChange(state: Store, { at, rows }: Change): Store {
  const changed = stepOf(state.phase).copiesRows
    ? rows.reduce((map, [name]) => withValue(map, name, at), state.changed)
    : state.changed;
  return { ...state, rows: rows.reduce(withRow, state.rows), last: at, changed };
}

/** Rows that X does not have go, unless the log has brought them since. */
function withCopy(state: Store, { from, to, at, rows }: Copy): Store {
  const isNewer = ([name]: Row) => (valueAt(state.changed, name) ?? 0) > at;
  const kept = [...state.rows].map(([piece, entries]) => {
    const isCopied = from <= piece && piece < to;
    return [piece, isCopied ? new Map([...entries].filter(isNewer)) : entries] as const;
  });
  const copied = rows.filter((row) => !isNewer(row));
  return { ...state, rows: copied.reduce(withRow, new Map(kept)), copied: to };
}

export function serves(state: Store): boolean {
  return stepOf(state.phase).serves === sideOf(state);
}

/** Requests that change nothing: a get, and a write that was done already. */
export function read(state: Store, request: MessageOf<'Request'>): StoreStep | undefined {
  const { source, number, operation } = request;
  if (!serves(state)) return undefined;
  if (operation.type === 'get')
    return { state, effects: [answer(request, valueAt(state.rows, keyName(operation.key)))] };
  return number <= lastWriteOf(state, source) ? { state, effects: [answer(request)] } : undefined;
}

/** @spec OrderedMigration!Write */
export function write(state: Store, request: MessageOf<'Request'>): StoreStep | undefined {
  const { source, number, operation } = request;
  if (operation.type === 'get') return undefined;
  if (!serves(state)) return undefined;
  if (number <= lastWriteOf(state, source)) return undefined;
  const rows: readonly Row[] = [
    [keyName(operation.key), operation.value],
    [clientName(source), number],
  ];
  const at = stepOf(state.phase).follows === undefined ? 0 : state.last + 1;
  const acknowledged = state.last - state.log.size;
  const record: StoreRecord = { type: 'written', change: { at, rows }, acknowledged };
  return {
    state: withRecord(state, record),
    effects: [persist(record), answer(request)],
  };
}

function lastWriteOf({ rows }: Store, instance: NodeId): number {
  return Number(valueAt(rows, clientName(instance)) ?? 0);
}

function answer(
  { source: dest, dest: source, number }: MessageOf<'Request'>,
  value: Value = null,
): MigrationEffect {
  return send({ type: 'Answer', source, dest, number, answer: value });
}
