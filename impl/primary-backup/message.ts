/** Log entries, the membership, messages and durable records. */
import type { Request as AnyRequest, Session, Version } from '../chain-replication/store.ts';
import type { BlockTaken } from '../lib/client/request-numbers.ts';
import type { Answer, Operation } from '../lib/key-value.ts';
import type { Effect, Envelope, NodeId, Step } from '../protocol.ts';

/** Reads are log entries too, so a deposed primary cannot answer them. */
export type Request = AnyRequest & { readonly operation: Operation };

/**
 * An entry is identified by its position and epoch, because an epoch has one primary, which only
 * appends.
 */
export interface Entry {
  readonly epoch: number;
  /** `null` for the no-op with which a primary begins its epoch. */
  readonly request: Request | null;
}

/** A store as plain data. */
export interface SentStore {
  readonly versions: readonly (readonly [key: string, version: Version])[];
  readonly sessions: readonly (readonly [client: NodeId, session: Session])[];
}

/** A suffix of a log. It follows the entry at `position`, whose epoch is `after`. */
export interface Suffix {
  readonly position: number;
  readonly after: number;
  /** The snapshot at `position`, for a backup that is too far behind. Otherwise `null`. */
  readonly store: SentStore | null;
  readonly entries: readonly Entry[];
}

/** The result of an operation. */
export interface Answered {
  readonly value: Answer;
  /**
   * The replication lag: a failover now could lose this many entries, of which this one is the
   * last. 0 means that it is safe.
   */
  readonly lag: number;
}

/** The replicas of the store. The coordinator owns it, and every change increments the version. */
export interface Membership {
  readonly version: number;
  /** The servers that the operator wants as replicas. */
  readonly assigned: readonly NodeId[];
  /** The in-sync set: the replicas that count in quorums, and that may be promoted. */
  readonly inSync: readonly NodeId[];
}

/** The operator's input to the coordinator, which adds, removes or replaces replicas. */
export interface Assign {
  readonly type: 'assign';
  readonly replicas: readonly NodeId[];
}

type Of<Type extends string, Content> = Envelope & { readonly type: Type } & Readonly<Content>;

export type Message =
  | Of<'Request', { request: Request }>
  | Of<'Reply', { number: number; epoch: number; position: number; answer: Answered }>
  /** The primary ships its log. It repeats the last entry as a heartbeat. */
  | Of<'Append', { epoch: number } & Suffix>
  /** A backup confirms that the first `length` entries are durable. */
  | Of<'Have', { epoch: number; length: number }>
  /**
   * A backup rejects the `Append` at `position`: its log has a gap or has diverged. It cannot
   * truncate its snapshot, which covers the first `start` entries.
   */
  | Of<'Parted', { epoch: number; position: number; start: number; ends: Ends }>
  /** The coordinator starts an epoch, which deposes all earlier primaries. */
  | Of<'Fence', { epoch: number }>
  | Of<'Fenced', { epoch: number } & LogEnd>
  | Of<'Promote', { epoch: number; membership?: Membership }>
  /** The primary asks the coordinator to change the in-sync set of this version. */
  | Of<'Propose', { epoch: number; version: number; inSync: readonly NodeId[] }>
  | Of<'Membership', { epoch: number; membership: Membership }>
  /**
   * The primary's heartbeat to the coordinator, with the version of its membership unless that
   * is 0.
   */
  | Of<'Alive', { epoch: number; version?: number }>
  /** From a primary with waiting requests to the coordinator: too few backups answer. */
  | Of<'Stalled', { epoch: number }>
  /** The coordinator finds out whether a failover could succeed without the primary. */
  | Of<'Ping', { epoch: number }>
  | Of<'Pong', { epoch: number }>
  /**
   * A replica without `startId` asks the coordinator for the ID of its empty disk. No ID is sent
   * twice.
   */
  | Of<'RequestId', Record<never, never>>
  | Of<'DiskId', { recoveryId: string }>
  /**
   * A replica with an empty disk asks whether that is its first one. The coordinator admits it, or
   * treats this as `Recover`.
   */
  | Of<'Register', { recoveryId: string }>
  | Of<'Admit', { recoveryId: string }>
  /**
   * From a replica with a new disk to the coordinator, from there to the primary, and back with the
   * whole log.
   */
  | Of<'Recover', { recoveryId: string }>
  | Of<'SendState', { epoch: number; replica: NodeId; recoveryId: string }>
  | Of<'State', { epoch: number; recoveryId: string } & Suffix>;

export type MessageOf<Type extends Message['type']> = Extract<Message, { readonly type: Type }>;

/** The position of each epoch's last entry. */
export type Ends = readonly (readonly [epoch: number, end: number])[];

/** Logs are ordered by their last epoch, and then by their length. */
export interface LogEnd {
  readonly last: number;
  readonly length: number;
}

/** A replica's durable records. */
export type ReplicaRecord =
  | { readonly type: 'heard'; readonly epoch: number }
  /** As the primary. */
  | { readonly type: 'wrote'; readonly entry: Entry }
  | { readonly type: 'proposed'; readonly inSync: readonly NodeId[] }
  | { readonly type: 'adopted'; readonly membership: Membership }
  /** As a backup. */
  | ({ readonly type: 'took' } & Suffix)
  /** The ID of a disk that was empty. Until a further record follows, the replica takes no part. */
  | { readonly type: 'registering'; readonly recoveryId: string }
  | { readonly type: 'admitted' }
  /** The first state on a disk that replaces a lost one. */
  | ({ readonly type: 'recovered'; readonly epoch: number } & Suffix);

/** The coordinator's durable records. */
export type CoordinatorRecord =
  | { readonly type: 'issued'; readonly count: number }
  | { readonly type: 'registered'; readonly replica: NodeId; readonly recoveryId: string }
  | { readonly type: 'membership'; readonly epoch: number; readonly membership: Membership }
  | { readonly type: 'suspected'; readonly epoch: number }
  | { readonly type: 'promoted'; readonly epoch: number; readonly primary: NodeId };

export type PrimaryBackupEffect = Effect<
  Message,
  ReplicaRecord | CoordinatorRecord | BlockTaken,
  Answered
>;
export type StepOf<State> = Step<State, PrimaryBackupEffect>;
