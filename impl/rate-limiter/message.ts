/**
 * The operations, messages, records and options of rate limiters. One report covers all keys of a
 * limiter.
 */

import type { BlockTaken } from '../lib/client/request-numbers.ts';
import type { Effect, Envelope, NodeId } from '../protocol.ts';
import type { Rate } from './bucket.ts';

/**
 * Asks whether a request of this cost may pass. `key` is any text, such as a customer, an address
 * or a route.
 */
export interface Take {
  readonly type: 'take';
  readonly key: string;
  readonly tokens: number;
}

/** `wait` is the Retry-After in ticks, if the key makes no other request. */
export type Answer = 'passed' | 'denied' | { readonly wait: number };

/** Amounts by key. These are pairs, because any text may be a key. */
export type Tokens = readonly (readonly [key: string, tokens: number])[];

/**
 * A `Report` says what a limiter has spent, and its `Refill` how much of that the store replaces.
 */
export interface Message extends Envelope {
  readonly type: 'Report' | 'Refill';
  readonly number: number;
  readonly tokens: Tokens;
}

/** The store's record of a report, with its time. */
export interface Counted {
  readonly now: number;
  /** The buckets that changed. */
  readonly buckets: readonly (readonly [key: string, fullAt: number])[];
  /** The replies, for repeated reports. */
  readonly refills: readonly Message[];
}

export type LimitEffect = Effect<Message, Counted | BlockTaken, Answer>;

export interface Setting {
  readonly store: NodeId;
  /** The limiters that share the limit. */
  readonly limiters: readonly NodeId[];
  /** Limiters with a limit of their own, and their algorithms. */
  readonly locals: readonly (readonly [limiter: NodeId, by: 'bucket' | 'window'])[];
  /** The limit of each key, for all sharing limiters together. */
  readonly rate: Rate;
  /** The tokens of each key that a limiter may spend without the store. */
  readonly share: number;
  /** The fallback quota: further tokens for each `reportTicks` without a reply. 0 fails closed. */
  readonly alone: number;
  readonly reportTicks: number;
  /** The size of a limiter's table. A key with its whole share needs no entry. */
  readonly keysMax: number;
  /** A bound on the number of reports, for exhaustive searches. */
  readonly reportsMax?: number;
  /** See impl/lib/client/request-numbers.ts. */
  readonly numbersAtOnce?: number;
}
