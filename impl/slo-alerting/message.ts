/**
 * The options, operations and messages. Any message may be lost or duplicated, so deltas, incidents
 * and queries are numbered.
 */
import type { Effect, Envelope, NodeId } from '../protocol.ts';
import type { Objective } from './burn-rate.ts';
import type { Tally } from './counts.ts';

export interface Setting {
  readonly collector: NodeId;
  readonly hosts: readonly NodeId[];
  /** The on-call engineers, who receive pages and make queries. */
  readonly engineers: readonly NodeId[];
  /** The services and their SLOs. A service without one is counted, but has no alert. */
  readonly services: ReadonlyMap<string, Objective | undefined>;
  /** The relative error of quantiles. */
  readonly error: number;
  /** The period of a host's reports. */
  readonly pushTicks: number;
  /** The evaluation interval. */
  readonly beatTicks: number;
}

/**
 * Identifies a host's delta. Every restart begins a new epoch, in which sequence numbers start
 * at 1.
 */
export interface DeltaId {
  readonly epoch: number;
  readonly number: number;
}

/** Records requests that had the same latency and result. */
export interface Count {
  readonly type: 'count';
  readonly service: string;
  readonly requests: number;
  /** The latency, as an integer in any unit. */
  readonly time: number;
  readonly bad: boolean;
}

/**
 * Completes when the collector has acknowledged everything that the host counted since it started,
 * and returns the number of those requests. Counts from before a crash may be lost.
 */
export interface Flush {
  readonly type: 'flush';
}

/** Queries the totals and one latency quantile. A `share` of 0.99 asks for the 99th percentile. */
export interface Ask {
  readonly type: 'ask';
  readonly service: string;
  readonly share: number;
}

/** Acknowledges the service's page, which stops it for all engineers. */
export interface Take {
  readonly type: 'take';
  readonly service: string;
}

/** Totals since the collector's first start. */
export interface Answer {
  readonly requests: number;
  readonly bad: number;
  readonly time: number | null;
}

type Of<Type extends string, Content> = Envelope & { readonly type: Type } & Readonly<Content>;

/** As a list, since messages have no maps. */
export type Listed = readonly (readonly [service: string, tally: Tally])[];

export type Message =
  | Of<'Push', DeltaId & { counts: Listed }>
  /** The acknowledgement: the delta is durable. */
  | Of<'Added', DeltaId>
  /** The heartbeat of an idle host. It distinguishes no traffic from no data. */
  | Of<'Alive', unknown>
  | Of<'Ask', { number: number; service: string; share: number }>
  | Of<'Answer', { number: number; answer: Answer }>
  | Of<'Page', { service: string; incident: number }>
  | Of<'Taken', { service: string; incident: number }>;

export type MessageOf<Type extends Message['type']> = Extract<Message, { readonly type: Type }>;

export type MetricsEffect<Record = never, Output = never> = Effect<Message, Record, Output>;
