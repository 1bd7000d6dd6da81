/** The configuration of a traced system, its clients' operations, and its messages. */
import type { Place } from '../consistent-hashing/ring.ts';
import type { Fields } from '../lib/http-fields/fields.ts';
import type { Envelope, NodeId, Outcome } from '../protocol.ts';

export const gatewayNode = 'gateway';
export const brokerNode = 'broker';
export const storeNode = 'store';

export interface Limits {
  /** Head sampling: the share of new traces that are recorded. */
  readonly headPercent: number;
  /** Tail sampling: the share of the traces without an error or a slow span that are kept. */
  readonly tailPercent: number;
  /** A span that lasts this long is slow. */
  readonly slowTicks: number;
  /** How long a collector buffers a trace, from its first span. */
  readonly waitTicks: number;
  /** How long a span waits for its calls. A client waits twice as long. */
  readonly callTicks: number;
  /** How long a batch waits for its acknowledgement. */
  readonly resendTicks: number;
  /** The most spans that are open in one service. */
  readonly activeMax: number;
  /** The most items that a node queues for one destination, and sends in one batch. */
  readonly outboxMax: number;
  readonly batchMax: number;
  /** How often a batch of spans is sent before it is dropped. */
  readonly attemptsMax: number;
  /** The most spans that a collector buffers, and the most decisions that it remembers. */
  readonly bufferMax: number;
  readonly cacheMax: number;
  /** The most traces in the store, and the most spans in each. */
  readonly tracesMax: number;
  readonly spansMax: number;
}

export interface Config extends Limits {
  readonly collectors: readonly NodeId[];
  readonly ring: readonly Place[];
}

/**
 * What a service does for a request. This stands for the application, which the tracing only
 * observes.
 */
export interface Work {
  readonly service: NodeId;
  readonly name: string;
  /** The caller waits for an `rpc`, but not for a message in the `queue`. */
  readonly via: 'rpc' | 'queue';
  readonly fails: boolean;
  /** A line that the service logs. It is stored with the span. */
  readonly log: string;
  readonly children: readonly Work[];
}

export interface Span {
  readonly traceId: string;
  readonly id: string;
  /** The parent of a root is outside this system, or null. */
  readonly parentId: string | null;
  readonly via: 'root' | Work['via'];
  readonly service: NodeId;
  readonly name: string;
  readonly log: string;
  /** The number of its children, by which the store sees that one is missing. */
  readonly children: number;
  /** The start is on the service's wall clock, and the duration on its monotonic clock. */
  readonly start: number;
  readonly ticks: number;
  readonly isError: boolean;
}

/** The spans in depth-first order, with their starts corrected for clock skew. */
export interface Trace {
  readonly isComplete: boolean;
  readonly spans: readonly (Span & { readonly depth: number })[];
}

export type Operation =
  | { readonly type: 'request'; readonly headers: Fields; readonly work: Work }
  | { readonly type: 'trace'; readonly traceId: string };

export interface Served {
  readonly traceId: string;
  readonly isSampled: boolean;
}

/** `trace` returns null if the store has no span of the trace. */
export type Output = Served | Trace | null;

/** The operator's input to the gateway: the collectors that get new traces. */
export interface Members {
  readonly type: 'members';
  readonly members: readonly NodeId[];
}

export interface Request extends Envelope {
  readonly type: 'Request';
  readonly number: number;
  readonly operation: Operation;
}

export interface Reply extends Envelope {
  readonly type: 'Reply';
  readonly number: number;
  readonly outcome: Outcome<Output>;
}

/**
 * Work for another service. The trace context travels only in the headers. `id` becomes the ID of
 * the span.
 */
export interface Job {
  readonly id: string;
  readonly headers: Fields;
  readonly work: Work;
}

/** `Call` goes to a service, and `Publish` to the broker. */
export interface Call<Type extends string = 'Call'> extends Envelope {
  readonly type: Type;
  readonly job: Job;
}

export interface Return extends Envelope {
  readonly type: 'Return';
  readonly caller: string;
  readonly id: string;
}

/** A batch from an outbox: one job from the broker, or spans for a collector or the store. */
export interface Batch<Type extends string, Item> extends Envelope {
  readonly type: Type;
  readonly items: readonly Item[];
}

export interface Ack extends Envelope {
  readonly type: 'Ack';
  readonly ids: readonly string[];
}

export type Message =
  | Request
  | Reply
  | Call
  | Call<'Publish'>
  | Return
  | Batch<'Deliver', Job>
  | Batch<'Export', Span>
  | Ack;

export function replyTo(
  client: NodeId,
  source: NodeId,
  number: number,
  outcome: Outcome<Output>,
): Reply {
  return { type: 'Reply', source, dest: client, number, outcome };
}
