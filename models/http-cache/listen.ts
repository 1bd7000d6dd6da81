/**
 * The proxy of `lockstep run http-cache --listen`. The listener's clients serve unrelated users, so they are not
 * browsers: they have no cache, and pass each request to the shared proxy.
 */
import type {
  HttpAdapter,
  ListenContext,
  ListenScope,
  NodeId,
  Program,
  Protocol,
} from 'lockstep/model';
import { gatewayTimeout } from '../../impl/http-cache/answer.ts';
import { httpCache } from '../../impl/http-cache/http-cache.ts';
import { type Message, type Request, type Response, ticks } from '../../impl/http-cache/message.ts';
import { type OriginProgram, originProgram } from '../../impl/http-cache/origin.ts';
import type { BlockTaken } from '../../impl/lib/client/request-numbers.ts';
import {
  completeAttempt,
  type SingleAttemptClient,
  sendAttempt,
  startSingleAttempt,
} from '../../impl/lib/client/single-attempt.ts';
import { withScaledTimers } from '../lib/rewritten-effects.ts';
import { site, userNames } from './pages.ts';

const [origin, proxy] = ['origin', 'proxy'];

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

/** The proxy answers within two of its timeouts. */
const timeoutTicks = 2 * ticks.wait + ticks.second;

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

/** Outside clients compare `Date` and `Expires` with real time, so this origin reads the wall clock and counts no seconds. */
function datedOrigin(tickMillis: number): OriginProgram {
  const program = originProgram(site, 0, true);
  return {
    ...program,
    receive: (state, message, now) =>
      program.receive(
        { ...state, date: Math.floor(((now?.wall ?? 0) * tickMillis) / 1000) },
        message,
      ),
  };
}

function protocol({ clients, tickMillis }: ListenContext): Protocol {
  const plain = httpCache({ ...cluster, clients: [...cluster.clients, ...clients] });
  const program = (node: NodeId) => {
    if (node === origin) return datedOrigin(tickMillis);
    return clients.includes(node) ? passThrough : plain.program(node);
  };
  // The caches assume ticks of 10 milliseconds.
  return withScaledTimers({ ...plain, readsClock: true, program }, 10 / tickMillis);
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
        ok: ({ status, fields: headers, body: content }: Response) => ({
          status,
          headers,
          body: content,
        }),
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
