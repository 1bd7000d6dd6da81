/** What a log consists of, what replicas, coordinator and clients say to each other, and what they write down. */
import type { Request as AnyRequest, Session, Version } from '../chain-replication/store.ts';
import type { BlockTaken } from '../lib/client/request-numbers.ts';
import type { Answer, Operation } from '../lib/key-value.ts';
import type { Effect, Envelope, NodeId, Step } from '../protocol.ts';

/** Reads go through the log as well: an old primary cannot answer them. */
export type Request = AnyRequest & { readonly operation: Operation };

/** Its position and its epoch name an entry: an epoch has one primary, which writes a position once. */
export interface Entry {
  readonly epoch: number;
  /** `null`: the primary of this epoch begins. */
  readonly request: Request | null;
}

/** A store as plain data. */
export interface SentStore {
  readonly versions: readonly (readonly [key: string, version: Version])[];
  readonly sessions: readonly (readonly [client: NodeId, session: Session])[];
}

/** The end of a log: behind the first `position` entries, the last one of epoch `after`, come these. */
export interface Piece {
  readonly position: number;
  readonly after: number;
  /** What the entries before these have made, for a backup that is too far behind; `null`: it has them. */
  readonly store: SentStore | null;
  readonly entries: readonly Entry[];
}

/** What a client gets. */
export interface Answered {
  readonly value: Answer;
  /** If the primary failed now, this and so many entries before it could be lost; 0: none, whatever fails. */
  readonly lag: number;
}

type Of<Type extends string, Content> = Envelope & { readonly type: Type } & Readonly<Content>;

export type Message =
  | Of<'Request', { request: Request }>
  | Of<'Reply', { number: number; epoch: number; position: number; answer: Answered }>
  /** From the primary. Without entries it is a sign of life. */
  | Of<'Append', { epoch: number } & Piece>
  /** From a backup: the first `length` entries are on its disk. */
  | Of<'Have', { epoch: number; length: number }>
  /** From a backup whose log is another one there. It cannot cut off what is in its snapshot, the first `start` entries. */
  | Of<'Parted', { epoch: number; start: number; ends: Ends }>
  /** From the coordinator: a new epoch begins, and older primaries are none. */
  | Of<'Fence', { epoch: number }>
  | Of<'Fenced', { epoch: number } & LogEnd>
  | Of<'Promote', { epoch: number }>
  /** From the primary to the coordinator. */
  | Of<'Alive', { epoch: number }>
  /** From a primary with waiting requests to the coordinator: too few backups answer. */
  | Of<'Stalled', { epoch: number }>
  /** The coordinator finds out whether a failover could succeed without the primary. */
  | Of<'Ping', { epoch: number }>
  | Of<'Pong', { epoch: number }>
  /** From a replica with a new disk to the coordinator, from there to the primary, and back with the whole log. */
  | Of<'Recover', { recoveryId: string }>
  | Of<'SendState', { epoch: number; replica: NodeId; recoveryId: string }>
  | Of<'State', { epoch: number; recoveryId: string } & Piece>;

export type MessageOf<Type extends Message['type']> = Extract<Message, { readonly type: Type }>;

/** Of each epoch: where its entries end. */
export type Ends = readonly (readonly [epoch: number, end: number])[];

/** By these two logs are compared: the later epoch wins, and in the same epoch the longer log. */
export interface LogEnd {
  readonly last: number;
  readonly length: number;
}

/** What a replica writes down. */
export type ReplicaRecord =
  | { readonly type: 'heard'; readonly epoch: number }
  /** As the primary. */
  | { readonly type: 'wrote'; readonly entry: Entry }
  /** As a backup. */
  | ({ readonly type: 'took' } & Piece)
  /** The first record on a disk that replaces a lost one. */
  | ({ readonly type: 'recovered'; readonly epoch: number } & Piece);

/** What the coordinator writes down. */
export type CoordinatorRecord =
  | { readonly type: 'suspected'; readonly epoch: number }
  | { readonly type: 'promoted'; readonly epoch: number; readonly primary: NodeId };

export type PrimaryBackupEffect = Effect<
  Message,
  ReplicaRecord | CoordinatorRecord | BlockTaken,
  Answered
>;
export type StepOf<State> = Step<State, PrimaryBackupEffect>;
