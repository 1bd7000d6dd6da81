/**
 * The messages and options of the circuit breaker. A call is identified by its caller and a request
 * number that the caller never reuses, so a late or duplicated reply matches no other call.
 */

import type { BlockTaken } from '../lib/client/request-numbers.ts';
import type { Effect, Envelope, NodeId } from '../protocol.ts';
import type { Limits } from './circuits.ts';

export interface Operation {
  /** The unit of failure, such as a partition, a host or a tenant. Any text. */
  readonly shard: string;
  /** The payload. The breaker does not read it. */
  readonly body: string;
}

export interface Caller {
  readonly client: NodeId;
  readonly number: number;
}

/** A shard's reply. After `failed`, the call may still have had an effect. */
export type Reply = { readonly type: 'ok'; readonly body: string } | { readonly type: 'failed' };

/** `slow`: the call timed out. `rejected`: the call was never sent to the service. */
export type Ending = Reply | { readonly type: 'slow' | 'rejected' };

export type Message =
  /** From a caller to the breaker, on a connection, so it arrives at most once. */
  | (Envelope & Operation & { readonly type: 'Ask'; readonly number: number })
  | (Envelope & { readonly type: 'Answer'; readonly number: number; readonly ending: Ending })
  /** Between the breaker and the service. */
  | (Envelope & Operation & Caller & { readonly type: 'Request' })
  | (Envelope & Caller & { readonly type: 'Result'; readonly reply: Reply });

export type MessageOf<Type extends Message['type']> = Extract<Message, { readonly type: Type }>;
export type BreakerEffect = Effect<Message, BlockTaken, string>;

/** Callers and shards are not configured. The breaker learns them from the calls. */
export interface Setting {
  readonly breaker: NodeId;
  readonly service: NodeId;
  readonly limits: Limits;
  /** The breaker's timeout for a call. */
  readonly slowTicks: number;
  /** How long a circuit stays open. */
  readonly coolDownTicks: number;
  /**
   * The callers' timeout, in case the breaker crashes. It should exceed `slowTicks`. Default: none.
   */
  readonly patienceTicks?: number;
}
