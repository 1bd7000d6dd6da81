/**
 * The OpenAPI 3.1 description of an HTTP adapter's routes, including the errors that the listener
 * itself returns.
 */
import type { HttpRoute } from '../../adapter.ts';
import { methodsOf } from './http-routes.ts';

type Responses = HttpRoute['responses'];

export const problemMediaType = 'application/problem+json';

const problemSchema = {
  type: 'object',
  required: ['title', 'status', 'detail'],
  properties: {
    title: { type: 'string' },
    status: { type: 'integer' },
    detail: { type: 'string' },
  },
};

const listenerErrors: Responses = {
  400: { description: 'The request is malformed' },
  413: { description: 'The body is too large' },
  500: { description: 'The adapter has failed' },
  503: { description: 'The operation has not taken effect' },
  504: { description: 'It is unknown whether the operation takes effect' },
};

/** The routes, preceded by the one that serves their description. */
export function withDescription(title: string, routes: readonly HttpRoute[]): readonly HttpRoute[] {
  const own: HttpRoute = {
    method: 'GET',
    path: '/openapi.json',
    summary: 'This description',
    responses: { 200: { description: 'An OpenAPI 3.1 document', json: { type: 'object' } } },
    handle: () => ({ status: 200, json: descriptionOf(title, all) }),
  };
  const all = [own, ...routes];
  return all;
}

function descriptionOf(title: string, routes: readonly HttpRoute[]): object {
  const paths = new Map<string, Map<string, object>>();
  for (const route of routes) {
    const path = route.path.replace('+}', '}');
    const operations = paths.get(path) ?? new Map<string, object>();
    paths.set(path, operations);
    for (const method of methodsOf(route).map((name) => name.toLowerCase()))
      if (!operations.has(method)) operations.set(method, operationOf(route, method));
  }
  const hasBearer = routes.some(({ security }) => security === 'bearer');
  return {
    openapi: '3.1.0',
    info: { title, version: '1' },
    paths: Object.fromEntries([...paths].map(([path, all]) => [path, Object.fromEntries(all)])),
    components: {
      schemas: { Problem: problemSchema },
      ...(hasBearer && { securitySchemes: { bearer: { type: 'http', scheme: 'bearer' } } }),
    },
  };
}

function operationOf(route: HttpRoute, method: string): object {
  const { summary, parameters = [], body, security, responses } = route;
  // An exact status hides a range, so the listener's error must keep the content that the range
  // allows.
  const errors = Object.entries(listenerErrors).map(
    ([status, error]) =>
      [status, { ...(responses[`${status[0]}XX`] ?? responses.default), ...error }] as const,
  );
  const described = [...errors, ...Object.entries(responses)].map(([status, response]) => [
    status,
    responseOf(status, response, method),
  ]);
  const takesBody = body !== undefined && ['post', 'put', 'patch'].includes(method);
  return {
    summary,
    parameters: parameters.map((parameter) => ({
      schema: { type: 'string' },
      ...parameter,
      ...(parameter.in === 'path' && { required: true }),
    })),
    ...(takesBody && {
      requestBody: {
        content: { [body.mediaType]: { schema: body.schema, example: body.example } },
      },
    }),
    ...(security !== undefined && { security: [{ [security]: [] }] }),
    responses: Object.fromEntries(described),
  };
}

function responseOf(status: string, response: Responses[string], method: string): object {
  const { description, json, mediaType, headers = {} } = response;
  const content = {
    ...(json !== undefined && { 'application/json': { schema: json } }),
    ...(mediaType !== undefined && { [mediaType]: {} }),
    ...(!/^[123]/.test(status) && {
      [problemMediaType]: { schema: { $ref: '#/components/schemas/Problem' } },
    }),
  };
  const fields = Object.entries(headers).map(([name, text]) => [
    name,
    { description: text, required: true, schema: { type: 'string' } },
  ]);
  return {
    description,
    ...(fields.length > 0 && { headers: Object.fromEntries(fields) }),
    ...(method !== 'head' && Object.keys(content).length > 0 && { content }),
  };
}
