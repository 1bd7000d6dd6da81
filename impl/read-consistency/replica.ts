/**
 * What a replica knows. On its disk are its epoch and its log, one record for each step that changed them, and it leads on
 * after a crash if it led before. All else is forgotten: clients that wait for a read ask again.
 */
import { majority } from '../lib/quorum.ts';
import type { NodeId, Step } from '../protocol.ts';
import { epochAt, epochOf, extended, firstLog, type Log } from './log.ts';
import {
  hasLeases,
  type LogRecord,
  type Message,
  type MessageOf,
  ownerOf,
  type ReadEffect,
  type ReadRequest,
  type Setting,
  type Taken,
} from './message.ts';

/** The answers to one question, by replica. */
type Answers<Type extends 'Granted' | 'Confirmed' | 'Promised'> = ReadonlyMap<
  NodeId,
  MessageOf<Type>
>;

/** A read that waits, and the replicas that have confirmed since then that this one still leads. */
export interface Waiting extends ReadRequest {
  readonly sure: Answers<'Confirmed'>;
}

/** What a follower is known to have. */
export interface Peer {
  readonly length: number;
  readonly commit: number;
}

export interface Replica {
  readonly setting: Setting;
  readonly self: NodeId;
  /** The last one that it has granted or joined. */
  readonly epoch: number;
  readonly log: Log;
  /** Of its last question about a lease or a bound; never used twice. */
  readonly number: number;
  readonly peers: ReadonlyMap<NodeId, Peer>;
  /** For each lagging follower with an unacknowledged transfer, the length of its log once that has arrived. */
  readonly transfers: ReadonlyMap<NodeId, number>;
  /** Of its own epoch, until it leads. */
  readonly grants: Answers<'Granted'>;
  readonly reads: readonly Waiting[];
  /** Asked for, and valid when a majority has promised to grant no epoch. Undefined when its time is over. */
  readonly lease: { readonly number: number; readonly promised: Answers<'Promised'> } | undefined;
  /** The question how much is committed, with the answer when it is there. Undefined when its time is over. */
  readonly bound: { readonly number: number; readonly commit?: number } | undefined;
  /** It has promised a leader to grant no epoch for a while. */
  readonly hasPromised: boolean;
}

export type ReplicaStep = Step<Replica, ReadEffect>;

export function othersOf({ setting, self }: Replica): readonly NodeId[] {
  return setting.replicas.filter((replica) => replica !== self);
}

/** With itself. */
export function isMajority({ setting }: Replica, others: ReadonlyMap<NodeId, Message>): boolean {
  return others.size + 1 >= majority(setting.replicas.length);
}

export function isOwner({ setting, self, epoch }: Replica): boolean {
  return ownerOf(setting, epoch) === self;
}

export function leads(replica: Replica): boolean {
  return isOwner(replica) && epochOf(replica.log) === replica.epoch;
}

/** Before an entry of its own is committed, a leader does not know how much is. */
export function knowsCommitted({ log, epoch }: Replica): boolean {
  return epochAt(log, log.commit) === epoch;
}

/** Reads that wait for the earlier leader are dropped. Their clients ask again. */
export function joined(replica: Replica, epoch: number): Replica {
  if (epoch === replica.epoch) return replica;
  const nothing = new Map<NodeId, never>();
  return { ...replica, epoch, peers: nothing, transfers: nothing, grants: nothing, reads: [] };
}

/** The log as this record leaves it, on disk and in memory. */
export function take(replica: Replica, taken: Omit<Taken, 'type'>): ReplicaStep {
  const record: Taken = { type: 'taken', ...taken };
  return { state: withRecord(replica, record), effects: [{ kind: 'persist', record }] };
}

export function withRecord(replica: Replica, record: LogRecord): Replica {
  if (typeof record === 'string') return replica;
  const next = joined(replica, record.epoch);
  if (record.type === 'joined') return next;
  return { ...next, log: extended(next.log, record.piece, record.commit, next.setting) };
}

/** All replicas have the first entry, and know that of each other. */
export function firstReplica(setting: Setting, self: NodeId, number: number): Replica {
  const peers = new Map(setting.replicas.map((name) => [name, { length: 1, commit: 1 }]));
  return {
    setting,
    self,
    epoch: 1,
    log: firstLog,
    number,
    peers,
    transfers: new Map(),
    grants: new Map(),
    reads: [],
    lease: undefined,
    bound: undefined,
    // It may have promised a lease before it crashed.
    hasPromised: hasLeases(setting),
  };
}
