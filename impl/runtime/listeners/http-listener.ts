/**
 * Serves an HTTP adapter over HTTP/1.1. node:http parses strictly and enforces the time limits.
 * This file routes a request, reads its body, runs its operation and frames the response.
 */
import { isUtf8 } from 'node:buffer';
import {
  createServer,
  type IncomingMessage,
  type ServerResponse,
  STATUS_CODES,
  validateHeaderName,
  validateHeaderValue,
} from 'node:http';
import type { Duplex } from 'node:stream';
import type { HttpAdapter, HttpRequest, HttpResponse, HttpRoute } from '../../adapter.ts';
import { type Fields, fieldOf } from '../../lib/http-fields/fields.ts';
import { messageOf } from '../file-calls.ts';
import { pendingMax } from './client-pool.ts';
import {
  bodyBytesMax,
  headerBytesMax,
  headersOf,
  readBody,
  withoutFraming,
} from './http-message.ts';
import { Pipeline } from './http-pipeline.ts';
import { findRoute } from './http-routes.ts';
import { problemMediaType, withDescription } from './openapi.ts';
import {
  bind,
  connectionsMax,
  type Failure,
  responseTo,
  type Service,
  type ServiceOptions,
} from './service.ts';

export interface HttpOptions extends ServiceOptions {
  /** The title of the OpenAPI description. */
  readonly title: string;
  readonly tickMillis: number;
  /** The time in which a request must arrive whole. Default: 10 seconds. */
  readonly receiveMillis?: number;
}

/**
 * A connection without any traffic is closed after this time, which is longer than an operation may
 * take.
 */
const silenceMillis = 60_000;

/**
 * Connections beyond `connectionsMax` get a 503, and those beyond this limit are closed at once.
 */
const acceptedMax = 4_096;

/**
 * RFC 3986, section 3.2.2: an IP literal or a registered name, which may be empty, and an optional
 * port.
 */
const hostPattern = /^(\[[\w.:~!$&'()*+,;=%-]+\]|([\w.~!$&'()*+,;=-]|%[\da-f]{2})*)(:\d*)?$/i;
const requestLinePattern = /^[\w!#$%&'*+.^`|~-]+ \S+ HTTP\/1\.\d\r\n/;

const failureStatus = { invalid: 400, busy: 503, fail: 503, info: 504 } as const;

/** Rejects with the system's error if the address cannot be bound. */
export function listenHttp(adapter: HttpAdapter, options: HttpOptions): Promise<Service> {
  const { title, address, clients, onWarning, receiveMillis = 10_000 } = options;
  const routes = withDescription(title, adapter.routes);
  const limits = {
    maxHeaderSize: headerBytesMax,
    requestTimeout: receiveMillis,
    headersTimeout: receiveMillis,
    connectionsCheckingInterval: receiveMillis / 10,
    keepAliveTimeout: 5_000,
  };
  const pipelines = new WeakMap<Duplex, Pipeline>();
  const served = new Set<Duplex>();
  let waiting = 0;
  const serve = (message: IncomingMessage, out: ServerResponse): void =>
    pipelines.get(message.socket)?.add(out, async (turn) => {
      if (!served.has(message.socket)) return refuseConnection(message, out);
      try {
        const read = await readRequest(message, routes, options.tickMillis);
        if (read === 'incomplete') return;
        if (!('route' in read)) return send(out, read);
        if (waiting >= pendingMax)
          return send(out, { status: 503, problem: `${pendingMax} requests are waiting` });
        waiting += 1;
        const mayRun = await turn();
        waiting -= 1;
        if (mayRun) send(out, await responseTo(read.route.handle(read.request), clients, failed));
      } catch (error) {
        onWarning(`the adapter failed on ${message.method} ${message.url}: ${messageOf(error)}`);
        send(out, { status: 500, problem: 'the adapter has failed' });
      }
    });
  const server = createServer({ ...limits, requireHostHeader: false }, serve);
  server.on('connection', (socket) => {
    pipelines.set(socket, new Pipeline());
    if (served.size < connectionsMax) served.add(socket.once('close', () => served.delete(socket)));
  });
  server.on('checkExpectation', (_, out) =>
    send(out, { status: 417, problem: 'the only supported expectation is 100-continue' }),
  );
  server.on('clientError', (error, socket) =>
    endWith(socket, pipelines.get(socket), parseProblem(error, receiveMillis)),
  );
  server.on('connect', (_, socket) => {
    // node:http has removed its own listeners from this socket.
    socket.on('error', () => {}).on('timeout', () => socket.destroy());
    endWith(socket, pipelines.get(socket), { status: 501, problem: 'CONNECT is not supported' });
  });
  // A client may close its sending side, and still wait for its responses (RFC 9112, section 9.6).
  Object.assign(server, { httpAllowHalfOpen: true });
  server.maxConnections = acceptedMax;
  server.timeout = silenceMillis;
  // By default, fields beyond a count are dropped silently. The size limit bounds them.
  server.maxHeadersCount = 0;
  return bind(server, address, onWarning);
}

/**
 * The body is read first: closing a connection with unread bytes resets it, and the client would
 * lose the response.
 */
function refuseConnection(message: IncomingMessage, out: ServerResponse): void {
  out.shouldKeepAlive = false;
  const problem = `${connectionsMax} connections are open`;
  message.resume().once('end', () => send(out, { status: 503, problem }));
}

/** Sends the last response of a connection, after those to its earlier requests. */
function endWith(socket: Duplex, pipeline: Pipeline | undefined, response: HttpResponse): void {
  // Otherwise the end of the input would close the connection before the error is sent.
  socket.pause();
  pipeline?.fail((isAnswered) => {
    if (isAnswered || !socket.writable) socket.destroy();
    else socket.end(rawResponse(response), () => socket.destroy());
  });
}

interface RoutedRequest {
  readonly route: HttpRoute;
  readonly request: HttpRequest;
}

/**
 * The request with its route, or the response that refuses it. If the body is cut off,
 * `clientError` responds.
 */
async function readRequest(
  message: IncomingMessage,
  routes: readonly HttpRoute[],
  tickMillis: number,
): Promise<RoutedRequest | HttpResponse | 'incomplete'> {
  const refusal = headerProblem(message);
  if (refusal !== undefined) return refusal;
  const { method = '', url = '' } = message;
  // The authority of an absolute target is ignored: the listener is no forward proxy (RFC 9112,
  // section 3.2.2).
  const target = url.replace(/^https?:\/\/[^/?]*\/?/i, '/');
  const [path = ''] = target.split('?', 1);
  const found = findRoute(routes, method, path);
  if (!('route' in found)) return found;
  const isTooLarge = Number(message.headers['content-length']) > bodyBytesMax;
  const body = isTooLarge ? 'too large' : await readBody(message);
  if (body === 'too large')
    return { status: 413, problem: `a body may have at most ${bodyBytesMax} bytes` };
  if (body === 'incomplete') return body;
  const headers = headersOf(message);
  const query = new URLSearchParams(target.slice(path.length));
  const request: HttpRequest = {
    method,
    target,
    parameters: found.parameters,
    headers,
    body: body.toString('latin1'),
    text: isUtf8(body) ? body.toString() : undefined,
    tickMillis,
    header: (name) => fieldOf(headers, name.toLowerCase()),
    query: (name) => query.get(name) ?? undefined,
  };
  return { route: found.route, request };
}

/** RFC 9112, sections 3.2 and 6.1. */
function headerProblem({
  headersDistinct,
  httpVersion,
}: IncomingMessage): HttpResponse | undefined {
  const { host = [], 'transfer-encoding': codings } = headersDistinct;
  if (host.length > 1 || (host.length === 0 && httpVersion !== '1.0'))
    return { status: 400, problem: 'a request must have exactly one Host field' };
  if (!hostPattern.test(host[0] ?? ''))
    return { status: 400, problem: 'the Host field must be a host with an optional port' };
  if (codings !== undefined && codings.join().toLowerCase() !== 'chunked')
    return { status: 501, problem: 'the only supported transfer coding is chunked' };
  return undefined;
}

interface ParseError extends NodeJS.ErrnoException {
  readonly rawPacket?: Buffer;
  readonly bytesParsed?: number;
}

/**
 * node:http knows a fixed list of methods, and gives the same error for another one as for text
 * that is not HTTP.
 */
function isUnknownMethod({ code, rawPacket, bytesParsed = 0 }: ParseError): boolean {
  if (code !== 'HPE_INVALID_METHOD' || rawPacket === undefined) return false;
  const start = rawPacket.subarray(0, bytesParsed).lastIndexOf('\n') + 1;
  return requestLinePattern.test(rawPacket.toString('latin1', start));
}

function parseProblem(error: ParseError, receiveMillis: number): HttpResponse {
  const { code, message } = error;
  if (isUnknownMethod(error)) return { status: 501, problem: 'the method is not supported' };
  if (code === 'ERR_HTTP_REQUEST_TIMEOUT')
    return { status: 408, problem: `a request must arrive within ${receiveMillis / 1000} seconds` };
  if (code === 'HPE_HEADER_OVERFLOW')
    return { status: 431, problem: `a header may have at most ${headerBytesMax} bytes` };
  return { status: code === 'HPE_CHUNK_EXTENSIONS_OVERFLOW' ? 413 : 400, problem: message };
}

/** For a request that has no `ServerResponse`. */
function rawResponse(response: HttpResponse): Buffer {
  const [content, mediaType] = contentOf(response);
  const head = [
    `HTTP/1.1 ${response.status} ${STATUS_CODES[response.status]}`,
    `Date: ${new Date().toUTCString()}`,
    `Content-Type: ${mediaType}`,
    `Content-Length: ${content.length}`,
    'Connection: close',
  ];
  return Buffer.concat([Buffer.from(`${head.join('\r\n')}\r\n\r\n`), content]);
}

function failed({ type, reason }: Failure): HttpResponse {
  return { status: failureStatus[type], problem: reason };
}

function contentOf({ status, json, problem, body = '' }: HttpResponse): readonly [Buffer, string?] {
  const asJson = (value: unknown): Buffer => Buffer.from(`${JSON.stringify(value)}\n`);
  if (problem !== undefined)
    return [
      asJson({ title: STATUS_CODES[status] ?? 'Error', status, detail: problem }),
      problemMediaType,
    ];
  if (json !== undefined) return [asJson(json), 'application/json'];
  // A program may have put text beyond Latin-1 there, for example from `lockstep call`.
  return [Buffer.from(body, /[\u0100-\uffff]/.test(body) ? 'utf8' : 'latin1')];
}

/** Throws, before anything is written, if the response is not valid HTTP. */
function send(out: ServerResponse, response: HttpResponse): void {
  const { status, headers = [] } = response;
  if (!Number.isInteger(status) || status < 200 || status > 999)
    throw new RangeError(`${status} is not a final status`);
  const [content, mediaType] = contentOf(response);
  const fields: [string, string][] = withoutFraming(headers).map(([name, value]) => [name, value]);
  if (mediaType !== undefined && fieldOf(fields, 'content-type') === undefined)
    fields.push(['Content-Type', mediaType]);
  const length = lengthOf(out.req.method, status, content, headers);
  if (length !== undefined) fields.push(['Content-Length', length]);
  for (const [name, value] of fields) {
    validateHeaderName(name);
    validateHeaderValue(name, value);
  }
  out.writeHead(status, fields.flat()).end(content);
}

/**
 * The Content-Length. For HEAD it is that of the GET, which may be unknown (RFC 9110, section 8.6).
 */
function lengthOf(
  method: string | undefined,
  status: number,
  content: Buffer,
  headers: Fields,
): string | undefined {
  if (status === 204 || status === 304) return undefined;
  if (method !== 'HEAD' || content.length > 0) return String(content.length);
  return /^\d+$/.exec(fieldOf(headers, 'content-length') ?? '')?.[0];
}
