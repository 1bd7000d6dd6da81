/**
 * The comparison of both stores before the cutover, while writes go on. X sends a fingerprint of
 * each row in a batch, with its position in the log. Y holds the batch until it has applied the log
 * up to there, and skips the rows that the log has changed since. So a write in flight is never
 * taken for a difference. A batch that differs is reported, and copied again.
 */
import { isNextBatch } from '../lib/batch-copier.ts';
import { persist, send } from '../lib/effects.ts';
import { sha256 } from '../lib/hash/sha256.ts';
import type { Value } from '../lib/key-value.ts';
import { batchAt, logTaken, rowsTaken } from './following.ts';
import type { Copy, MessageOf, Row, StoreRecord } from './message.ts';
import { isOld, type Store, type StoreStep, withRecord } from './store.ts';

/** 128 bits. The JSON form distinguishes the number 1 from the string "1". */
function fingerprintOf(value: Value): string {
  return sha256(`${JSON.stringify(value)}`).slice(0, 32);
}

export function sendFingerprints(
  state: Store,
  request: MessageOf<'ReadFingerprints'>,
): StoreStep | undefined {
  const { self: source, setting, phase } = state;
  const { number, from } = request;
  if (number !== phase.number) return undefined;
  const batch = batchAt(state, from);
  const copy = {
    ...batch,
    rows: batch.rows.map(([name, value]): Row => [name, fingerprintOf(value)]),
  };
  return {
    state,
    effects: [send({ type: 'Fingerprints', source, dest: setting.migrator, number, copy })],
  };
}

/** If Y is behind the batch, it asks for the log at once instead of waiting for the next poll. */
export function takeFingerprints(
  state: Store,
  { number, copy }: MessageOf<'Fingerprints'>,
): StoreStep | undefined {
  if (number !== state.phase.number) return undefined;
  if (!isNextBatch(state.copied, copy)) return undefined;
  if (state.held !== undefined || state.isRepairing) return undefined;
  const next = { ...state, held: copy };
  return compare(next) ?? { state: next, effects: [logTaken(next)] };
}

/** @spec OrderedMigration!Compare */
export function compare(state: Store): StoreStep | undefined {
  const { held } = state;
  if (held === undefined) return undefined;
  if (state.last < held.at) return undefined;
  const record: StoreRecord = {
    type: 'compared',
    to: held.to,
    differing: differingRows(state, held),
  };
  const next = withRecord(state, record);
  return { state: next, effects: [persist(record), rowsTaken(next)] };
}

/** The names of the rows that have another value in Y, that Y lacks, or that only Y has. */
function differingRows(state: Store, { from, to, at, rows }: Copy): readonly string[] {
  const own = new Map<string, Value>();
  for (let piece = from; piece < to; piece++)
    for (const [name, value] of state.rows.get(piece) ?? []) own.set(name, fingerprintOf(value));
  const expected = new Map(rows);
  return [...new Set([...expected.keys(), ...own.keys()])].filter(
    (name) => !isOld(state, name, at) && own.get(name) !== expected.get(name),
  );
}
