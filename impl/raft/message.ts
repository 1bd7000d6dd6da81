/**
 * The messages of servers and clients, with the fields of specs/raft. Raft.tla lacks three kinds:
 * the chunks of a snapshot before the last, `Redirect`, and `SessionExpired`.
 */

import type { BlockTaken } from '../lib/client/request-numbers.ts';
import type { Bytes, Effect, Envelope, NodeId } from '../protocol.ts';
import type { Entry, Opaque, Request } from './command.ts';

interface InTerm extends Envelope {
  readonly term: number;
}

export type PreVoteRequest = InTerm & {
  readonly type: 'PreVoteRequest';
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
};
export type RequestVoteRequest = InTerm & {
  readonly type: 'RequestVoteRequest';
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
  /** The leader has asked for this election; absent in all others. */
  readonly transfer?: true;
};
export type PreVoteResponse = InTerm & {
  readonly type: 'PreVoteResponse';
  readonly voteGranted: boolean;
};
export type RequestVoteResponse = InTerm & {
  readonly type: 'RequestVoteResponse';
  readonly voteGranted: boolean;
};

/** Makes the target of a leadership transfer campaign at once. */
export type TimeoutNowRequest = InTerm & { readonly type: 'TimeoutNowRequest' };

export type AppendEntriesRequest = InTerm & {
  readonly type: 'AppendEntriesRequest';
  readonly prevLogIndex: number;
  readonly prevLogTerm: number;
  readonly entries: readonly Entry[];
  readonly leaderCommit: number;
  /**
   * How many reads the leader has accepted in this term; comes back in the response, and confirms
   * them.
   */
  readonly round: number;
};

/** In a rejection, the hint is the last index at which the logs may match. */
export type AppendEntriesResponse = InTerm & {
  readonly type: 'AppendEntriesResponse';
  readonly success: boolean;
  readonly prevLogIndex: number;
  readonly matchIndex: number;
  readonly hintIndex: number;
  readonly hintTerm: number;
  readonly round: number;
};

export type Pair = readonly [key: string, value: Opaque];

/** Either keys and values of a large store, or bytes: see chunks.ts. */
export interface Chunk {
  readonly bytes: Bytes;
  readonly pairs?: readonly Pair[];
}

/** A chunk with its offset, and the last index and term of its snapshot. */
interface Piece extends InTerm, Chunk {
  readonly lastIncludedIndex: number;
  readonly lastIncludedTerm: number;
  readonly offset: number;
}

export type SnapshotChunk = Piece & { readonly type: 'SnapshotChunk' };
/** The offset that the follower needs next, and the offset of the chunk that it answers. */
export type SnapshotChunkResponse = InTerm & {
  readonly type: 'SnapshotChunkResponse';
  readonly lastIncludedIndex: number;
  readonly answered: number;
  readonly offset: number;
};
/** The last chunk. */
export type InstallSnapshotRequest = Piece & { readonly type: 'InstallSnapshotRequest' };
export type InstallSnapshotResponse = InTerm & {
  readonly type: 'InstallSnapshotResponse';
  readonly matchIndex: number;
};

export type ClientRequestMessage = Envelope & {
  readonly type: 'ClientRequest';
  readonly request: Request;
  readonly opened: number;
};
export type ClientResponse = Envelope & {
  readonly type: 'ClientResponse';
  readonly request: Request;
  readonly answer: Opaque;
};
/** Names the leader, or null if none is known. */
export type Redirect = Envelope & {
  readonly type: 'Redirect';
  readonly number: number;
  readonly leader: NodeId | null;
};
/** The client's session has expired. A request with this `opened` may open a new one. */
export type SessionExpired = Envelope & {
  readonly type: 'SessionExpired';
  readonly number: number;
  readonly opened: number;
};

export type ServerMessage =
  | PreVoteRequest
  | PreVoteResponse
  | RequestVoteRequest
  | RequestVoteResponse
  | TimeoutNowRequest
  | AppendEntriesRequest
  | AppendEntriesResponse
  | SnapshotChunk
  | SnapshotChunkResponse
  | InstallSnapshotRequest
  | InstallSnapshotResponse;
export type ToClient = ClientResponse | Redirect | SessionExpired;
export type Message = ServerMessage | ClientRequestMessage | ToClient;

/** Only clients persist records; servers have files. */
export type RaftEffect = Effect<Message, BlockTaken, Opaque>;
