/** The HTTP API of `lockstep run http --listen`: resources with ETags and conditional updates. */
import type { HttpRequest, HttpResponse, HttpRoute, ListenScope } from 'lockstep/model';
import { http } from '../../impl/http/http.ts';
import type { Request, Response } from '../../impl/http/message.ts';
import { matchesWeakly } from '../../impl/lib/http-fields/entity-tags.ts';
import { server } from './mapping.ts';

export const clients = ['alice', 'bob', 'carol'];

const path = '/resources/{name}';
const name = { name: 'name', in: 'path', example: 'list' } as const;
const body = { mediaType: 'text/plain', schema: { type: 'string' }, example: 'milk' };
const headers = { ETag: 'The version of the resource' };

const problems = new Map([
  [412, 'the resource has another ETag'],
  [428, 'a PUT needs If-Match'],
]);

function responseOf({ status, etag, body: json }: Response): HttpResponse {
  const problem = problems.get(status);
  if (problem !== undefined) return { status, problem };
  return { status, headers: etag === undefined ? [] : [['ETag', etag]], json };
}

function read({ parameters, header }: HttpRequest): ReturnType<HttpRoute['handle']> {
  return {
    operation: { method: 'GET', path: parameters.name as string } satisfies Request,
    ok: (response: Response) =>
      matchesWeakly(header('if-none-match') ?? '', response.etag)
        ? responseOf({ status: 304, etag: response.etag as string })
        : responseOf(response),
  };
}

function write({ method, parameters, text, header }: HttpRequest): ReturnType<HttpRoute['handle']> {
  if (text === undefined) return { status: 400, problem: 'the body must be UTF-8' };
  const ifMatch = header('if-match');
  // Ignoring a precondition would make a conditional write unconditional.
  if (header('if-none-match') !== undefined || (method === 'POST' && ifMatch !== undefined))
    return {
      status: 400,
      problem: 'the only supported precondition of a write is If-Match on PUT',
    };
  const operation = {
    method,
    path: parameters.name,
    body: text,
    ...(ifMatch !== undefined && { ifMatch }),
  };
  return { operation, ok: responseOf };
}

const routes: readonly HttpRoute[] = [
  {
    method: 'GET',
    path,
    summary: 'Read the texts of a resource. One that was never written is empty',
    parameters: [name, { name: 'If-None-Match', in: 'header', example: '"7"' }],
    responses: {
      200: {
        description: 'The texts',
        headers,
        json: { type: 'array', items: { type: 'string' } },
      },
      304: { description: 'The resource still has this ETag', headers },
    },
    handle: read,
  },
  {
    method: 'POST',
    path,
    summary: 'Append a text',
    parameters: [name],
    body,
    responses: { 200: { description: 'The text is durable', headers } },
    handle: write,
  },
  {
    method: 'PUT',
    path,
    summary: 'Replace all texts with one, if the resource has the given ETag',
    parameters: [name, { name: 'If-Match', in: 'header', required: true, example: '*' }],
    body,
    responses: {
      200: { description: 'The text is durable', headers },
      412: { description: 'The resource has another ETag' },
      428: { description: 'If-Match is missing' },
    },
    handle: write,
  },
];

export const listen: ListenScope = {
  protocol: (context) => http({ clients: [...clients, ...context.clients], server, workMax: 100 }),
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
