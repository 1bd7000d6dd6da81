/**
 * A replica's state, and its actions as a backup: it follows only the primary of the latest epoch
 * that it knows. The primary's actions are in primary.ts and in-sync.ts.
 */

import { send } from '../lib/effects.ts';
import type { NodeId } from '../protocol.ts';
import { endOf, endsOf, epochAt, joined, type Log, shortened, suffixOf } from './log.ts';
import type { Message, MessageOf, ReplicaRecord, Request, StepOf } from './message.ts';
import { type Compacted, type Configuration, configurationIn, replayRecords } from './records.ts';
import { type Serving, serve } from './serving.ts';
import type { Setting } from './setting.ts';

export interface Replica extends Configuration {
  readonly self: NodeId;
  readonly setting: Setting;
  /** The latest epoch that it knows. */
  readonly epoch: number;
  readonly log: Log;
  /** Set while the replica believes that it is the primary. */
  readonly serving: Serving | null;
  /**
   * The ID of an empty disk, or `null` while it has none. Present until the replica is admitted or
   * has recovered: see recovery.ts.
   */
  readonly recoveryId?: string | null;
  /** The last request of each client that reached the first primary before its admission. */
  readonly deferred?: ReadonlyMap<NodeId, Request>;
}

export type ReplicaStep = StepOf<Replica>;

/** The state after a restart. A primary remains one until it learns of a new epoch. */
export function recover(
  self: NodeId,
  setting: Setting,
  records: readonly (ReplicaRecord | Compacted)[],
): Replica {
  const { epoch, isPrimary, log } = replayRecords(self, setting, records);
  const recoveryId = recoveryIdOf(setting, records);
  const durable = { self, setting, epoch, log, ...configurationIn(setting, records) };
  if (recoveryId !== undefined) return { ...durable, serving: null, recoveryId };
  return { ...durable, serving: isPrimary ? serve(log) : null };
}

function recoveryIdOf(
  { recoveryId, startId, registersDisks }: Setting,
  records: readonly (ReplicaRecord | Compacted)[],
): Replica['recoveryId'] {
  const last = records.at(-1);
  if (last === undefined) return recoveryId ?? startId ?? (registersDisks ? null : undefined);
  return last.type === 'registering' ? last.recoveryId : undefined;
}

/**
 * Enters a later epoch, which deposes a primary. The epoch is durable before the coordinator gets
 * an answer.
 * @spec PrimaryBackup!Fence
 */
export function fence(
  replica: Replica,
  { epoch }: { readonly epoch: number },
): ReplicaStep | undefined {
  if (epoch <= replica.epoch) return undefined;
  return {
    state: { ...replica, epoch, serving: null, proposed: null },
    effects: [
      { kind: 'persist', record: { type: 'heard', epoch } },
      { kind: 'cancelTimer', timer: 'beat' },
    ],
  };
}

/**
 * Appends the primary's entries after a position at which both logs agree, and truncates any that
 * diverge.
 * @spec PrimaryBackup!Replicate
 */
export function replicate(
  replica: Replica,
  { message }: { readonly message: MessageOf<'Append'> },
): ReplicaStep | undefined {
  const { position, after, store, entries } = message;
  const { log, setting } = replica;
  if (store === null && epochAt(log, position) !== after) return undefined;
  if (hasAll(log, message)) return undefined;
  const suffix = { position, after, store, entries };
  const next = shortened(joined(log, suffix), setting.logMax);
  // A former primary may hold more than `logMax` entries. Compaction has then moved some into the
  // snapshot on disk, where the suffix could not replace them, so the record holds the whole log.
  const written = log.entries.length > setting.logMax ? suffixOf(next, 0) : suffix;
  return {
    state: { ...replica, log: next },
    effects: [{ kind: 'persist', record: { type: 'took', ...written } }],
  };
}

/**
 * Whether the log already has the message's entries. A late message must not truncate newer ones.
 */
function hasAll(log: Log, { epoch, position, entries }: MessageOf<'Append'>): boolean {
  const { last, length } = endOf(log);
  return last === epoch && length >= position + entries.length;
}

/** Every message of the current primary is answered, since an earlier answer may be lost. */
export function receiveAppend(
  replica: Replica,
  message: MessageOf<'Append'>,
): ReplicaStep | undefined {
  const { epoch, position, entries, source: dest } = message;
  if (epoch < replica.epoch) return undefined;
  const heard = fence(replica, { epoch }) ?? unchanged(replica);
  const taken = replicate(heard.state, { message }) ?? unchanged(heard.state);
  const { state } = taken;
  const { log } = state;
  const answered = { source: replica.self, dest, epoch };
  const answer: Message = hasAll(log, message)
    ? { type: 'Have', ...answered, length: position + entries.length }
    : { type: 'Parted', ...answered, position, start: log.start.length, ends: endsOf(log) };
  return { state, effects: [...heard.effects, ...taken.effects, send(answer)] };
}

/** Reports the end of the log to the coordinator, unless the new primary has already begun. */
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
