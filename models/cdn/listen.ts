/**
 * The CDN of `lockstep run cdn --listen`. It takes the requests of the listener of http-cache, and
 * has the same origin.
 */
import {
  type HttpAdapter,
  type HttpResponse,
  type ListenContext,
  type ListenScope,
  type NodeId,
  type Protocol,
  withSetup,
} from 'lockstep/model';
import { cdn } from '../../impl/cdn/cdn.ts';
import { defaultTuning } from '../../impl/cdn/options.ts';
import { type Message, ticks } from '../../impl/http-cache/message.ts';
import { complete } from '../../impl/lib/effects.ts';
import { listen as httpCache, originTicks } from '../http-cache/listen.ts';
import { withScaledTicks } from '../lib/clocks.ts';
import { replayed, type Setup } from './scopes.ts';

/** The nodes of a real cluster, with or without the listener. */
const cluster = {
  origin: 'origin',
  shield: 'shield',
  pops: [['e1', 'e2'], ['e3']],
  clients: ['alice', 'bob', 'carol'],
};

export const real: Setup = { ...replayed, settings: { ...cluster, ...defaultTuning } };

/** An outside origin may be slow. Each tier waits a second longer than the tier above it. */
const timeouts = {
  originTicks,
  shieldTicks: originTicks + 100,
  edgeTicks: originTicks + 200,
  purgeTicks: ticks.wait / 2,
  attemptsMax: 2,
};

type Client = ReturnType<Protocol['program']>;

/**
 * A client reports a 5xx response of its last edge only by its status. An outside client needs all
 * of it.
 */
function passingErrorsOn(client: Client): Client {
  return {
    ...client,
    receive(state, message: Message, now) {
      const step = client.receive(state, message, now);
      if (step === undefined || message.type !== 'Response') return step;
      const passed = complete({ type: 'ok', output: message.response });
      const effects = step.effects.map((one) => (one.kind === 'complete' ? passed : one));
      return { ...step, effects };
    },
  };
}

function protocol(context: ListenContext): Protocol {
  const clients = [...cluster.clients, ...context.clients];
  // The caches assume ticks of 10 milliseconds.
  const scaled = withScaledTicks(
    cdn({ ...cluster, ...timeouts, clients }),
    10 / context.tickMillis,
  );
  const origin = httpCache.protocol?.(context).program(cluster.origin);
  const program = (node: NodeId) => {
    if (context.clients.includes(node)) return passingErrorsOn(scaled.program(node));
    return (node === cluster.origin && origin) || scaled.program(node);
  };
  return withSetup({ ...scaled, program }, real);
}

const proxy = httpCache.adapter as HttpAdapter;

/** The client has timed out at its last edge. */
const otherwise = (): HttpResponse => ({ status: 504, problem: 'no edge has responded in time' });

const write = (text: string) => [
  '-X',
  'PUT',
  '-H',
  'Cache-Control: max-age=3600',
  '-d',
  text,
  '/news',
];

export const listen: ListenScope = {
  protocol,
  adapter: {
    ...proxy,
    routes: proxy.routes.map((route) => ({
      ...route,
      handle: (request) => ({ ...route.handle(request), otherwise }),
      summary:
        'Send a request through an edge and the shield. The method PURGE removes the page from all caches',
    })),
    examples: [write('first'), ['/news'], write('second'), ['-X', 'PURGE', '/news'], ['/news']],
  },
};
