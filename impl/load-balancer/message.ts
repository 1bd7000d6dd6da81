/**
 * What clients, balancers and backends say to each other. Requests and their answers travel on connections: in order, once,
 * and lost with an end that crashes. A health check is a connection of its own, so its answer may come late, or overtake.
 */

import type { BlockTaken } from '../lib/client/request-numbers.ts';
import type { Effect, Envelope, NodeId } from '../protocol.ts';

export interface Request {
  /** The balancer that the client's name service gave it. */
  readonly via: NodeId;
  /** Any text; nobody here reads it. */
  readonly body: string;
  /** It does no harm to do it twice: another backend may be tried if the first one fails. */
  readonly retry: boolean;
}

/** Whose request it is: no client uses a number twice. */
export interface Caller {
  readonly client: NodeId;
  readonly number: number;
}

/** `failed`: it was not done, and never will be. `unknown`: a backend had it, and did not answer in time. */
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
  /** `full`: there is no room, which is no sign of a fault. `load`: how many requests the backend has by now. */
  | (Envelope &
      Caller & {
        readonly type: 'Response';
        readonly result: 'done' | 'failed' | 'full';
        readonly load: number;
      })
  | (Envelope & { readonly type: 'Check' })
  /** The check has passed; otherwise nothing is answered. */
  | (Envelope & { readonly type: 'Checked'; readonly load: number })
  /** A backend is to leave, or is back: see `leaves`. */
  | (Envelope & { readonly type: 'Change'; readonly change: number })
  /** The balancer has written it down. Requests that it sent before arrive before this. */
  | (Envelope & { readonly type: 'Heard'; readonly change: number });

export type MessageOf<Type extends Message['type']> = Extract<Message, { readonly type: Type }>;

/** Changes of a backend are counted: it leaves with the odd ones, and comes back with the even ones. */
export const leaves = (change: number): boolean => change % 2 === 1;

/** A balancer remembers which backends are to leave: after a crash it must not send them anything. */
export interface ChangeHeard {
  readonly backend: NodeId;
  readonly change: number;
}

/** A backend's disk: its own changes, the balancers that are dead, and the work that it has done. */
export type BackendRecord =
  | { readonly type: 'changed'; readonly change: number }
  | { readonly type: 'removed' }
  | { readonly type: 'deregistered'; readonly balancer: NodeId }
  | (Caller & { readonly type: 'done'; readonly body: string });

export type BalancerEffect = Effect<Message, BlockTaken | ChangeHeard | BackendRecord, NodeId>;

export interface Limits {
  /** Undefined: there are no health checks, and only requests tell which backends fail. */
  readonly checkTicks: number | undefined;
  /** A backend that leaves tells the balancers again. Undefined: connections lose nothing, and once is enough. */
  readonly tellTicks: number | undefined;
  /** After so many checks in a row without an answer a backend is out. */
  readonly missesMax: number;
  /** After so many failed requests in a row it is ejected, ... */
  readonly errorsMax: number;
  /** ... if no more than this are ejected at the same time. */
  readonly ejectedMax: number;
  /** A backend that comes back must pass so many checks to get its full share; see `View.cold`. */
  readonly coldMax: number;
  /** A request goes to the least loaded of so many that chance gives; usually two. */
  readonly choices: number;
  /** How many backends are tried for a request that may be retried. */
  readonly triesMax: number;
  /** How many requests a backend takes at the same time. */
  readonly queueMax: number;
}

export interface Setting extends Limits {
  readonly clients: readonly NodeId[];
  readonly balancers: readonly NodeId[];
  readonly backends: readonly NodeId[];
  /** Decides what is left to chance. Clients must not know it: they could choose their backend. */
  readonly seed: string;
}

/** A client waits longer than a balancer needs to try two backends. */
export const ticks = { work: 4, tryout: 100, client: 250, ejected: 300 } as const;

/** The longest ejection, as a multiple of `ticks.ejected`. */
export const ejectionsMax = 10;
