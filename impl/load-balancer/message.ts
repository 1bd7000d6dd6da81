/**
 * The messages, records and options of the load balancer. Requests and responses travel on
 * connections: in order, at most once, and lost if an end crashes. Each health check has its own
 * connection, so its response may be late or reordered.
 */

import type { BlockTaken } from '../lib/client/request-numbers.ts';
import type { Effect, Envelope, NodeId } from '../protocol.ts';

export interface Request {
  /** The balancer to use, as DNS would choose it. */
  readonly via: NodeId;
  /** The payload, which the balancer does not read. */
  readonly body: string;
  /** The request is idempotent, so another backend may be tried if the first one fails. */
  readonly retry: boolean;
  /**
   * The cookie of a sticky session: the backend that served it before. It is used while it is a
   * candidate.
   */
  readonly sticky?: NodeId;
}

/** The identity of a request. A client never reuses a number. */
export interface Caller {
  readonly client: NodeId;
  readonly number: number;
}

/**
 * `failed`: it was not done, and never will be. `unknown`: a backend had it, and did not answer in
 * time.
 */
export type Result =
  | { readonly type: 'done'; readonly backend: NodeId }
  | { readonly type: 'failed' | 'unknown' };

export type Message =
  | (Envelope &
      Omit<Request, 'via'> & {
        readonly type: 'Call';
        readonly number: number;
      })
  | (Envelope & { readonly type: 'Reply'; readonly number: number; readonly result: Result })
  /** From a balancer to a backend. */
  | (Envelope & Caller & { readonly type: 'Request'; readonly body: string })
  /**
   * `full`: the queue is full, which is neither an error nor a success. `load`: the length of the
   * queue.
   */
  | (Envelope &
      Caller & {
        readonly type: 'Response';
        readonly result: 'done' | 'failed' | 'full';
        readonly load: number;
      })
  | (Envelope & { readonly type: 'Check' })
  /** The health check has passed. A failed one gets no response. */
  | (Envelope & { readonly type: 'Checked'; readonly load: number })
  /** A backend starts draining, or returns: see `leaves`. */
  | (Envelope & { readonly type: 'Change'; readonly change: number })
  /** The balancer has persisted the change. All its earlier requests arrive before this. */
  | (Envelope & { readonly type: 'Heard'; readonly change: number });

export type MessageOf<Type extends Message['type']> = Extract<Message, { readonly type: Type }>;

/**
 * The membership changes of a backend are numbered: it leaves with the odd ones, and returns with
 * the even ones.
 */
export const leaves = (change: number): boolean => change % 2 === 1;

/** A balancer's record of a change. After a crash it must not route to a backend that has left. */
export interface ChangeHeard {
  readonly backend: NodeId;
  readonly change: number;
}

/**
 * A backend's records: its changes, the deregistered balancers, and the requests that it has
 * executed.
 */
export type BackendRecord =
  | { readonly type: 'changed'; readonly change: number }
  | { readonly type: 'removed' }
  | { readonly type: 'deregistered'; readonly balancer: NodeId }
  | (Caller & { readonly type: 'done'; readonly body: string });

export type BalancerEffect = Effect<Message, BlockTaken | ChangeHeard | BackendRecord, NodeId>;

/** Durations in ticks. A client waits longer than a balancer needs for two attempts. */
export const ticks = { work: 4, attempt: 100, client: 250, ejection: 300 };

export interface Limits {
  /**
   * The interval of health checks. Undefined disables them, and a backend's load is then the
   * balancer's own open attempts.
   */
  readonly checkTicks: number | undefined;
  /**
   * The interval at which a backend repeats a change. Undefined: it is sent once, for links that
   * lose nothing.
   */
  readonly tellTicks: number | undefined;
  /** After this many unanswered health checks in a row, a backend is unhealthy. */
  readonly missesMax: number;
  /** After this many failed requests in a row, a backend is ejected as an outlier. */
  readonly errorsMax: number;
  /** The most backends that one balancer ejects at the same time. */
  readonly ejectedMax: number;
  /**
   * Slow start: the health checks that a returning backend must pass to get its full share. It
   * needs `checkTicks`.
   */
  readonly coldMax: number;
  /** A request goes to the least loaded of this many random backends; usually two. */
  readonly choices: number;
  /** The most backends that are tried for an idempotent request. */
  readonly triesMax: number;
  /** The length of a backend's queue. */
  readonly queueMax: number;
  /** The relative capacity of each backend. Default: 1. */
  readonly weights?: ReadonlyMap<NodeId, number>;
  /** Replaces durations of `ticks`. */
  readonly ticks?: Partial<typeof ticks>;
  /** The longest ejection, as a multiple of the first. Default: 10. */
  readonly ejectionsMax?: number;
}

export interface Setting extends Limits {
  readonly clients: readonly NodeId[];
  readonly balancers: readonly NodeId[];
  readonly backends: readonly NodeId[];
  /** The seed of the random choices. */
  readonly seed: string;
}

export function ticksOf(limits: Limits): typeof ticks {
  return { ...ticks, ...limits.ticks };
}
