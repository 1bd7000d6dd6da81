/**
 * The messages and records of HTTP. Requests and responses are data: their syntax and framing on a
 * wire are not here.
 */

import type { BlockTaken } from '../lib/client/request-numbers.ts';
import type { Effect, Envelope } from '../protocol.ts';
import type { ConditionalRequest } from './origin.ts';

/**
 * A resource is a list of texts. GET reads it, HEAD reads its validators, POST appends `body`, and
 * PUT replaces all with `body`.
 */
export interface Request extends ConditionalRequest {
  readonly path: string;
  readonly body?: string;
}

export interface Response {
  readonly status: number;
  /** A strong validator: no two states of a resource have the same ETag. */
  readonly etag?: string;
  /** An HTTP date, in responses to GET and HEAD. */
  readonly lastModified?: string;
  readonly body?: readonly string[];
}

/**
 * `place` is the position of a request on its connection, from 1. Responses have none: they arrive
 * in the order of the requests.
 */
export type Message = Envelope & { readonly connection: number } & (
    | { readonly type: 'Request'; readonly place: number; readonly request: Request }
    | { readonly type: 'Response'; readonly response: Response }
    /** No request after the place `last` has been accepted, or will be. */
    | { readonly type: 'GoAway'; readonly last: number }
    /** The connection is closed. This says nothing about its requests. */
    | { readonly type: 'Reset' }
  );

export interface Resource {
  readonly path: string;
  /**
   * The number of changes, which is the ETag. A deleted resource keeps it, so that an old ETag
   * never matches again.
   */
  readonly version: number;
  readonly texts: readonly string[];
  /**
   * The time of the last change, in seconds since 1970. It never goes back. Absent if the server
   * had no clock.
   */
  readonly modified?: number;
  readonly isDeleted?: true;
}

/** The record of a change: the new state. With `isAppend`, `texts` has only the added text. */
export interface Change extends Resource {
  readonly isAppend?: true;
}

export type HttpEffect = Effect<Message, Change | BlockTaken, Response>;
