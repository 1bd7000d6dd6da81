/**
 * How one store follows the other. Two independent streams pass through the migrator: the backfill
 * of rows, and the log of changes. The follower stores its progress in the same record as the data,
 * so the migrator may crash at any moment.
 */

import { isNextBatch, readBatch } from '../lib/batch-copier.ts';
import { persist, send } from '../lib/effects.ts';
import type { Change, Copy, MessageOf, MigrationEffect, StoreRecord } from './message.ts';
import { isClosed, type Phase, rulesOf } from './phase.ts';
import {
  type Store,
  type StoreStep,
  serves,
  sideOf,
  withoutChangesUpTo,
  withRecord,
} from './store.ts';

/**
 * This record is the fence: the phase decides whether the store serves. The service waits from the
 * fence until the follower has the whole log, so a store goes on serving while the follower is far
 * behind. The migrator sends the phase again.
 * @spec OrderedMigration!Hear
 */
export function hear(state: Store, phase: Phase): StoreStep | undefined {
  if (phase.number <= state.phase.number) return undefined;
  if (isClosed(phase) && serves(state) && state.log.size > state.setting.lagMax) return undefined;
  const record: StoreRecord = { type: 'heard', phase };
  const next = withRecord(state, record);
  return { state: next, effects: [persist(record), ...progress(next)] };
}

/** The follower's positions in both streams. The migrator does not store them. */
export function progress(state: Store): readonly MigrationEffect[] {
  if (!follows(state)) return [];
  return rulesOf(state.phase).copiesRows ? [logTaken(state), rowsTaken(state)] : [logTaken(state)];
}

function follows(state: Store): boolean {
  return rulesOf(state.phase).follows === sideOf(state);
}

export function rowsTaken(state: Store): MigrationEffect {
  const { self: source, setting, phase, copied, isRepairing } = state;
  const report = { source, dest: setting.migrator, number: phase.number, copied };
  return send({ type: 'RowsTaken', ...report, ...(isRepairing && { differs: true as const }) });
}

export function logTaken({ self: source, setting, phase: { copy }, last }: Store): MigrationEffect {
  return send({ type: 'LogTaken', source, dest: setting.migrator, copy, last });
}

/** The rows of the next pieces, and the position of the log, read in one transaction. */
export function batchAt({ rows, setting, last: at }: Store, from: number): Copy {
  const { to, entries } = readBatch(rows, from, { size: setting.batch });
  return { from, to, at, rows: entries };
}

/** @spec OrderedMigration!SendCopy */
export function sendCopy(state: Store, request: MessageOf<'ReadRows'>): StoreStep | undefined {
  const { self: source, setting, phase } = state;
  const { number, from } = request;
  if (number !== phase.number) return undefined;
  const copy = batchAt(state, from);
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

/**
 * The follower has all changes up to `after`, so they are truncated. Sends the next batch, or
 * reports a closed and empty log.
 */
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
