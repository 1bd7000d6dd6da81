/**
 * What clients and servers say to each other. Requests and responses are data: how they are written as text or frames is the
 * driver's business, and so is finding where one ends.
 */

import type { BlockTaken } from '../lib/client/request-numbers.ts';
import type { Effect, Envelope, NodeId } from '../protocol.ts';

export type Request =
  | { readonly method: 'GET'; readonly path: string }
  /** A GET without the body. */
  | { readonly method: 'HEAD'; readonly path: string }
  /** One more text for the resource. */
  | { readonly method: 'POST'; readonly path: string; readonly body: string }
  /** This text in the place of all others, if the resource still has the tag that its caller has seen. */
  | {
      readonly method: 'PUT';
      readonly path: string;
      /** An ETag, a list of them, or `*` for any. */
      readonly ifMatch?: string;
      readonly body: string;
    };

export interface Response {
  readonly status: number;
  /** Strong: two states of a resource never have the same. */
  readonly etag?: string;
  /** What was read. */
  readonly body?: readonly string[];
}

/** Responses do not say which request they are for: they come in the order of requests. */
export type Message = Envelope & { readonly connection: number } & (
    | { readonly type: 'Request'; readonly place: number; readonly request: Request }
    | { readonly type: 'Response'; readonly response: Response }
    /** No request behind the one at this place was taken, or will be. */
    | { readonly type: 'GoAway'; readonly last: number }
    /** The connection is gone, and nothing is said about requests. */
    | { readonly type: 'Reset' }
  );

/** What a resource is after a change. */
export interface Change {
  readonly path: string;
  readonly version: number;
  readonly texts: readonly string[];
}

export type HttpEffect = Effect<Message, Change | BlockTaken, Response>;

export interface Setting {
  readonly clients: readonly NodeId[];
  readonly server: NodeId;
  /** So many requests are at work at once, and so many on one connection. */
  readonly workMax: number;
}

export const ticks = { patience: 40, work: 2, limit: 10, idle: 100 } as const;
