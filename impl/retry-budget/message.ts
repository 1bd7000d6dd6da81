/**
 * The messages and options of clients, fronts and servers. Each call has its own connection, so a
 * message may be lost, late or reordered, but is never duplicated.
 */

import type { BlockTaken } from '../lib/client/request-numbers.ts';
import { send } from '../lib/effects.ts';
import { timerParts } from '../lib/timer-name.ts';
import type { Effect, Envelope, NodeId } from '../protocol.ts';
import type { Failure, Policy } from './policy.ts';

export interface Call {
  /** The server that should execute the call. */
  readonly to: NodeId;
  /** The payload. Any text. */
  readonly body: string;
  /** Whether the call is idempotent, so that it may be executed again. */
  readonly again: boolean;
  /** The deadline, as the ticks that remain. */
  readonly left: number;
}

/**
 * The server's sequence number for an execution. If a hedge won, `replica` is the server that
 * issued it.
 */
export interface Receipt {
  readonly receipt: number;
  readonly replica?: NodeId;
}

/** After `unknown`, the call may have been executed, or may still be. */
export type Result = (Receipt & { readonly type: 'done' }) | Failure;

/** A sender never reuses a number, so each attempt has its own. */
export type Message =
  | (Envelope & Call & { readonly type: 'Request'; readonly number: number })
  | (Envelope & { readonly type: 'Response'; readonly number: number; readonly result: Result })
  /** The caller no longer waits for this attempt. */
  | (Envelope & { readonly type: 'Cancel'; readonly number: number });

export type MessageOf<Type extends Message['type']> = Extract<Message, { readonly type: Type }>;

/** The record of an executed call. */
export interface Done {
  readonly body: string;
}

/** The compacted form of this many `Done` records. */
export interface Receipts {
  readonly receipts: number;
}

/** A client's output: the receipt's number, or the whole receipt if it comes from a replica. */
export type Output = number | Receipt;

export type CallEffect = Effect<Message, BlockTaken | Done, Output>;

export interface Front {
  readonly node: NodeId;
  readonly policy: Policy;
}

/** Hedged requests (Dean and Barroso, The Tail at Scale, 2013). */
export interface Hedging {
  /**
   * An idempotent attempt without a response after this time is also sent to a replica. Choose
   * about the 95th percentile of latency.
   */
  readonly delayTicks: number;
  /**
   * Servers that can execute each other's idempotent calls. A hedge goes to the next server of the
   * group, cyclically.
   */
  readonly replicaGroups: readonly (readonly NodeId[])[];
}

export interface Setting {
  readonly clients: readonly NodeId[];
  /** Each front forwards calls to the next one, and the last one to the servers. */
  readonly fronts: readonly [Front, ...(readonly Front[])];
  readonly servers: readonly NodeId[];
  /** The service time of a call. */
  readonly workTicks: number;
  /** The capacity of a server's queue, including the call in progress. */
  readonly queueMax: number;
  /** The most open calls at a front. */
  readonly callsMax: number;
  /** The seed of the jitter. */
  readonly seed: number;
  /** Only the last front hedges. Default: no hedging. */
  readonly hedging?: Hedging;
  /** See request-numbers.ts. */
  readonly numbersAtOnce?: number;
}

/** Identifies a received request by its number and sender: `3 alice`. */
export function keyOf({ number, source }: Message): string {
  return `${number} ${source}`;
}

export function respond(source: NodeId, key: string, result: Result): CallEffect {
  const [number, dest] = timerParts(key);
  return send({ type: 'Response', source, dest, number: Number(number), result });
}
