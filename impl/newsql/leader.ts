/**
 * The volatile state of a shard's leader, and what its parts share. It is lost when the leadership
 * ends. No rule depends on being the only leader: a deposed one can commit nothing to the log, so
 * its locks protect nothing and harm nothing.
 */
import { type Clock, read } from '../clock-sync/clock.ts';
import type { Interval } from '../clock-sync/marzullo.ts';
import { type Send, send } from '../lib/effects.ts';
import type { NodeId, Time } from '../protocol.ts';
import type { HostStep } from '../raft/embedded-server.ts';
import type { Lock, Locks } from '../two-phase-locking/locks.ts';
import {
  type Body,
  clientOf,
  type Message,
  type MessageOf,
  type Tx,
  type Work,
} from './message.ts';
import type { Settings } from './options.ts';
import { addressed, type Leaders } from './routing.ts';
import type { Command, ShardState } from './shard-state.ts';

/** A read-write transaction at a participant. */
export interface Transaction {
  /**
   * `reading` and `writing`: it takes its read or write locks. `read`: it holds the former. From
   * `preparing` on, when the prepare record is proposed, only its coordinator can abort it.
   * `resolving`: its outcome is proposed.
   */
  readonly stage: 'reading' | 'read' | 'writing' | 'preparing' | 'prepared' | 'resolving';
  readonly work: Work;
  /** The locks that it has yet to request. */
  readonly wanted: readonly Lock[];
  readonly grant: string;
  /** On the monotonic clock. */
  readonly deadline: number;
}

/** A transaction at its coordinator. */
export interface Coordination {
  /** `waiting` is the commit wait. `deciding`: the decision is proposed. */
  readonly phase: 'voting' | 'waiting' | 'deciding';
  /** The prepare timestamp of each shard that has voted. */
  readonly votes: ReadonlyMap<number, number>;
  /** The commit timestamp, once it is chosen. */
  readonly timestamp: number;
  readonly deadline: number;
}

export interface Leader {
  readonly self: NodeId;
  /** Its epoch is the Raft term. */
  readonly clock: Clock;
  readonly leaders: Leaders;
  readonly locks: Locks;
  readonly transactions: ReadonlyMap<Tx, Transaction>;
  /** How many transactions it has admitted in this term. */
  readonly admitted: number;
  /** A client has abandoned its attempts below this number. */
  readonly current: ReadonlyMap<NodeId, number>;
  readonly coordinations: ReadonlyMap<Tx, Coordination>;
  /** The participants that have applied a commit. */
  readonly acks: ReadonlyMap<Tx, readonly number[]>;
  /** Each client's snapshot read that waits for the safe time. */
  readonly waitingReads: ReadonlyMap<NodeId, MessageOf<'SnapshotRead'>>;
  /** The highest timestamp that it has proposed to close. */
  readonly closing: number;
  /** Whether the timer `resend` is set. */
  readonly isResending: boolean;
}

/** What a step of a shard's server sees. */
export interface Context {
  readonly settings: Settings;
  readonly shard: number;
  readonly state: ShardState;
  readonly now: Time;
}

export type LeaderStep = HostStep<Leader, Command>;

/** Takes the actions in order, and skips those that are not enabled. */
export function inTurn(
  leader: Leader,
  actions: readonly ((leader: Leader) => LeaderStep | undefined)[],
): LeaderStep {
  let state = leader;
  const effects: LeaderStep['effects'][number][] = [];
  for (const action of actions) {
    const step = action(state);
    state = step?.state ?? state;
    for (const effect of step?.effects ?? []) effects.push(effect);
  }
  return { state, effects };
}

/** TrueTime's `now()`. Undefined until the leader's clock is synchronized. */
export function trueTime({ settings, now }: Context, { clock }: Leader): Interval | undefined {
  return read(settings.clock, clock, now.monotonic);
}

export function toClient(self: NodeId, body: Body): Send<Message> {
  return send({ ...body, source: self, dest: clientOf(body.tx) });
}

export function toShard(
  { settings }: Context,
  leader: Leader,
  message: { readonly shard: number; readonly body: Body },
): readonly Send<Message>[] {
  return addressed(settings.shards, leader, message).map((one) => send(one));
}
