/**
 * A replica as the primary: it writes the log, ships it, and answers clients when enough replicas have their writes. It may
 * have a successor already, and not know it. Then too few backups confirm its entries, and it answers no client.
 */

import { isNewRequest, recordRequest } from '../lib/client/request-table.ts';
import { sortedMap, withEntry, without } from '../lib/collections/sorted-map.ts';
import { send } from '../lib/effects.ts';
import { quorumIndex } from '../lib/quorum.ts';
import { andThen } from '../lib/steps.ts';
import type { NodeId } from '../protocol.ts';
import { endOf, entriesOf, lengthOf, partingPoint, pieceOf, shortened, withLast } from './log.ts';
import type { Entry, MessageOf, PrimaryBackupEffect, Request } from './message.ts';
import type { Replica, ReplicaStep } from './replica.ts';
import { advance, type Serving, serve, transfersAfterBeat, transferTo } from './serving.ts';
import { copies, lagOf } from './setting.ts';

/** In ticks. */
const beatTicks = 10;
/** A backup that has not answered so many beats is out of reach. */
const silentBeatsMax = 3;
/** More entries than this are sent like a snapshot: one message at a time. */
const cheapEntriesMax = 32;
const beatAgain: PrimaryBackupEffect = { kind: 'setTimer', timer: 'beat', ticks: beatTicks };

/** The first entry is its own. So the last epoch in a log says which primary the replica has followed last.
 *  @spec PrimaryBackup!Begin */
export function begin(
  replica: Replica,
  { message }: { readonly message: MessageOf<'Promote'> },
): ReplicaStep | undefined {
  const { epoch, log } = replica;
  if (message.epoch !== epoch) return undefined;
  if (endOf(log).last === epoch) return undefined;
  const step = extend({ ...replica, serving: serve(log) }, { epoch, request: null });
  return { state: step.state, effects: [...step.effects, beatAgain] };
}

/** @spec PrimaryBackup!AcceptWrite */
export function acceptWrite(
  replica: Replica,
  { request }: { readonly request: Request },
): ReplicaStep | undefined {
  const { epoch, serving } = replica;
  const { client, number } = request;
  if (serving === null) return undefined;
  if (!isNewRequest(serving.latest, client, number)) return undefined;
  const latest = recordRequest(serving.latest, client, number);
  return extend({ ...replica, serving: { ...serving, latest } }, { epoch, request });
}

/** It is on disk before anybody hears of it. */
function extend(replica: Replica, entry: Entry): ReplicaStep {
  const state = { ...replica, log: withLast(replica.log, entry) };
  const position = lengthOf(replica.log);
  return {
    state,
    effects: [
      { kind: 'persist', record: { type: 'wrote', entry } },
      ...backupsOf(replica).map((backup) => append(state, backup, position)),
    ],
  };
}

/** Answers the writes that have become safe, or nearly so where the mode allows it.
 *  @spec PrimaryBackup!Acknowledge */
export function acknowledge(replica: Replica): ReplicaStep | undefined {
  const { log, serving, setting } = replica;
  if (serving === null) return undefined;
  const ready = Math.min(lengthOf(log), safeLength(replica, serving) + lagOf(setting));
  const acked = Math.max(serving.acked, ready);
  const state = {
    ...replica,
    serving: advance(serving, log, acked),
    log: shortened(log, setting.logMax, acked),
  };
  // Clients that asked an earlier primary may still wait.
  const done = entriesOf(log, serving.acked, acked);
  return { state, effects: done.flatMap(({ request }) => reply(state, request)) };
}

/**
 * The answer to the last request of a client, if it is done. The snapshot of a primary that has just begun can have requests
 * that are not safe yet.
 */
function reply(replica: Replica, request: Request | null): readonly PrimaryBackupEffect[] {
  const { self: source, epoch, serving, setting } = replica;
  const session = request && serving?.store.sessions.get(request.client);
  if (!request || !serving || session?.number !== request.number) return [];
  const { number, position, answer: value } = session;
  const lag = Math.max(0, position - safeLength(replica, serving));
  if (lag > lagOf(setting)) return [];
  const answered = { number, epoch, position, answer: { value, lag } };
  return [send({ type: 'Reply', source, dest: request.client, ...answered })];
}

/** The number of safe entries. A backup confirms only a log that ends in this epoch: an older entry alone could still be lost. */
function safeLength({ log, setting }: Replica, { held }: Serving): number {
  return quorumIndex([lengthOf(log), ...held.values()], copies(setting));
}

/** A request that comes again is answered again, and not done again. */
export function receiveRequest(replica: Replica, request: Request): ReplicaStep | undefined {
  const accepted = acceptWrite(replica, { request });
  if (accepted === undefined) return { state: replica, effects: reply(replica, request) };
  return andThen(accepted, acknowledge);
}

export function receiveHave(
  replica: Replica,
  { epoch, source, length }: MessageOf<'Have'>,
): ReplicaStep | undefined {
  const { serving } = replica;
  if (serving === null || epoch !== replica.epoch) return undefined;
  // A late answer makes this smaller for a while. That is safe: the backup answers each beat.
  const held = withEntry(serving.held, source, length);
  const transfers = without(serving.transfers, source);
  return acknowledge({ ...replica, serving: { ...heardFrom(serving, source), held, transfers } });
}

function heardFrom(serving: Serving, backup: NodeId): Serving {
  return { ...serving, silentBeats: without(serving.silentBeats, backup) };
}

/** The backup gets all that comes behind the point where the logs part, or everything if it cannot go back so far.
 *  It answers every new entry with `Parted` until that has arrived, so a large message is not repeated for each. */
export function receiveParted(
  replica: Replica,
  { source, start, ends }: MessageOf<'Parted'>,
): ReplicaStep | undefined {
  if (replica.serving === null) return undefined;
  const common = partingPoint(replica.log, ends);
  const position = common < start ? 0 : common;
  const heard = heardFrom(replica.serving, source);
  const isLarge =
    position < Math.max(replica.log.start.length, lengthOf(replica.log) - cheapEntriesMax);
  const serving = isLarge ? transferTo(heard, source) : heard;
  const effects = serving === undefined ? [] : [append(replica, source, position)];
  return { state: { ...replica, serving: serving ?? heard }, effects };
}

/** The last entry once more: a backup that has missed something says so. The coordinator hears that the primary is alive. */
export function beat(replica: Replica): ReplicaStep {
  const { self: source, epoch, log, setting } = replica;
  const position = Math.max(log.start.length, lengthOf(log) - 1);
  const news = backupsOf(replica).map((backup) => append(replica, backup, position));
  const alive = send({ type: 'Alive', source, dest: setting.coordinator, epoch });
  const stalled = isStalled(replica)
    ? [send({ type: 'Stalled', source, dest: setting.coordinator, epoch })]
    : [];
  return { state: afterBeat(replica), effects: [...news, alive, beatAgain, ...stalled] };
}

/** Where every replica must confirm a write, another primary would be no better off. */
function checksQuorum({ setting }: Replica): boolean {
  return setting.checksQuorum && copies(setting) < setting.replicas.length;
}

/** Requests wait, and too few backups answer. A backup that is still catching up does answer. */
function isStalled(replica: Replica): boolean {
  const { serving, log, setting } = replica;
  if (serving === null || serving.acked === lengthOf(log)) return false;
  const silent = [...serving.silentBeats.values()].filter((beats) => beats === silentBeatsMax);
  return setting.replicas.length - silent.length < copies(setting);
}

function afterBeat(replica: Replica): Replica {
  const { serving } = replica;
  if (serving === null) return replica;
  const silentBeats = sortedMap(
    (checksQuorum(replica) ? backupsOf(replica) : []).map(
      (backup) =>
        [backup, Math.min(silentBeatsMax, (serving.silentBeats.get(backup) ?? 0) + 1)] as const,
    ),
  );
  return {
    ...replica,
    serving: { ...serving, silentBeats, transfers: transfersAfterBeat(serving) },
  };
}

function append({ self: source, epoch, log }: Replica, dest: NodeId, position: number) {
  return send({ type: 'Append', source, dest, epoch, ...pieceOf(log, position) });
}

function backupsOf({ self, setting }: Replica): readonly NodeId[] {
  return setting.replicas.filter((replica) => replica !== self);
}
