/** How the log gets from its leader to the followers, and when it is committed. */

import { withEntry, without } from '../lib/collections/sorted-map.ts';
import { send, setTimer } from '../lib/effects.ts';
import { quorumIndex } from '../lib/quorum.ts';
import type { NodeId } from '../protocol.ts';
import type { SessionRequest } from '../raft/command.ts';
import { isNew } from '../raft/machine.ts';
import { endOf, epochOf, type Log, lengthOf, pieceOf } from './log.ts';
import { type MessageOf, type ReadEffect, resendTicks } from './message.ts';
import { elsewhere } from './reading.ts';
import { leads, othersOf, type Replica, type ReplicaStep, take } from './replica.ts';

/** It is in the log once, however often it is asked for.
 *  @spec ReadConsistency!Write */
export function write(state: Replica, request: SessionRequest): ReplicaStep | undefined {
  const { log, epoch } = state;
  if (!leads(state)) return elsewhere(state, { source: request.client, number: request.number });
  if (!isNew(log.machine, request)) return { state, effects: answerWrite(state, request) };
  if (isUnderWay(log, request)) return undefined;
  const piece = { from: lengthOf(log), entries: [{ epoch, command: request }] };
  return told(take(state, { epoch, piece, commit: log.commit }));
}

function isUnderWay({ entries }: Log, { client, number }: SessionRequest): boolean {
  return entries.some(
    ({ command }) => command !== 'NoOp' && command.client === client && command.number === number,
  );
}

/** What became of a write, as far as the store knows. */
function answerWrite(
  { self: source, log: { machine } }: Replica,
  { client: dest, number }: SessionRequest,
): readonly ReadEffect[] {
  const session = machine.sessions.get(dest);
  if (session?.number === number)
    return [send({ type: 'Written', source, dest, number, at: session.used })];
  if (session !== undefined) return [];
  return [send({ type: 'Expired', source, dest, number, ended: machine.ended })];
}

/**
 * The follower's log becomes what the leader's was. Where the two may differ the leader has to begin earlier, and is told so:
 * they agree on what is committed.
 * @spec ReadConsistency!Hear
 */
export function hear(state: Replica, message: MessageOf<'Append'>): ReplicaStep | undefined {
  const { epoch, piece } = message;
  const { log } = state;
  if (epoch < state.epoch) return undefined;
  const isSame = epochOf(log) === epoch;
  const agreed = isSame ? lengthOf(log) : log.commit;
  if (piece.from > agreed && piece.snapshot === undefined) return undefined;
  // A message that comes late or twice changes nothing: it has no more entries, and calls no more of them committed.
  if (isSame && endOf(piece) <= lengthOf(log) && message.commit <= log.commit) return undefined;
  return take(state, { epoch, piece, commit: Math.max(log.commit, message.commit) });
}

/** A message that has brought nothing new is acknowledged too. */
export function acknowledge(
  { self: source, epoch, log }: Replica,
  { source: dest, epoch: asked }: MessageOf<'Append'>,
): readonly ReadEffect[] {
  if (asked < epoch) return [];
  const length = epochOf(log) === asked ? lengthOf(log) : log.commit;
  return [send({ type: 'Appended', source, dest, epoch: asked, length, commit: log.commit })];
}

/**
 * What a majority has is committed: no later leader can lack it. A follower that has this epoch's log has its first entry too,
 * so no entry of an earlier epoch is ever counted alone.
 * @spec ReadConsistency!Commit
 */
export function commit(state: Replica): ReplicaStep | undefined {
  const { epoch, log, peers, self, setting } = state;
  if (!leads(state)) return undefined;
  const lengths = setting.replicas.map((one) =>
    one === self ? lengthOf(log) : (peers.get(one)?.length ?? log.commit),
  );
  const length = quorumIndex(lengths);
  if (length <= log.commit) return undefined;
  const piece = { from: lengthOf(log), entries: [] };
  const { state: next, effects } = told(take(state, { epoch, piece, commit: length }));
  const answers = log.entries
    .slice(log.commit - log.start, length - log.start)
    .flatMap(({ command }) => (command === 'NoOp' ? [] : answerWrite(next, command)));
  return { state: next, effects: [...effects, ...answers] };
}

/** What a follower has said that it has. A follower that was not known may lack something. */
export function learn(state: Replica, message: MessageOf<'Appended'>): ReplicaStep | undefined {
  const { source, epoch, length, commit: known } = message;
  if (epoch !== state.epoch) return undefined;
  const peer = state.peers.get(source);
  const newer = {
    length: Math.max(length, peer?.length ?? length),
    commit: Math.max(known, peer?.commit ?? known),
  };
  const isAwaited = newer.length < (state.transfers.get(source) ?? 0);
  const transfers = isAwaited ? state.transfers : without(state.transfers, source);
  const next = { ...state, peers: withEntry(state.peers, source, newer), transfers };
  if (isLagging(next, source) && !isAwaited) return transfer(next, source);
  const isBehind = peer === undefined && lacksSomething(next, source);
  if (isBehind) return { state: next, effects: [append(next, source)] };
  const isDone = !othersOf(next).some((other) => lacksSomething(next, other));
  return { state: next, effects: isDone ? [{ kind: 'cancelTimer', timer: 'resend' }] : [] };
}

function lacksSomething({ peers, log }: Replica, follower: NodeId): boolean {
  const peer = peers.get(follower);
  return peer === undefined || peer.length < lengthOf(log) || peer.commit < log.commit;
}

/** How many entries the follower is taken to have. */
function lengthAt({ peers, log }: Replica, follower: NodeId): number {
  return peers.get(follower)?.length ?? log.commit;
}

function isLagging(state: Replica, follower: NodeId): boolean {
  return lengthOf(state.log) - lengthAt(state, follower) > state.setting.inFlightMax;
}

function appendFrom({ self: source, epoch, log }: Replica, dest: NodeId, from: number): ReadEffect {
  const piece = pieceOf(log, from);
  return send({ type: 'Append', source, dest, epoch, piece, commit: log.commit });
}

/** Flow control: a lagging follower is only probed, with an empty Append. Its answer starts a transfer. */
function append(state: Replica, dest: NodeId): ReadEffect {
  const from = isLagging(state, dest) ? lengthOf(state.log) : lengthAt(state, dest);
  return appendFrom(state, dest, from);
}

/** Sends a lagging follower all that it lacks. The next transfer waits for the acknowledgement, or for the timer. */
function transfer(state: Replica, dest: NodeId): ReplicaStep {
  return {
    state: { ...state, transfers: withEntry(state.transfers, dest, lengthOf(state.log)) },
    effects: [
      appendFrom(state, dest, lengthAt(state, dest)),
      setTimer(`transfer ${dest}`, resendTicks),
    ],
  };
}

/** The transfer may be lost. The follower's next answer starts another. */
export function abandonTransfer(state: Replica, follower: NodeId): ReplicaStep {
  return { state: { ...state, transfers: without(state.transfers, follower) }, effects: [] };
}

/** The leader tells those who lack something, and tells them again until they have it. */
export function tell(state: Replica): readonly ReadEffect[] {
  const lacking = othersOf(state).filter((other) => lacksSomething(state, other));
  if (!leads(state) || lacking.length === 0) return [];
  const again: ReadEffect = { kind: 'setTimer', timer: 'resend', ticks: resendTicks };
  return [...lacking.map((other) => append(state, other)), again];
}

export function told({ state, effects }: ReplicaStep): ReplicaStep {
  return { state, effects: [...effects, ...tell(state)] };
}
