/**
 * HTTP requests and responses as data; their syntax on a wire is not here. A response has the id of
 * its request. On a wire the connection matches them, as in impl/http.
 */

import type { Fields } from '../lib/http-fields/fields.ts';
import type { Effect, Envelope } from '../protocol.ts';

/**
 * A request is also a client's operation. A PUT brings the header fields with which its page is
 * served, as in object stores.
 */
export interface Request {
  readonly method: string;
  readonly uri: string;
  readonly fields: Fields;
  readonly body?: string;
}

export interface Response {
  readonly status: number;
  readonly fields: Fields;
  readonly body: string;
}

type Of<Type extends string, Content> = Envelope & { readonly type: Type } & Readonly<Content>;

/** The sender of a request chooses its `id`. */
export type Message =
  | Of<'Request', { id: string; request: Request }>
  | Of<'Response', { id: string; response: Response }>;

export type MessageOf<Type extends Message['type']> = Extract<Message, { readonly type: Type }>;

/** The origin's record of a write. That of a DELETE has no body. */
export interface Written {
  readonly type: 'written';
  readonly uri: string;
  readonly fields: Fields;
  readonly body?: string;
  /** In seconds. */
  readonly date: number;
}

/** A cache records each of its starts. Compaction replaces these records by their count. */
export type StartRecord = 'started' | { readonly starts: number };

export type HttpEffect = Effect<Message, Written | 'started', Response>;

/**
 * A tick has ten milliseconds. A clock may be slow by a tenth, which would make stale responses
 * look fresh, so a `second` is a little short. `wait` is the default timeout of a request to the
 * origin.
 */
export const ticks = { second: 90, wait: 1000 } as const;

/** Whether the status is 5xx. */
export const hasFailed = ({ status }: Response) => String(status).startsWith('5');

export const isSafe = ({ method }: Request) => /^(GET|HEAD|OPTIONS)$/.test(method);
