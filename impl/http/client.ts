/**
 * A client with one connection, which it keeps for the next request. When the connection breaks, the client decides what may be
 * sent again; where nobody can know what became of a request, only the caller may decide.
 * It does not use the shared retrying client, because that rule is what the protocol teaches: HTTP has no request numbers by which
 * a server could deduplicate a retry.
 */

import { type BlockTaken, lastNumber, takeBlock } from '../lib/client/request-numbers.ts';
import { cancelTimer, complete, send, setTimer } from '../lib/effects.ts';
import { strongTagsOf } from '../lib/http-fields/entity-tags.ts';
import type { GiveUp, NodeId, Outcome, Program, Step } from '../protocol.ts';
import { type HttpEffect, type Message, type Request, type Response, ticks } from './message.ts';

export interface Client {
  readonly self: NodeId;
  readonly server: NodeId;
  /** No two connections have the same number, so nothing that is late is taken for something else. */
  readonly connection: number;
  /** `leaving`: answers still come, and the next request needs another connection. */
  readonly line: 'open' | 'leaving' | 'closed';
  /** How many requests went on the connection, and how many answers came. */
  readonly sent: number;
  readonly received: number;
  readonly open: Open | undefined;
}

/** The last request that was sent, while its caller waits. */
interface Open {
  readonly request: Request;
  readonly isRepeated: boolean;
}

type ClientStep = Step<Client, HttpEffect> | undefined;
type Told = Outcome<Response>;

const closed = { line: 'closed', sent: 0, received: 0 } as const;
const unknown = (reason: string): Told => ({ type: 'info', reason });

/** @spec HttpConnection!Ask */
export function ask(state: Client, request: Request): ClientStep {
  return sendRequest(state.line === 'open' ? state : another(state), {
    request,
    isRepeated: false,
  });
}

function another(state: Client): Client {
  return { ...state, ...closed, connection: state.connection + 1 };
}

function sendRequest(state: Client, open: Open): ClientStep {
  const { self: source, server: dest, connection } = state;
  const place = state.sent + 1;
  const { request } = open;
  return {
    state: { ...state, line: 'open', sent: place, open },
    effects: [
      ...(place === 1 ? takeBlock(connection) : []),
      send({ type: 'Request', source, dest, connection, place, request }),
      setTimer('patience', ticks.patience),
    ],
  };
}

/**
 * The connection is of no use any more. A request is sent again if that is harmless, or if the server has not taken it. A retry
 * is not retried (RFC 9110, 9.2.2).
 * @spec HttpConnection!Leave
 */
export function leave(state: Client, wasTaken: boolean): ClientStep {
  const { open } = state;
  if (open === undefined) return { state: { ...state, ...closed }, effects: [] };
  const mayRepeat = !open.isRepeated && (isRepeatable(open.request) || !wasTaken);
  if (mayRepeat) return sendRequest(another(state), { ...open, isRepeated: true });
  return finish({ ...state, ...closed }, unknown('the connection broke'));
}

/** Whether two copies change a resource at most once. With `*` or several tags, both copies of a PUT may match. */
function isRepeatable(request: Request): boolean {
  if (request.method !== 'PUT') return request.method !== 'POST';
  const tags = strongTagsOf(request.ifMatch ?? '');
  return tags.length <= 1 && !tags.includes('*');
}

/** @spec HttpConnection!LearnGoAway */
export function learnGoAway(state: Client, last: number): ClientStep {
  if (state.sent > last) return leave(state, false);
  return { state: { ...state, line: 'leaving' }, effects: [] };
}

/** @spec HttpConnection!Receive */
export function receive(before: Client, response: Response): ClientStep {
  const state = { ...before, received: before.received + 1 };
  const { open, received, sent } = state;
  // Answers that nobody waits for any more come first.
  if (open === undefined || received < sent) return { state, effects: [] };
  return finish(state, outcomeOf(response, open.isRepeated));
}

/** A refusal of the second copy says nothing: perhaps the first one has changed the tag. */
function outcomeOf(response: Response, isRepeated: boolean): Told {
  const { status } = response;
  if (status >= 500 || (status !== 200 && isRepeated)) return unknown(`the status is ${status}`);
  return { type: 'ok', output: response };
}

/** The connection stays as it is, also for the answer that nobody waits for any more.
 *  @spec HttpConnection!GiveUp */
export function giveUp(state: Client): ClientStep {
  return finish(state, unknown('no answer'));
}

function finish(state: Client, outcome: Told): ClientStep {
  if (state.open === undefined) return undefined;
  return {
    state: { ...state, open: undefined },
    effects: [complete(outcome), cancelTimer('patience')],
  };
}

export type ClientProgram = Program<Client, Message, BlockTaken, Request, GiveUp, HttpEffect>;

export function clientProgram(server: NodeId): ClientProgram {
  return {
    start: (self, records) => ({
      state: { self, server, connection: lastNumber(records), ...closed, open: undefined },
      effects: [],
    }),
    call: ask,
    input: giveUp,
    timeout: (state) => leave(state, true),
    receive(state, message) {
      if (state.line === 'closed' || message.connection !== state.connection) return undefined;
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
