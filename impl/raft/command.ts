/** Requests, and the log entries that hold them. */
import type { NodeId } from '../protocol.ts';

/**
 * A state, operation or output of the state machine. Raft stores and sends it without interpreting
 * it.
 */
// biome-ignore lint/suspicious/noExplicitAny: a type parameter would have to be passed through every message and action.
export type Opaque = any;

/**
 * The values, operations and answers of the key-value store, which the specification has too. A
 * number is an integer from 0 on.
 */
export type Value = string | number | null;

/** An absent key reads as `null`, and an append to it acts as a put. */
export type Operation =
  | { readonly type: 'get'; readonly key: string }
  | { readonly type: 'put'; readonly key: string; readonly value: Value }
  | { readonly type: 'append'; readonly key: string; readonly value: string }
  | { readonly type: 'cas'; readonly key: string; readonly from: Value; readonly to: Value };

export type Answer = Value | boolean;

/** One operation of a client. Numbers go up from 1; a request that is sent again is the same. */
export interface Request {
  readonly client: NodeId;
  readonly number: number;
  readonly operation: Opaque;
}

/** A request as it is logged. `opened` decides whether it may open a session; see machine.ts. */
export interface SessionRequest extends Request {
  readonly opened: number;
  /** See `StateMachine.valueLimit`. */
  readonly valueBytesMax?: number;
}

/** `NoOp`: the entry with which a leader begins its term. */
export type Command = SessionRequest | 'NoOp';

/** The members of a cluster; see membership/configuration.ts. */
export interface Configuration {
  readonly voters: readonly NodeId[];
  /** Members that receive the log, but count in no quorum. */
  readonly learners: readonly NodeId[];
  /** In joint consensus, the old voters. Otherwise empty. */
  readonly outgoing: readonly NodeId[];
  /**
   * In joint consensus, the request that asked for it. The entry that ends joint consensus carries
   * it as its command.
   */
  readonly request: SessionRequest | null;
}

export interface Entry {
  readonly term: number;
  readonly command: Command;
  /** Takes effect on each server as soon as the entry is in its log. */
  readonly configuration?: Configuration;
}
