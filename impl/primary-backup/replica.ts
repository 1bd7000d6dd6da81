/**
 * A replica and its log. As a backup it follows the primary of the latest epoch that it has heard of, and no older one.
 * Each function is the action of specs/primary-backup/PrimaryBackup.tla by its name. What a primary does is in primary.ts.
 */

import { send } from '../lib/effects.ts';
import type { NodeId } from '../protocol.ts';
import { endOf, endsOf, epochAt, joined, type Log, pieceOf, shortened } from './log.ts';
import type { Message, MessageOf, ReplicaRecord, StepOf } from './message.ts';
import { type Kept, replayRecords } from './records.ts';
import { type Serving, serve } from './serving.ts';
import type { Setting } from './setting.ts';

export interface Replica {
  readonly self: NodeId;
  readonly setting: Setting;
  /** The latest that it has heard of. */
  readonly epoch: number;
  readonly log: Log;
  /** Of a primary, as far as it knows. */
  readonly serving: Serving | null;
  /** Present until a replica with a new disk has the primary's log: see recovery.ts. */
  readonly recoveryId?: string;
}

export type ReplicaStep = StepOf<Replica>;

/** The state after a restart. A primary goes on as the primary, until it hears of a new epoch. */
export function recover(
  self: NodeId,
  setting: Setting,
  records: readonly (ReplicaRecord | Kept)[],
): Replica {
  const { epoch, isPrimary, log } = replayRecords(self, setting, records);
  const { recoveryId } = setting;
  if (records.length === 0 && recoveryId !== undefined)
    return { self, setting, epoch, log, serving: null, recoveryId };
  return { self, setting, epoch, log, serving: isPrimary ? serve(log) : null };
}

/** A primary becomes a backup. The new epoch is on disk before the coordinator gets an answer.
 *  @spec PrimaryBackup!Fence */
export function fence(
  replica: Replica,
  { epoch }: { readonly epoch: number },
): ReplicaStep | undefined {
  if (epoch <= replica.epoch) return undefined;
  return {
    state: { ...replica, epoch, serving: null },
    effects: [
      { kind: 'persist', record: { type: 'heard', epoch } },
      { kind: 'cancelTimer', timer: 'beat' },
    ],
  };
}

/** Takes entries of the primary, behind a position up to which both logs are the same. Entries that the primary does not have go.
 *  @spec PrimaryBackup!Replicate */
export function replicate(
  replica: Replica,
  { message }: { readonly message: MessageOf<'Append'> },
): ReplicaStep | undefined {
  const { position, after, store, entries } = message;
  const { log, setting } = replica;
  if (store === null && epochAt(log, position) !== after) return undefined;
  if (hasAll(log, message)) return undefined;
  const piece = { position, after, store, entries };
  const next = shortened(joined(log, piece), setting.logMax);
  // A former primary may hold more than `logMax` entries. Compaction has then moved some into the snapshot on disk, where the
  // piece could not replace them, so the record holds the whole log.
  const written = log.entries.length > setting.logMax ? pieceOf(next, 0) : piece;
  return {
    state: { ...replica, log: next },
    effects: [{ kind: 'persist', record: { type: 'took', ...written } }],
  };
}

/** A late message must not take away what newer ones have brought. */
function hasAll(log: Log, { epoch, position, entries }: MessageOf<'Append'>): boolean {
  const { last, length } = endOf(log);
  return last === epoch && length >= position + entries.length;
}

/** Each message of the primary is answered, since an earlier answer may be lost. */
export function receiveAppend(
  replica: Replica,
  message: MessageOf<'Append'>,
): ReplicaStep | undefined {
  const { epoch, position, entries, source: dest } = message;
  if (epoch < replica.epoch) return undefined;
  const heard = fence(replica, { epoch }) ?? unchanged(replica);
  const taken = replicate(heard.state, { message }) ?? unchanged(heard.state);
  const { state } = taken;
  const answered = { source: replica.self, dest, epoch };
  const answer: Message = hasAll(state.log, message)
    ? { type: 'Have', ...answered, length: position + entries.length }
    : { type: 'Parted', ...answered, start: state.log.start.length, ends: endsOf(state.log) };
  return { state, effects: [...heard.effects, ...taken.effects, send(answer)] };
}

/** The coordinator compares the logs of the replicas that answer. Once the new primary has begun, that is over. */
export function receiveFence(
  replica: Replica,
  { epoch, source: dest }: MessageOf<'Fence'>,
): ReplicaStep | undefined {
  const { self: source, log } = replica;
  if (endOf(log).last === epoch) return undefined;
  const { state, effects } = fence(replica, { epoch }) ?? unchanged(replica);
  return {
    state,
    effects: [...effects, send({ type: 'Fenced', source, dest, epoch, ...endOf(log) })],
  };
}

export function receivePing(
  replica: Replica,
  { epoch, source: dest }: MessageOf<'Ping'>,
): ReplicaStep {
  return { state: replica, effects: [send({ type: 'Pong', source: replica.self, dest, epoch })] };
}

const unchanged = (state: Replica): ReplicaStep => ({ state, effects: [] });
