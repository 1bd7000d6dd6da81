/**
 * Snapshots (paper, section 7). Each server takes its own. A follower that needs entries which the
 * leader has discarded is sent the leader's snapshot, one chunk at a time. In Raft.tla the last
 * chunk stands for the whole snapshot; SnapshotTransfer.tla has the others.
 */
import { send } from '../../lib/effects.ts';
import type { Actions, NodeId } from '../../protocol.ts';
import { updateTerm } from '../election.ts';
import { latestConfiguration } from '../membership/configuration.ts';
import type {
  InstallSnapshotRequest,
  InstallSnapshotResponse,
  SnapshotChunk,
  SnapshotChunkResponse,
} from '../message.ts';
import { withMatch } from '../replication.ts';
import {
  entriesFrom,
  follow,
  type Held,
  lastIndex,
  matches,
  resetElectionTimer,
  type Server,
  type ServerStep,
  type Snapshot,
  voteIn,
  withMember,
} from '../server.ts';
import { chunkAt, heldLength, machineOfChunks, nothingHeld, withChunk } from './chunks.ts';

export interface ChunkSizes {
  /** How many bytes of a snapshot one message may carry; 0 for a heartbeat. */
  readonly chunkBytes: number;
  /** The weight of a piece of a large store, in a message or on disk. */
  readonly pieceBytes: number;
}

export interface SnapshotInputs {
  TakeSnapshot: { readonly snapshot: Snapshot };
  InstallSnapshot: { readonly peer: NodeId; readonly sizes: ChunkSizes };
  HandleInstallSnapshotRequest: {
    readonly message: InstallSnapshotRequest;
    /** The snapshot that the message completes. */
    readonly snapshot: Snapshot;
    /** The snapshot's machine, decoded. */
    readonly machine: Server['machine'];
  };
  HandleInstallSnapshotResponse: { readonly message: InstallSnapshotResponse };
}

/**
 * The snapshot is already durable. The entries that it covers leave the log.
 * @spec RaftSnapshots!TakeSnapshot
 */
export function takeSnapshot(
  server: Server,
  { snapshot }: SnapshotInputs['TakeSnapshot'],
): ServerStep | undefined {
  if (snapshot.index <= server.snapshot.index) return undefined;
  if (snapshot.index > server.applied) return undefined;
  const log = entriesFrom(server, snapshot.index + 1, lastIndex(server));
  return { state: { ...server, snapshot, log }, effects: [] };
}

/**
 * Sends the last chunk, if it is the next one. See `sendChunk` for the others.
 * @spec RaftSnapshots!InstallSnapshot
 */
export function installSnapshot(
  server: Server,
  { peer, sizes }: SnapshotInputs['InstallSnapshot'],
): ServerStep | undefined {
  const piece = nextPiece(server, peer, sizes);
  if (piece === undefined || !piece.isLast) return undefined;
  const request: InstallSnapshotRequest = { ...piece.content, type: 'InstallSnapshotRequest' };
  const nextIndex = { ...server.nextIndex, [peer]: server.snapshot.index + 1 };
  return { state: { ...server, nextIndex }, effects: [send(request)] };
}

/** One of the chunks before the last.
 * This is SendChunk of SnapshotTransfer.tla. */
export function sendChunk(
  server: Server,
  { peer, sizes }: SnapshotInputs['InstallSnapshot'],
): ServerStep | undefined {
  const piece = nextPiece(server, peer, sizes);
  if (piece === undefined || piece.isLast) return undefined;
  return { state: server, effects: [send({ ...piece.content, type: 'SnapshotChunk' })] };
}

function nextPiece(server: Server, peer: NodeId, sizes: ChunkSizes) {
  const { self, role, snapshot, currentTerm } = server;
  if (role !== 'Leader') return undefined;
  if ((server.nextIndex[peer] as number) > snapshot.index) return undefined;
  const offset = offsetOf(server, peer);
  const { chunk, isLast } = chunkAt(snapshot.machine, offset, sizes);
  const content = {
    source: self,
    dest: peer,
    term: currentTerm,
    offset,
    lastIncludedIndex: snapshot.index,
    lastIncludedTerm: snapshot.term,
    ...chunk,
  };
  return { content, isLast };
}

/** The offset of the next chunk. A newer snapshot restarts the transfer. */
function offsetOf({ snapshot, sending }: Server, peer: NodeId): number {
  const known = sending[peer];
  return known?.index === snapshot.index ? known.offset : 0;
}

/**
 * A lagging server receives only chunks from the leader, so it must answer them whatever their
 * term. It collects those of a later term, and enters that term with the last one. To an earlier
 * term it answers with its own. This is ReceiveChunk of SnapshotTransfer.tla.
 */
export function receiveChunk(server: Server, message: SnapshotChunk): ServerStep | undefined {
  if (message.term < server.currentTerm)
    return { state: server, effects: [askFor(server, message, 0)] };
  if (server.role === 'Leader') return undefined;
  const { lastIncludedIndex: index, offset } = message;
  const held = heldOf(server, index);
  const next = offset === heldLength(held) ? withChunk(held, message) : held;
  const state: Server = { ...server, receiving: { ...next, index } };
  return { state, effects: [askFor(state, message, heldLength(next)), resetElectionTimer(server)] };
}

function heldOf({ receiving }: Server, index: number): Held {
  return receiving?.index === index ? receiving : nothingHeld;
}

function askFor(server: Server, message: SnapshotChunk | InstallSnapshotRequest, offset: number) {
  const { source: dest, lastIncludedIndex, offset: answered } = message;
  const term = Math.max(server.currentTerm, message.term);
  const answer = { type: 'SnapshotChunkResponse', source: server.self, dest, term } as const;
  return send({ ...answer, lastIncludedIndex, answered, offset });
}

/** The last chunk has arrived early, so the follower asks for the missing ones. */
export function askForChunks(server: Server, message: InstallSnapshotRequest): ServerStep {
  const offset = heldLength(heldOf(server, message.lastIncludedIndex));
  return { state: server, effects: [askFor(server, message, offset)] };
}

/** The snapshot that the last chunk completes; undefined while others are missing. */
export function assembled(server: Server, message: InstallSnapshotRequest): Snapshot | undefined {
  const { lastIncludedIndex: index, lastIncludedTerm: term, offset } = message;
  const held = heldOf(server, index);
  if (heldLength(held) !== offset) return undefined;
  return { index, term, machine: machineOfChunks(withChunk(held, message)) };
}

/** Allows the next chunk to be sent. A duplicated response does not cause a duplicated chunk. */
export function receiveChunkResponse(
  server: Server,
  { term, source, lastIncludedIndex: index, answered, offset }: SnapshotChunkResponse,
): ServerStep | undefined {
  if (term !== server.currentTerm || server.role !== 'Leader') return undefined;
  if (index !== server.snapshot.index) return undefined;
  const recentActive = withMember(server, server.recentActive, source);
  const sent = offsetOf(server, source);
  if (offset === sent && answered !== sent)
    return { state: { ...server, recentActive }, effects: [] };
  const sending = { ...server.sending, [source]: { index, offset } };
  const progress = { ...server.progress, [source]: 'Probing' } as const;
  return { state: { ...server, sending, progress, recentActive }, effects: [] };
}

/** Whether the server needs the snapshot. It may have committed these entries already. */
export function isWanted(server: Server, message: InstallSnapshotRequest): boolean {
  return message.term >= server.currentTerm && message.lastIncludedIndex > server.commitIndex;
}

/**
 * Entries after the snapshot are retained if the log has the snapshot's last entry.
 * @spec RaftSnapshots!HandleInstallSnapshotRequest
 */
export function handleInstallSnapshotRequest(
  server: Server,
  { message, snapshot, machine }: SnapshotInputs['HandleInstallSnapshotRequest'],
): ServerStep | undefined {
  const { term, source } = message;
  const { self, currentTerm } = server;
  if (term === currentTerm && server.role === 'Leader') return undefined;
  const answer = { type: 'InstallSnapshotResponse', source: self, dest: source } as const;
  if (term < currentTerm) {
    return { state: server, effects: [send({ ...answer, term: currentTerm, matchIndex: 0 })] };
  }
  const following = follow(server, { term, votedFor: voteIn(server, term), leader: source });
  const state = isWanted(server, message) ? installed(following, snapshot, machine) : following;
  const response = send({ ...answer, term, matchIndex: message.lastIncludedIndex });
  return { state, effects: [response, resetElectionTimer(following)] };
}

function installed(server: Server, snapshot: Snapshot, machine: Server['machine']): Server {
  const { index } = snapshot;
  const log = logBehind(server, snapshot);
  return {
    ...server,
    snapshot,
    log,
    ...latestConfiguration({ bootstrap: server.bootstrap, log, snapshot }),
    commitIndex: index,
    applied: index,
    machine,
    receiving: null,
  };
}

export function logBehind(server: Server, { index, term }: Snapshot): Server['log'] {
  return matches(server, index, term) ? entriesFrom(server, index + 1, lastIndex(server)) : [];
}

/** @spec RaftSnapshots!HandleInstallSnapshotResponse */
export function handleInstallSnapshotResponse(
  server: Server,
  { message }: SnapshotInputs['HandleInstallSnapshotResponse'],
): ServerStep | undefined {
  const { term, source, matchIndex } = message;
  if (term > server.currentTerm) return updateTerm(server, term);
  if (term !== server.currentTerm) return undefined;
  if (server.role !== 'Leader') return undefined;
  const recentActive = withMember(server, server.recentActive, source);
  return {
    state: { ...server, ...withMatch(server, source, matchIndex), recentActive },
    effects: [],
  };
}

export const snapshotActions = {
  takeSnapshot,
  installSnapshot,
  handleInstallSnapshotRequest,
  handleInstallSnapshotResponse,
} satisfies Actions<SnapshotInputs, Server>;
