/** The CDN of `lockstep run cdn --listen`. It takes the requests of the listener of http-cache, and has the same origin. */
import type {
  HttpAdapter,
  HttpResponse,
  ListenContext,
  ListenScope,
  NodeId,
  Protocol,
} from 'lockstep/model';
import { cdn } from '../../impl/cdn/cdn.ts';
import { ticks } from '../../impl/http-cache/message.ts';
import { listen as httpCache } from '../http-cache/listen.ts';
import { withScaledTimers } from '../lib/rewritten-effects.ts';

/** The nodes of a real cluster, with or without the listener. */
export const cluster = {
  origin: 'origin',
  shield: 'shield',
  pops: [['e1', 'e2'], ['e3']],
  clients: ['alice', 'bob', 'carol'],
};

/** An outside origin may be slow. Each tier waits for two timeouts of the tier above it, or for one at the clients. */
const timeouts = {
  originTicks: ticks.wait / 2,
  shieldTicks: ticks.wait + ticks.second,
  edgeTicks: ticks.wait + 2 * ticks.second,
  purgeTicks: ticks.wait / 2,
  attemptsMax: 2,
};

function protocol(context: ListenContext): Protocol {
  const clients = [...cluster.clients, ...context.clients];
  // The caches assume ticks of 10 milliseconds.
  const scaled = withScaledTimers(
    cdn({ ...cluster, ...timeouts, clients }),
    10 / context.tickMillis,
  );
  const origin = httpCache.protocol?.(context).program(cluster.origin);
  const program = (node: NodeId) => (node === cluster.origin && origin) || scaled.program(node);
  return { ...scaled, program };
}

const proxy = httpCache.adapter as HttpAdapter;

/** A client reports the last 5xx response only by its status. */
function otherwise({ reason }: { readonly reason: string }): HttpResponse | undefined {
  const [, status] = /^status (5\d\d)$/.exec(reason) ?? [];
  return status === undefined
    ? undefined
    : { status: Number(status), problem: `the CDN got ${reason}` };
}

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
