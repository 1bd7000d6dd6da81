/**
 * How one store follows the other. Two streams go through the migrator, and neither waits for the other: copies of the rows, and the
 * log of the changes. The follower writes down how far it is in the transaction in which it takes them, so the migrator may die at any
 * moment.
 */

import { isNextBatch, readBatch } from '../lib/batch-copier.ts';
import { persist, send } from '../lib/effects.ts';
import type { Change, MessageOf, MigrationEffect, StoreRecord } from './message.ts';
import { isClosed, type Phase, stepOf } from './phase.ts';
import {
  type Store,
  type StoreStep,
  serves,
  sideOf,
  withoutChangesUpTo,
  withRecord,
} from './store.ts';

/**
 * From here on the store serves, or it does not: the fence is this record. The service waits from the fence until the follower
 * has the whole log, so a store goes on serving while the follower is far behind. The migrator sends the phase again.
 * @spec OrderedMigration!Hear
 */
export function hear(state: Store, phase: Phase): StoreStep | undefined {
  if (phase.number <= state.phase.number) return undefined;
  if (isClosed(phase) && serves(state) && state.log.size > state.setting.lagMax) return undefined;
  const record: StoreRecord = { type: 'heard', phase };
  const next = withRecord(state, record);
  return { state: next, effects: [persist(record), ...progress(next)] };
}

/** What the migrator wants to know, and forgets when it dies. */
export function progress(state: Store): readonly MigrationEffect[] {
  if (!follows(state)) return [];
  return stepOf(state.phase).copiesRows ? [logTaken(state), rowsTaken(state)] : [logTaken(state)];
}

function follows(state: Store): boolean {
  return stepOf(state.phase).follows === sideOf(state);
}

function rowsTaken({ self: source, setting, phase: { number }, copied }: Store): MigrationEffect {
  return send({ type: 'RowsTaken', source, dest: setting.migrator, number, copied });
}

function logTaken({ self: source, setting, phase: { copy }, last }: Store): MigrationEffect {
  return send({ type: 'LogTaken', source, dest: setting.migrator, copy, last });
}

/** @spec OrderedMigration!SendCopy */
export function sendCopy(state: Store, request: MessageOf<'ReadRows'>): StoreStep | undefined {
  const { self: source, setting, phase, last: at } = state;
  const { number, from } = request;
  if (number !== phase.number) return undefined;
  const { to, entries: rows } = readBatch(state.rows, from, { size: setting.batch });
  const copy = { from, to, at, rows };
  return {
    state,
    effects: [send({ type: 'Rows', source, dest: setting.migrator, number, copy })],
  };
}

/** @spec OrderedMigration!TakeCopy */
export function takeCopy(state: Store, { number, copy }: MessageOf<'Rows'>): StoreStep | undefined {
  if (number !== state.phase.number) return undefined;
  if (!isNextBatch(state.copied, copy)) return undefined;
  const record: StoreRecord = { type: 'copied', copy };
  const next = withRecord(state, record);
  return { state: next, effects: [persist(record), rowsTaken(next)] };
}

/** The other store has all changes up to `after`: they leave the log. */
export function sendLog(state: Store, request: MessageOf<'ReadLog'>): StoreStep | undefined {
  const { self: source, setting, phase } = state;
  const { copy, after } = request;
  if (copy !== phase.copy) return undefined;
  if (follows(state)) return undefined;
  const next = withoutChangesUpTo(state, after);
  const changes: Change[] = [];
  for (const change of next.log.values()) if (changes.push(change) === setting.batch) break;
  const closed = isClosed(phase) ? phase.number : null;
  if (changes.length === 0 && closed === null) return { state: next, effects: [] };
  return {
    state: next,
    effects: [send({ type: 'Log', source, dest: setting.migrator, copy, after, changes, closed })],
  };
}

/** @spec OrderedMigration!Follow */
export function follow(state: Store, message: MessageOf<'Log'>): StoreStep | undefined {
  if (message.copy !== state.phase.copy) return undefined;
  if (!follows(state)) return undefined;
  if (message.after !== state.last) return undefined;
  const record: StoreRecord = { type: 'followed', changes: message.changes };
  const next = withRecord(state, record);
  return { state: next, effects: [persist(record), logTaken(next)] };
}
