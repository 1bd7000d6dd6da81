/**
 * What clients, fronts and servers say to each other. Each call has a connection of its own: a message may be lost or late, and
 * overtake others, but none arrives twice.
 */

import type { BlockTaken } from '../lib/client/request-numbers.ts';
import type { Effect, Envelope, NodeId } from '../protocol.ts';
import type { Policy } from './policy.ts';

export interface Call {
  /** The server that is to do it. */
  readonly to: NodeId;
  /** Any text; nobody here reads it. */
  readonly body: string;
  /** It does no harm to do it twice. */
  readonly again: boolean;
  /** The ticks that are left for it: afterwards it is worth nothing. */
  readonly left: number;
}

/**
 * `done`: the receipt is the server's number for what it did. `refused`: it was not done, and never will be; it makes no sense
 * to ask again before so many ticks are over. `unknown`: it may have been done, or may still be.
 */
export type Result =
  | { readonly type: 'done'; readonly receipt: number }
  | { readonly type: 'refused'; readonly after: number }
  | { readonly type: 'unknown' };

/** No caller uses a number twice: each try has one of its own. */
export type Message =
  | (Envelope & Call & { readonly type: 'Request'; readonly number: number })
  | (Envelope & { readonly type: 'Response'; readonly number: number; readonly result: Result })
  /** The caller no longer waits. */
  | (Envelope & { readonly type: 'Cancel'; readonly number: number });

export type MessageOf<Type extends Message['type']> = Extract<Message, { readonly type: Type }>;

/** What a server did. */
export interface Done {
  readonly body: string;
}

/** Replaces the records of so many calls. */
export interface Receipts {
  readonly receipts: number;
}

export type CallEffect = Effect<Message, BlockTaken | Done, number>;

export interface Front {
  readonly node: NodeId;
  readonly policy: Policy;
}

export interface Setting {
  readonly clients: readonly NodeId[];
  /** Each passes calls on to the next one, and the last one to the servers. */
  readonly fronts: readonly [Front, ...(readonly Front[])];
  readonly servers: readonly NodeId[];
  /** How long a server works on a call. */
  readonly workTicks: number;
  /** How many calls a server has at the same time. */
  readonly queueMax: number;
  /** How many calls a front has at the same time. */
  readonly callsMax: number;
  /** Decides what is left to chance. */
  readonly seed: number;
  /** See request-numbers.ts. */
  readonly numbersAtOnce?: number;
}
