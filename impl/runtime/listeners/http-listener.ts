/**
 * Serves an HTTP adapter over HTTP/1.1. node:http parses strictly and enforces the time limits. This file routes a
 * request, reads its body, runs its operation and frames the response.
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
import type { HttpAdapter, HttpRequest, HttpResponse, HttpRoute } from '../../adapter.ts';
import { type Fields, fieldOf } from '../../lib/http-fields/fields.ts';
import { messageOf } from '../file-calls.ts';
import {
  bodyBytesMax,
  headerBytesMax,
  headersOf,
  readBody,
  withoutFraming,
} from './http-message.ts';
import { findRoute } from './http-routes.ts';
import { problemMediaType, withDescription } from './openapi.ts';
import { bind, type Failure, responseTo, type Service, type ServiceOptions } from './service.ts';

export interface HttpOptions extends ServiceOptions {
  /** The title of the OpenAPI description. */
  readonly title: string;
  readonly tickMillis: number;
  /** The time in which a request must arrive whole. Default: 10 seconds. */
  readonly receiveMillis?: number;
}

/** A connection without any traffic is closed after this time, which is longer than an operation may take. */
const silenceMillis = 60_000;

const failureStatus = { invalid: 400, busy: 503, fail: 503, info: 504 } as const;

/** Rejects with the system's error if the address cannot be bound. */
export function listenHttp(adapter: HttpAdapter, options: HttpOptions): Promise<Service> {
  const { title, address, onWarning, receiveMillis = 10_000 } = options;
  const routes = withDescription(title, adapter.routes);
  const limits = {
    maxHeaderSize: headerBytesMax,
    requestTimeout: receiveMillis,
    headersTimeout: receiveMillis,
    connectionsCheckingInterval: receiveMillis / 10,
    keepAliveTimeout: 5_000,
  };
  const server = createServer(limits, async (message, out) => {
    try {
      send(out, await respond(message, routes, options));
    } catch (error) {
      onWarning(`the adapter failed on ${message.method} ${message.url}: ${messageOf(error)}`);
      send(out, { status: 500, problem: 'the adapter has failed' });
    }
  });
  server.timeout = silenceMillis;
  // By default, fields beyond a count are dropped silently. The size limit bounds them.
  server.maxHeadersCount = 0;
  return bind(server, address, onWarning);
}

async function respond(
  message: IncomingMessage,
  routes: readonly HttpRoute[],
  { clients, tickMillis }: HttpOptions,
): Promise<HttpResponse> {
  const { method = '', url = '' } = message;
  // The authority of an absolute target is ignored: the listener is no forward proxy (RFC 9112, section 3.2.2).
  const target = url.replace(/^https?:\/\/[^/?]*\/?/i, '/');
  const [path = ''] = target.split('?', 1);
  const found = findRoute(routes, method, path);
  if (!('route' in found)) return found;
  const isTooLarge = Number(message.headers['content-length']) > bodyBytesMax;
  const body = isTooLarge ? 'too large' : await readBody(message);
  if (body === 'too large')
    return { status: 413, problem: `a body may have at most ${bodyBytesMax} bytes` };
  if (body === 'incomplete') return { status: 400, problem: 'the body is incomplete' };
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
  return responseTo(found.route.handle(request), clients, failed);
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

/** The Content-Length. For HEAD it is that of the GET, which may be unknown (RFC 9110, section 8.6). */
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
