/**
 * A client with one persistent (keep-alive) connection. When the connection fails, the client
 * retries the open request only if a second copy is harmless; otherwise the caller learns that the
 * outcome is unknown.
 * It does not use the shared retrying client, because that rule is what the protocol teaches: HTTP
 * has no request numbers by which a server could deduplicate a retry.
 */

import { type BlockTaken, lastNumber, takeBlock } from '../lib/client/request-numbers.ts';
import { cancelTimer, complete, send, setTimer } from '../lib/effects.ts';
import { strongTagsOf } from '../lib/http-fields/entity-tags.ts';
import type { GiveUp, NodeId, Outcome, Program, Step } from '../protocol.ts';
import type { HttpEffect, Message, Request, Response } from './message.ts';
import type { HttpSettings } from './options.ts';
import { isRead } from './origin.ts';

export interface Client {
  readonly settings: HttpSettings;
  readonly self: NodeId;
  /**
   * The number of the current connection. It is never reused, so messages of an earlier connection
   * are recognized.
   */
  readonly connection: number;
  /**
   * `leaving`: after a GOAWAY. Responses still arrive, but the next request needs a new connection.
   */
  readonly phase: 'open' | 'leaving' | 'closed';
  /** The numbers of requests and responses on this connection. */
  readonly sent: number;
  readonly received: number;
  /** The last request that was sent, while its caller waits. */
  readonly open: Attempt | undefined;
}

interface Attempt {
  readonly request: Request;
  readonly isRetry: boolean;
}

type ClientStep = Step<Client, HttpEffect> | undefined;

/** The timer of the request timeout. */
export const timeoutTimer = 'timeout';

const closed = { phase: 'closed', sent: 0, received: 0 } as const;
const unknown = (reason: string): Outcome<Response> => ({ type: 'info', reason });

/** @spec HttpConnection!Ask */
export function ask(state: Client, request: Request): ClientStep {
  const connected = state.phase === 'open' ? state : reconnect(state);
  return sendRequest(connected, { request, isRetry: false });
}

function reconnect(state: Client): Client {
  return { ...state, ...closed, connection: state.connection + 1 };
}

function sendRequest(state: Client, open: Attempt): ClientStep {
  const { self: source, connection } = state;
  const { server: dest, timeoutTicks, numbersAtOnce } = state.settings;
  const place = state.sent + 1;
  return {
    state: { ...state, phase: 'open', sent: place, open },
    effects: [
      ...(place === 1 ? takeBlock(connection, numbersAtOnce) : []),
      send({ type: 'Request', source, dest, connection, place, request: open.request }),
      setTimer(timeoutTimer, timeoutTicks),
    ],
  };
}

/**
 * The client abandons its connection. It retries the open request if that is idempotent, or if the
 * server certainly has not accepted it. A retry is not retried (RFC 9110, section 9.2.2).
 * @spec HttpConnection!Leave
 */
export function leave(state: Client, mayBeAccepted: boolean): ClientStep {
  const { open } = state;
  if (open === undefined) return { state: { ...state, ...closed }, effects: [] };
  const mayRetry = !open.isRetry && (appliesAtMostOnce(open.request) || !mayBeAccepted);
  if (mayRetry) return sendRequest(reconnect(state), { ...open, isRetry: true });
  return finish({ ...state, ...closed }, unknown('the connection broke'));
}

/**
 * Whether two copies change a resource at most once. A PUT or DELETE that names one ETag does, and
 * one without a precondition is refused. With `*`, several ETags or a date, a late copy could match
 * again and overwrite another client's change.
 */
function appliesAtMostOnce({ method, ifMatch, ifNoneMatch, ifUnmodifiedSince }: Request): boolean {
  if (method !== 'PUT' && method !== 'DELETE') return isRead(method);
  if (ifMatch === undefined) return ifNoneMatch === undefined && ifUnmodifiedSince === undefined;
  const tags = strongTagsOf(ifMatch);
  return tags.length <= 1 && !tags.includes('*');
}

/** @spec HttpConnection!LearnGoAway */
export function learnGoAway(state: Client, last: number): ClientStep {
  if (state.sent > last) return leave(state, false);
  return { state: { ...state, phase: 'leaving' }, effects: [] };
}

/** @spec HttpConnection!Receive */
export function receive(before: Client, response: Response): ClientStep {
  const state = { ...before, received: before.received + 1 };
  const { open, received, sent } = state;
  // The responses to abandoned requests arrive first, and are discarded.
  if (open === undefined || received < sent) return { state, effects: [] };
  return finish(state, meaning(response, open));
}

/**
 * A 5xx response does not say whether the request took effect. Nor does the refusal of a retried
 * write: its first copy may have.
 */
function meaning(response: Response, { request, isRetry }: Attempt): Outcome<Response> {
  const { status } = response;
  const isRetriedWrite = isRetry && !isRead(request.method);
  if (status >= 500 || (status >= 400 && isRetriedWrite)) return unknown(`the status is ${status}`);
  return { type: 'ok', output: response };
}

/**
 * The caller stops waiting. The connection stays open, so the response will still arrive.
 * @spec HttpConnection!GiveUp
 */
export function giveUp(state: Client): ClientStep {
  return finish(state, unknown('no answer'));
}

function finish(state: Client, outcome: Outcome<Response>): ClientStep {
  if (state.open === undefined) return undefined;
  return {
    state: { ...state, open: undefined },
    effects: [complete(outcome), cancelTimer(timeoutTimer)],
  };
}

export type ClientProgram = Program<Client, Message, BlockTaken, Request, GiveUp, HttpEffect>;

export function clientProgram(settings: HttpSettings): ClientProgram {
  return {
    start(self, records) {
      const connection = lastNumber(records, settings.numbersAtOnce);
      return { state: { settings, self, connection, ...closed, open: undefined }, effects: [] };
    },
    call: ask,
    input: giveUp,
    timeout: (state) => leave(state, true),
    receive(state, message) {
      if (state.phase === 'closed' || message.connection !== state.connection) return undefined;
      switch (message.type) {
        case 'Response':
          return receive(state, message.response);
        case 'GoAway':
          return learnGoAway(state, message.last);
        case 'Reset':
          return leave(state, true);
        default:
          return undefined;
      }
    },
  };
}
