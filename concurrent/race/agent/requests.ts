/**
 * Records each request that a server of this process receives, and holds its answer back while the
 * command races it. The application sees its response end as usual.
 */
import { subscribe } from 'node:diagnostics_channel';
import http from 'node:http';
import https from 'node:https';
import type { Socket } from 'node:net';
import { clearTimeout, setTimeout } from 'node:timers';
import type { CommandMethods } from '../protocol.ts';
import type { Remote } from '../rpc.ts';
import { reportUnseenStatements } from './blind-spots.ts';
import { noteRequest } from './crashes.ts';
import { mutationOf, type Routed, routeOf, secretsOf } from './describe-request.ts';
import { pairsOf, tap } from './http-calls.ts';
import { afterPause, now } from './pause.ts';
import { isPushedTo } from './pushes.ts';
import { undelivered } from './strays.ts';
import {
  type AnswerListener,
  type Withheld,
  WithheldSocket,
  withholdEvents,
} from './withheld-answer.ts';
import {
  agentId,
  current,
  emitWithin,
  type Method,
  patch,
  registerWork,
  type Work,
} from './work.ts';

/** A response that has begun and does not end within this time is a stream. */
const streamMillis = 500;
const bodyBytesMax = 10 << 20;

/** A request of the suite, with all that is needed to send it again. */
export interface Recorded {
  readonly work: Work;
  readonly server: http.Server;
  readonly method: string;
  readonly url: string;
  readonly headers: [string, string][];
  readonly body: Buffer[];
  /** The addresses of the request's socket, which the socket of a repetition imitates. */
  readonly connection: object;
  /** Whether its response had the headers of a rate limit. */
  isLimited?: boolean;
}

/** A request with its response. */
interface Exchange {
  readonly server: http.Server;
  readonly request: http.IncomingMessage;
  readonly response: http.ServerResponse;
  /** Fastify's view of a request that came from `inject`, without a socket. */
  readonly injected?: Routed;
}

/** The recorded requests, by their ids. */
export const recorded = new Map<string, Recorded>();
/** For the socket of each repetition: a function that watches its response and gives its work. */
export const repetitions = new WeakMap<object, (response: http.ServerResponse) => Work>();
/**
 * The requests that have arrived, each with the object on which a framework stores its route. That
 * is the request itself, unless Fastify's hook puts Fastify's own view of the request there.
 */
const arrived = new WeakMap<object, { routed: Routed }>();
/** The answers that must still be written to their sockets if the process exits. */
const withheldSockets = new Set<Withheld>();
/** The real timers, which are saved at the start because a test may replace them. */
const timers = { setTimeout, clearTimeout };
let requestCount = 0;

/** Calls `onEnd` when the application has ended the response. */
export function afterEnd(response: http.ServerResponse, onEnd: () => void): void {
  let hasEnded = false;
  patch(response, 'end', (end) => (...args) => {
    const result = end.apply(response, args);
    if (isPushedTo(response)) return result;
    if (!hasEnded) current.run(undefined, onEnd);
    hasEnded = true;
    return result;
  });
}

function record({ server, request }: Exchange): Recorded {
  const { remoteAddress, remotePort, remoteFamily, localAddress, localPort } = request.socket;
  const encrypted = Reflect.get(request.socket, 'encrypted');
  const recording: Recorded = {
    work: registerWork(`${agentId}.${++requestCount}`),
    server,
    method: request.method!,
    url: request.url!,
    headers: pairsOf(request.rawHeaders),
    body: [],
    connection: { remoteAddress, remotePort, remoteFamily, localAddress, localPort, encrypted },
  };
  recorded.set(recording.work.id, recording);
  return recording;
}

/** Copies the body as it arrives. Returns a function that tells whether the body was too long. */
function recordBody(request: http.IncomingMessage, body: Buffer[]): () => boolean {
  let byteCount = 0;
  tap(request, (chunk) => {
    byteCount += chunk?.length ?? 0;
    if (chunk !== null && byteCount <= bodyBytesMax) body.push(chunk);
  });
  return () => byteCount > bodyBytesMax;
}

/**
 * Follows a request of the suite, which ends in one of two ways. If the application ends the
 * response, the command may race the request before the answer is delivered. If the connection
 * closes first, or the response is a stream, the request is abandoned, and delivered at once.
 */
function observe(exchange: Exchange, ask: Remote<CommandMethods>, keepAlive: KeepAlive): Work {
  const { request, response, injected } = exchange;
  const recording = record(exchange);
  const { work, method, url, body } = recording;
  const arrival = { routed: injected ?? (request as Routed) };
  arrived.set(request, arrival);
  const isBodyTooLong = recordBody(request, body);
  let streamTimer: NodeJS.Timeout | undefined;
  const listener: AnswerListener = {
    onBegin() {
      streamTimer = timers.setTimeout(abandon, streamMillis);
    },
    onClosing: abandon,
  };
  // A test may pass a request to the server itself, with a plain object in place of the socket.
  const isSentBySocket = !injected && typeof request.socket.cork === 'function';
  const withheld = isSentBySocket
    ? new WithheldSocket(request.socket, response, listener)
    : withholdEvents(response, listener);
  if (isSentBySocket) withheldSockets.add(withheld);

  function deliver(): void {
    undelivered.delete(work);
    withheldSockets.delete(withheld);
    withheld.deliver();
  }

  function abandon(): void {
    if (work.isAnswered) return;
    work.isAnswered = true;
    deliver();
    ask('abandon', work.id).catch(() => {});
  }

  function reportAnswer(): void {
    if (work.isAnswered) return;
    work.isAnswered = true;
    timers.clearTimeout(streamTimer);
    // `_header` is the text of all headers, including those that were passed to `writeHead`.
    recording.isLimited = /^(x-)?rate-?limit/im.test(Reflect.get(response, '_header'));
    const content = Buffer.concat(body);
    const answer = {
      status: response.statusCode,
      route: routeOf(method, url, arrival.routed) + mutationOf(content),
      path: url,
      millis: now() - arrivedAt,
      secrets: secretsOf(request, url, content, arrival.routed),
      obstacle: isBodyTooLong() ? 'its body has more than 10 MB' : undefined,
    };
    reportUnseenStatements(work, answer.route);
    keepAlive.until(ask('answered', work.id, answer)).then(deliver);
  }

  const arrivedAt = now();
  noteRequest();
  undelivered.set(work, exchange.server);
  response.once('close', abandon);
  afterEnd(response, reportAnswer);
  ask('begin', work.id).catch(() => {});
  return work;
}

/** Lets the socket to the command keep the process alive, but only while an answer is withheld. */
class KeepAlive {
  readonly #socket: Socket;
  #pendingCount = 0;

  constructor(socket: Socket) {
    this.#socket = socket;
  }

  async until(promise: Promise<unknown>): Promise<void> {
    if (this.#pendingCount++ === 0) this.#socket.ref();
    await promise.catch(() => {});
    if (--this.#pendingCount === 0) this.#socket.unref();
  }
}

interface Fastify {
  readonly server: http.Server;
  addHook(name: string, hook: Method): void;
}

/** Takes a new request. `handle` passes the request on to the application. */
type Serve = (exchange: Exchange, handle: () => void) => void;

function watchHttpServers(serve: Serve): void {
  for (const { prototype } of [http.Server, https.Server])
    patch(
      prototype,
      'emit',
      (emit) =>
        function (this: http.Server, event, ...args) {
          const [request, response] = args;
          const isNew = event === 'request' && request?.socket && !arrived.has(request);
          if (!isNew) return emit.call(this, event, ...args);
          serve({ server: this, request, response }, () => emit.call(this, event, ...args));
          return true;
        },
    );
}

/** Adds a hook to each Fastify instance, because its `inject` bypasses the HTTP server. */
function watchFastify(serve: Serve): void {
  subscribe('fastify.initialization', (message) => {
    const { fastify } = message as { fastify: Fastify };
    fastify.addHook('onRequest', (request, reply, done) => {
      const arrival = arrived.get(request.raw);
      const { server } = fastify;
      if (arrival === undefined)
        return serve(
          { server, request: request.raw, response: reply.raw, injected: request },
          done,
        );
      // The request came through the HTTP server, but only Fastify's view of it has the route.
      arrival.routed = request;
      done();
    });
  });
}

export function watchRequests(ask: Remote<CommandMethods>, socket: Socket): void {
  const keepAlive = new KeepAlive(socket);
  const serve: Serve = (exchange, handle) => {
    const { request, response } = exchange;
    const repetition = repetitions.get(request.socket)?.(response);
    const work = repetition ?? observe(exchange, ask, keepAlive);
    if (repetition) arrived.set(request, { routed: {} });
    emitWithin(request, () => work);
    // During a race, a new request of the suite must wait, and a repetition must not.
    if (repetition) current.run(work, handle);
    else afterPause(() => current.run(work, handle));
  };
  watchHttpServers(serve);
  watchFastify(serve);
  process.on('exit', () => {
    for (const withheld of withheldSockets) withheld.deliver();
  });
}
