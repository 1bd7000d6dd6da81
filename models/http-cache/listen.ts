/**
 * The proxy of `lockstep run http-cache --listen`. The listener's clients serve unrelated users, so
 * they are not browsers: they have no cache, and pass each request to the shared proxy.
 */
import type {
  HttpAdapter,
  HttpResponse,
  ListenContext,
  ListenScope,
  NodeId,
  Program,
  Protocol,
} from 'lockstep/model';
import { gatewayTimeout } from '../../impl/http-cache/answer.ts';
import { httpCache } from '../../impl/http-cache/http-cache.ts';
import type { Message, Request, Response } from '../../impl/http-cache/message.ts';
import { type OriginProgram, originProgram } from '../../impl/http-cache/origin.ts';
import type { BlockTaken } from '../../impl/lib/client/request-numbers.ts';
import {
  completeAttempt,
  type SingleAttemptClient,
  sendAttempt,
  startSingleAttempt,
} from '../../impl/lib/client/single-attempt.ts';
import { send } from '../../impl/lib/effects.ts';
import { fieldOf } from '../../impl/lib/http-fields/fields.ts';
import { withScaledTicks } from '../lib/clocks.ts';
import { site, userNames } from './pages.ts';

const origin = 'origin';
const proxy = 'proxy';

/** The nodes and sizes of a real cluster, with or without the listener. */
export const cluster = {
  origin,
  proxy,
  clients: userNames,
  site,
  capacity: 1_000,
  answersHead: true,
  datesPages: true,
};

/**
 * A cache waits 25 seconds for an outside origin, so that a stale page can still be served within
 * the listener's 30.
 */
export const originTicks = 2_500;
const timeoutTicks = originTicks + 400;

const passThrough: Program<SingleAttemptClient, Message, BlockTaken, Request> = {
  start: startSingleAttempt,
  call: (state, request) =>
    sendAttempt(
      state,
      { type: 'Request', source: state.self, dest: proxy, id: `${state.number}`, request },
      timeoutTicks,
    ),
  receive: (state, message) =>
    message.type === 'Response' && message.id === `${state.number}`
      ? completeAttempt(state, { type: 'ok', output: message.response })
      : undefined,
  timeout: (state) => completeAttempt(state, { type: 'ok', output: gatewayTimeout }),
};

/** RFC 9110, section 14.5: the bundled origin would take the part for the whole page. */
function isPartialPut({ method, fields }: Request): boolean {
  return method === 'PUT' && fieldOf(fields, 'content-range') !== undefined;
}

/**
 * Outside clients compare `Date` and `Expires` with real time, so this origin reads the wall clock
 * and counts no seconds.
 */
function datedOrigin(tickMillis: number): OriginProgram {
  const program = originProgram(site, 0, true);
  return {
    ...program,
    receive(state, message, now) {
      if (message.type === 'Request' && isPartialPut(message.request)) {
        const { source: dest, id } = message;
        const response = { status: 400, fields: [], body: 'a partial PUT is not supported\n' };
        return { state, effects: [send({ type: 'Response', source: origin, dest, id, response })] };
      }
      const date = Math.floor(((now?.wall ?? 0) * tickMillis) / 1000);
      return program.receive({ ...state, date }, message);
    },
  };
}

function protocol({ clients, tickMillis }: ListenContext): Protocol {
  const plain = httpCache({
    ...cluster,
    clients: [...cluster.clients, ...clients],
    timeoutTicks: originTicks,
  });
  const program = (node: NodeId) => {
    if (node === origin) return datedOrigin(tickMillis);
    return clients.includes(node) ? passThrough : plain.program(node);
  };
  // The caches assume ticks of 10 milliseconds.
  return withScaledTicks({ ...plain, program }, 10 / tickMillis);
}

/** A cache's own 504 has no fields, and an origin's has at least a `Date`. */
function responseOf({ status, fields: headers, body }: Response): HttpResponse {
  if (status === 504 && headers.length === 0)
    return { status, problem: 'the cache has no usable page, and no response from the origin' };
  return { status, headers, body };
}

const adapter: HttpAdapter = {
  type: 'http',
  routes: [
    {
      method: '*',
      path: '/{path+}',
      summary: 'Send a request through the shared cache to the origin',
      parameters: [
        { name: 'path', in: 'path', description: 'It may contain slashes', example: 'news' },
      ],
      body: { mediaType: '*/*', schema: {}, example: 'hello' },
      responses: {
        default: {
          description: "The origin's response. One from the cache has an Age",
          mediaType: '*/*',
        },
      },
      handle: ({ method, target: uri, headers: fields, body }) => ({
        operation: { method, uri, fields, body } satisfies Request,
        ok: responseOf,
      }),
    },
  ],
  examples: [
    ['-X', 'PUT', '-H', 'Cache-Control: max-age=60', '-d', 'hello', '/news'],
    ['/news'],
    ['/news'],
  ],
  origin: {
    node: origin,
    forward(message: Message) {
      if (message.type !== 'Request') return undefined;
      const { method, uri: target, fields: headers, body = '' } = message.request;
      return {
        method,
        target,
        headers,
        body,
        reply: ({ status, headers: fields, body: content }): Message => ({
          type: 'Response',
          source: origin,
          dest: message.source,
          id: message.id,
          response: { status, fields, body: content },
        }),
      };
    },
  },
};

export const listen: ListenScope = { protocol, adapter };
