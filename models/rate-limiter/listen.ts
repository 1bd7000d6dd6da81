/**
 * The HTTP API of `lockstep run rate-limiter --listen`: one endpoint for each algorithm, which
 * answers 200 or 429.
 */
import type { HttpRoute, ListenScope, NodeId } from 'lockstep/model';
import type { Answer, Setting, Take } from '../../impl/rate-limiter/message.ts';
import { withScaledTicks } from '../lib/clocks.ts';
import { clusterOf, replayed } from './scopes.ts';

/** The limiters count in quarters of a second. This is their tick in those of the runtime. */
const tickOf = (tickMillis: number): number => Math.ceil(250 / tickMillis);

interface Endpoint {
  readonly name: string;
  readonly summary: string;
  readonly at: readonly NodeId[];
  readonly tokensMax: number;
  /**
   * The ticks after which a denied request passes at the latest, for limiters that do not compute
   * them.
   */
  readonly waitMax?: number;
}

function routeOf({ name, summary, at, tokensMax, waitMax = 0 }: Endpoint): HttpRoute {
  return {
    method: 'POST',
    path: `/${name}/{key}`,
    summary,
    parameters: [
      { name: 'key', in: 'path', example: 'alice' },
      {
        name: 'tokens',
        in: 'query',
        example: 1,
        schema: { type: 'integer', minimum: 1, maximum: tokensMax, default: 1 },
      },
    ],
    responses: {
      200: {
        description: 'The request may pass',
        json: { type: 'object', required: ['passed'], properties: { passed: { const: true } } },
      },
      429: {
        description: 'The key has exceeded its limit',
        headers: {
          'Retry-After': 'The seconds after which the request passes, if the key makes no other',
        },
      },
    },
    handle({ parameters, query, tickMillis }) {
      const text = query('tokens') ?? '1';
      if (!/^[1-9]\d*$/.test(text) || Number(text) > tokensMax)
        return { status: 400, problem: `tokens must be an integer from 1 to ${tokensMax}` };
      return {
        operation: {
          type: 'take',
          key: parameters.key as string,
          tokens: Number(text),
        } satisfies Take,
        at,
        ok(answer: Answer) {
          if (answer === 'passed') return { status: 200, json: { passed: true } };
          const ticks = answer === 'denied' ? waitMax : answer.wait;
          // Timers fire up to 10 % late.
          const seconds = Math.ceil((1.1 * ticks * tickOf(tickMillis) * tickMillis) / 1000);
          return {
            status: 429,
            headers: [['Retry-After', `${seconds}`]],
            problem: 'the key has exceeded its limit',
          };
        },
      };
    },
  };
}

/**
 * A token every two seconds. `rate.tokens` is the unit of the store's records, so it stays that of
 * `base`.
 */
export function listenWith(base: Setting): ListenScope {
  const tokenTicks = 8;
  const rate = { tokens: base.rate.tokens, ticks: base.rate.tokens * tokenTicks, burst: 5 };
  const setting: Setting = { ...base, rate, keysMax: 1_000, reportTicks: 1 };
  const { limiters, share, reportTicks } = setting;
  const endpoints: readonly Endpoint[] = [
    { name: 'bucket', summary: 'Take from a token bucket', at: ['bucket'], tokensMax: rate.burst },
    {
      name: 'window',
      summary: 'Take from a sliding window',
      at: ['window'],
      tokensMax: rate.tokens,
      waitMax: 2 * rate.ticks,
    },
    {
      name: 'shared',
      summary: 'Take from a limit that several limiters share, each of them in turn',
      at: limiters,
      tokensMax: share,
      waitMax: limiters.length * share * tokenTicks + 2 * reportTicks,
    },
  ];
  return {
    protocol: ({ tickMillis }) =>
      withScaledTicks(clusterOf({ ...replayed, ...setting }), tickOf(tickMillis)),
    adapter: {
      type: 'http',
      routes: endpoints.map(routeOf),
      examples: [
        ['-X', 'POST', '/bucket/alice?tokens=5'],
        ['-X', 'POST', '/bucket/alice?tokens=5'],
        ['-X', 'POST', '/shared/alice'],
      ],
    },
  };
}
