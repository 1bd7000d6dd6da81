/**
 * The HTTP API of `lockstep run http --listen`: resources with validators and conditional requests.
 */
import type { HttpRequest, HttpResponse, HttpRoute, ListenScope } from 'lockstep/model';
import { http } from '../../impl/http/http.ts';
import type { Request, Response } from '../../impl/http/message.ts';
import { clients, server } from './scope.ts';

/** A real cluster, with or without the listener. A tick has 10 milliseconds by default. */
export const cluster = { clients, server, workMax: 100, hasLifecycle: true, secondTicks: 100 };

const path = '/resources/{name}';
const name = { name: 'name', in: 'path', example: 'list' } as const;
const body = { mediaType: 'text/plain', schema: { type: 'string' }, example: 'milk' };
const headers = { ETag: 'The version of the resource' };

const preconditions = [
  ['If-Match', 'ifMatch'],
  ['If-None-Match', 'ifNoneMatch'],
  ['If-Modified-Since', 'ifModifiedSince'],
  ['If-Unmodified-Since', 'ifUnmodifiedSince'],
] as const;

const problems = new Map([
  [404, 'the resource does not exist'],
  [412, 'a precondition is false'],
  [428, 'PUT and DELETE need If-Match, If-None-Match or If-Unmodified-Since'],
]);

const refusals = (...statuses: readonly number[]) =>
  Object.fromEntries(
    statuses.map((status) => [status, { description: `${problems.get(status)}` }]),
  );

function responseOf({ status, etag, lastModified, body: json }: Response): HttpResponse {
  const problem = problems.get(status);
  if (problem !== undefined) return { status, problem };
  const fields: [string, string][] = [];
  if (etag !== undefined) fields.push(['ETag', etag]);
  if (lastModified !== undefined) fields.push(['Last-Modified', lastModified]);
  // A cache may store the response, but must revalidate it.
  if (json !== undefined || status === 304) fields.push(['Cache-Control', 'no-cache']);
  return { status, headers: fields, json };
}

function handle(request: HttpRequest): ReturnType<HttpRoute['handle']> {
  const { method, parameters, text, header } = request;
  if (text === undefined) return { status: 400, problem: 'the body must be UTF-8' };
  // RFC 9110, section 14.5: the part would be taken for the whole resource.
  if (method === 'PUT' && header('Content-Range') !== undefined)
    return { status: 400, problem: 'a partial PUT is not supported' };
  const given = preconditions.flatMap(([field, key]) => {
    const value = header(field);
    return value === undefined ? [] : [[key, value]];
  });
  const operation: Request = {
    // The listener drops the content of a HEAD response, but needs it for Content-Length.
    method: method === 'HEAD' ? 'GET' : method,
    path: parameters.name as string,
    ...((method === 'POST' || method === 'PUT') && { body: text }),
    ...Object.fromEntries(given),
  };
  // RFC 9110, section 9.3.4: the text of a PUT is stored as a list, so a validator would not
  // describe what the client has.
  const ok = method === 'PUT' ? ({ status }: Response) => responseOf({ status }) : responseOf;
  return { operation, ok };
}

const changed = { description: 'The change is durable' };
const created = { description: 'The resource was created' };
const ifMatch = { name: 'If-Match', in: 'header', example: '*' } as const;

const routes: readonly HttpRoute[] = [
  {
    method: 'POST',
    path,
    summary: 'Append a text',
    parameters: [name],
    body,
    responses: { 200: { ...changed, headers }, 201: { ...created, headers }, ...refusals(412) },
    handle,
  },
  {
    method: 'GET',
    path,
    summary: 'Read the texts of a resource. Every method takes the preconditions of RFC 9110',
    parameters: [name, { name: 'If-None-Match', in: 'header', example: '"7"' }],
    responses: {
      200: {
        description: 'The texts',
        headers,
        json: { type: 'array', items: { type: 'string' } },
      },
      304: { description: 'The client has the current version', headers },
      ...refusals(404, 412),
    },
    handle,
  },
  {
    method: 'PUT',
    path,
    summary: 'Replace all texts with one. Use If-None-Match: * to create a resource',
    parameters: [name, ifMatch],
    body,
    responses: { 200: changed, 201: created, ...refusals(412, 428) },
    handle,
  },
  {
    method: 'DELETE',
    path,
    summary: 'Delete a resource',
    parameters: [name, ifMatch],
    responses: { 204: { description: 'The deletion is durable' }, ...refusals(404, 412, 428) },
    handle,
  },
];

export const listen: ListenScope = {
  protocol: (context) =>
    http({
      ...cluster,
      clients: [...clients, ...context.clients],
      secondTicks: 1000 / context.tickMillis,
      // The listener's own limit of 30 seconds includes the wait for a client.
      timeoutTicks: Math.ceil(25_000 / context.tickMillis),
      limitTicks: Math.ceil(20_000 / context.tickMillis),
      // A POST that crosses the closing of an idle connection has an unknown outcome, so
      // connections last a day.
      idleTicks: Math.ceil(86_400_000 / context.tickMillis),
    }),
  adapter: {
    type: 'http',
    routes,
    examples: [
      ['-d', 'milk', '/resources/list'],
      ['/resources/list'],
      ['-X', 'PUT', '-H', 'If-Match: "1"', '-d', 'tea', '/resources/list'],
    ],
  },
};
