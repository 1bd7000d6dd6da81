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
import { mutationOf, type Routed, routeOf, secretsOf } from './describe-request.ts';
import { pairsOf, tap } from './http-calls.ts';
import { afterPause } from './pause.ts';
import { undelivered } from './strays.ts';
import { agentId, current, emitWithin, type Method, newWork, patch, type Work } from './work.ts';

/** A response that has begun and does not end within this time is a stream. */
const streamMillis = 500;
const bodyBytesMax = 10 << 20;

export interface Recorded {
  readonly work: Work;
  readonly server: http.Server;
  readonly method: string;
  readonly url: string;
  readonly headers: [string, string][];
  readonly body: Buffer[];
  /** The addresses of its socket. */
  readonly connection: object;
  /** Whether its response had the headers of a rate limit. */
  isLimited?: boolean;
}

interface Exchange {
  readonly server: http.Server;
  readonly request: http.IncomingMessage;
  readonly response: http.ServerResponse;
  /** Fastify's view of a request that came from `inject`, without a socket. */
  readonly injected?: Routed;
}

export const recorded = new Map<string, Recorded>();
/** What to do with the request that arrives on the socket of a repetition. */
export const repetitions = new WeakMap<object, (response: http.ServerResponse) => Work>();
const seen = new WeakMap<object, { routed: Routed }>();
/** Taken now, because a test may replace the timers. */
const timers = { setTimeout, clearTimeout };
let requestCount = 0;

/** Calls `onEnd` when the application has ended the response. */
export function afterEnd(response: http.ServerResponse, onEnd: () => void): void {
  let hasEnded = false;
  patch(response, 'end', (end) => (...args) => {
    const result = end.apply(response, args);
    if (!hasEnded) current.run(undefined, onEnd);
    hasEnded = true;
    return result;
  });
}

/** Collects the calls that would deliver the answer. Returns a function that makes them. */
function holdAnswer({ request, response, injected }: Exchange, onHeld: () => void): () => void {
  const [object, name] = injected ? [response, 'emit'] : [request.socket, 'write'];
  const original: Method = Reflect.get(object, name);
  const held: unknown[][] = [];
  let isHolding = true;
  const hold: Method = (...args) => {
    const delivers = !injected || args[0] === 'finish' || args[0] === 'close';
    if (!isHolding || !delivers) return original.apply(object, args);
    if (held.push(args) === 1) onHeld();
    return true;
  };
  Reflect.set(object, name, hold);
  return () => {
    isHolding = false;
    if (Reflect.get(object, name) === hold) Reflect.set(object, name, original);
    for (const args of held.splice(0)) original.apply(object, args);
  };
}

function record({ server, request }: Exchange): Recorded {
  const { remoteAddress, remotePort, remoteFamily, localAddress, localPort } = request.socket;
  const encrypted = Reflect.get(request.socket, 'encrypted');
  const recording: Recorded = {
    work: newWork(`${agentId}.${++requestCount}`),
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

function observe(exchange: Exchange, ask: Remote<CommandMethods>, control: Control): Work {
  const { request, response, injected } = exchange;
  const recording = record(exchange);
  const { work, method, url, body } = recording;
  const known = { routed: injected ?? (request as Routed) };
  let bytes = 0;
  let isOpen = true;
  let timer: NodeJS.Timeout | undefined;
  seen.set(request, known);
  tap(request, (chunk) => {
    bytes += chunk?.length ?? 0;
    if (chunk !== null && bytes <= bodyBytesMax) body.push(chunk);
  });
  const abandon = (): void => {
    if (!isOpen) return;
    isOpen = false;
    work.isAnswered = true;
    deliver();
    ask('abandon', work.id).catch(() => {});
  };
  const release = holdAnswer(exchange, () => {
    timer = timers.setTimeout(abandon, streamMillis);
  });
  const deliver = (): void => {
    undelivered.delete(work);
    release();
  };
  undelivered.set(work, exchange.server);
  response.once('close', abandon);
  afterEnd(response, () => {
    if (!isOpen) return;
    isOpen = false;
    work.isAnswered = true;
    timers.clearTimeout(timer);
    recording.isLimited = /^(x-)?rate-?limit/im.test(Reflect.get(response, '_header'));
    const content = Buffer.concat(body);
    const answer = {
      status: response.statusCode,
      route: routeOf(method, url, known.routed) + mutationOf(content),
      path: url,
      secrets: secretsOf(request, url, content),
      obstacle: bytes > bodyBytesMax ? 'its body has more than 10 MB' : undefined,
    };
    control.keepAlive(ask('answered', work.id, answer)).then(deliver);
  });
  ask('begin', work.id).catch(() => {});
  return work;
}

/** The socket to the command keeps the process alive only while an answer is held back. */
class Control {
  readonly #socket: Socket;
  #open = 0;

  constructor(socket: Socket) {
    this.#socket = socket;
  }

  async keepAlive(until: Promise<unknown>): Promise<void> {
    if (this.#open++ === 0) this.#socket.ref();
    await until.catch(() => {});
    if (--this.#open === 0) this.#socket.unref();
  }
}

interface Fastify {
  readonly server: http.Server;
  addHook(name: string, hook: Method): void;
}

export function watchRequests(ask: Remote<CommandMethods>, socket: Socket): void {
  const control = new Control(socket);
  const serve = (exchange: Exchange, handle: () => void): void => {
    const repeated = repetitions.get(exchange.request.socket)?.(exchange.response);
    const work = repeated ?? observe(exchange, ask, control);
    if (repeated) seen.set(exchange.request, { routed: {} });
    emitWithin(exchange.request, () => work);
    if (repeated) current.run(work, handle);
    else afterPause(() => current.run(work, handle));
  };
  for (const { prototype } of [http.Server, https.Server])
    patch(
      prototype,
      'emit',
      (emit) =>
        function (this: http.Server, event, ...args) {
          const [request, response] = args;
          const isNew = event === 'request' && request?.socket && !seen.has(request);
          if (!isNew) return emit.call(this, event, ...args);
          serve({ server: this, request, response }, () => emit.call(this, event, ...args));
          return true;
        },
    );
  subscribe('fastify.initialization', (message) => {
    const { fastify } = message as { fastify: Fastify };
    fastify.addHook('onRequest', (injected, reply, done) => {
      const known = seen.get(injected.raw);
      const { server } = fastify;
      if (known === undefined)
        return serve({ server, request: injected.raw, response: reply.raw, injected }, done);
      known.routed = injected;
      done();
    });
  });
}
