/**
 * The HTTP API of `lockstep run load-balancer --listen`. A response names the backend that has done
 * the work.
 */
import { type HttpRoute, type ListenScope, type NodeId, withSetup } from 'lockstep/model';
import { loadBalancer } from '../../impl/load-balancer/load-balancer.ts';
import type { Request } from '../../impl/load-balancer/message.ts';
import { replayed } from './scopes.ts';

const { setting } = replayed;

/**
 * A balancer may retry a GET at another backend, because it is idempotent. It never retries a POST.
 */
function routeOf(method: 'GET' | 'POST', summary: string): HttpRoute {
  return {
    method,
    path: '/work',
    summary,
    parameters: [
      {
        name: 'via',
        in: 'query',
        description: 'The balancer',
        example: 'l2',
        schema: { enum: setting.balancers, default: 'l1' },
      },
    ],
    ...(method === 'POST' && {
      body: { mediaType: '*/*', schema: { type: 'string' }, example: 'job' },
    }),
    responses: {
      200: {
        description: 'A backend has done the work',
        json: {
          type: 'object',
          required: ['backend'],
          properties: { backend: { enum: setting.backends } },
        },
      },
    },
    handle: ({ query, body }) => ({
      operation: { via: query('via') ?? 'l1', body, retry: method === 'GET' } satisfies Request,
      ok: (backend: NodeId) => ({ status: 200, json: { backend } }),
    }),
  };
}

export const listen: ListenScope = {
  protocol: ({ clients, secret, cryptography }) =>
    withSetup(
      loadBalancer({
        ...setting,
        clients: [...setting.clients, ...clients],
        queueMax: clients.length,
        seed: cryptography.hmac(secret, 'choice of backends'),
      }),
      replayed,
    ),
  adapter: {
    type: 'http',
    routes: [
      routeOf('GET', 'Do work that may be retried at another backend'),
      routeOf('POST', 'Do work at most once'),
    ],
    examples: [['/work'], ['-d', 'job', '/work?via=l2']],
  },
};
