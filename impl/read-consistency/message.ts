/** What clients and replicas say to each other, and what replicas write down. */

import type { BlockTaken } from '../lib/client/request-numbers.ts';
import type { Bytes, Effect, Envelope, NodeId } from '../protocol.ts';
import type { SessionRequest, Value } from '../raft/command.ts';

/**
 * How old an answer may be:
 * `strong`: it shows all that any client can have seen before the read began. A majority confirms for each read that its leader
 * still leads;
 * `lease`: the same, as long as clocks are steady. The majority has promised beforehand to follow nobody else for a while;
 * `bounded`: it shows all writes that ended longer ago than `boundTicks`, as long as clocks are steady;
 * `session`: it shows all that this client has seen, and may lack what others have seen;
 * `any`: of any age. It is still a state that the store was in.
 */
export type Level = 'strong' | 'lease' | 'bounded' | 'session' | 'any';

/** `at`: the replica that is asked first; by default the leader, or for `bounded` and below the client's own replica. */
export type Operation =
  | { readonly type: 'put'; readonly key: string; readonly value: Value; readonly at?: NodeId }
  | {
      readonly type: 'read';
      /** All are read in one state of the store. */
      readonly keys: readonly string[];
      readonly level: Level;
      readonly at?: NodeId;
    };

export interface Entry {
  /** The epoch in which it was written. */
  readonly epoch: number;
  /** `NoOp`: the entry with which a leader begins. */
  readonly command: SessionRequest | 'NoOp';
}

/** The end of a log: what comes after the first `from` entries. */
export interface Piece {
  readonly from: number;
  /** For a follower that lacks dropped entries: the store after the first `from` entries, and the epoch of the last of them. */
  readonly snapshot?: { readonly epoch: number; readonly machine: Bytes };
  readonly entries: readonly Entry[];
}

/** A replica has these entries of the log of this epoch's leader on its disk, and knows `commit` entries to be committed. */
export interface Taken {
  readonly type: 'taken';
  readonly epoch: number;
  readonly piece: Piece;
  readonly commit: number;
}

export type LogRecord = Taken | { readonly type: 'joined'; readonly epoch: number } | BlockTaken;

export interface ReadRequest {
  /** A client, or a follower that asks how much is committed. */
  readonly source: NodeId;
  readonly number: number;
  readonly level: Level;
  readonly keys: readonly string[];
  /** How much of the log the client has seen. */
  readonly token: number;
}

type Content =
  | { readonly type: 'Put'; readonly request: SessionRequest }
  | ({ readonly type: 'Read' } & Omit<ReadRequest, 'source'>)
  /** `at`: the place of the write in the log, or how much of the log the values show. */
  | { readonly type: 'Written'; readonly number: number; readonly at: number }
  | {
      readonly type: 'Value';
      readonly number: number;
      readonly at: number;
      readonly values: readonly Value[];
    }
  /** The leader, as far as this replica knows. */
  | { readonly type: 'Elsewhere'; readonly number: number; readonly leader: NodeId }
  /**
   * The client was away for long, and the store has forgotten it: nobody can say whether its write took place. The client begins
   * another session behind the entry `ended`, since all forgotten writes are before it.
   */
  | { readonly type: 'Expired'; readonly number: number; readonly ended: number }
  | { readonly type: 'Campaign'; readonly epoch: number; readonly commit: number }
  /** `last`: the epoch of the log that it had until now. */
  | {
      readonly type: 'Granted';
      readonly epoch: number;
      readonly last: number;
      readonly piece: Piece;
      readonly commit: number;
    }
  | {
      readonly type: 'Append';
      readonly epoch: number;
      readonly piece: Piece;
      readonly commit: number;
    }
  /** It has `length` entries as the leader has them, and knows `commit` of them to be committed. */
  | {
      readonly type: 'Appended';
      readonly epoch: number;
      readonly length: number;
      readonly commit: number;
    }
  /** Does the receiver know of a later epoch? Asked for one read, by its reader and number. */
  | ({ readonly type: 'Confirm' } & Confirmation)
  | ({ readonly type: 'Confirmed' } & Confirmation)
  | { readonly type: 'AskLease'; readonly epoch: number; readonly number: number }
  | { readonly type: 'Promised'; readonly epoch: number; readonly number: number };

interface Confirmation {
  readonly epoch: number;
  readonly reader: NodeId;
  readonly number: number;
}

export type Message = Envelope & Content;
export type MessageOf<Type extends Message['type']> = Extract<Message, { type: Type }>;

/** `at`: as in the message. What was read is in the order of the keys. */
export type Output = { readonly at: number; readonly values?: readonly Value[] };
export type ReadEffect = Effect<Message, LogRecord, Output>;

export interface Setting {
  readonly replicas: readonly NodeId[];
  /** How long a leader answers alone. A promise lasts a third longer: so much may the leader's clock lose. */
  readonly leaseTicks: number;
  /** How long a follower answers alone. */
  readonly boundTicks: number;
  /** So many committed entries are kept for followers that lack them. A follower that lacks more gets the whole store. */
  readonly keptMax: number;
  /** A follower that lacks more entries than this is lagging: it gets one transfer at a time, and only while it answers. */
  readonly inFlightMax: number;
  readonly sessionsMax: number;
  /** So many reads wait at one replica. */
  readonly readsMax: number;
  readonly epochMax: number;
}

/** After which a message is sent again. */
export const resendTicks = 10;

export function promiseTicks({ leaseTicks }: Setting): number {
  return (leaseTicks * 4) / 3;
}

/** Without leases, reads that ask for one are strong. */
export function hasLeases({ leaseTicks }: Setting): boolean {
  return leaseTicks > 0;
}

/** Epochs belong to the replicas in turn. */
export function ownerOf({ replicas }: Setting, epoch: number): NodeId {
  return replicas[(epoch - 1) % replicas.length] as NodeId;
}
