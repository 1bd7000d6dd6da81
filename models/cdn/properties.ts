/**
 * Requirements that the specifications leave out: failover, forwarding, the URIs of purges, limits
 * and timeouts.
 */
import {
  type BoundRule,
  type NodeChecks,
  type NodeId,
  type NodeStep,
  nodeInvariant,
  notBefore,
  type StepProperty,
  stepProperty,
  type TimedProperty,
  type TimedStep,
  timerBounds,
  within,
} from 'lockstep/model';
import type { Client } from '../../impl/cdn/client.ts';
import type { Edge } from '../../impl/cdn/edge.ts';
import type { Message, MessageOf, Routed } from '../../impl/cdn/message.ts';
import { type CdnSettings, serversOf } from '../../impl/cdn/options.ts';
import type { Server } from '../../impl/cdn/server.ts';
import type { Shield } from '../../impl/cdn/shield.ts';
import { honestAge } from '../lib/honest-age.ts';
import { observing } from '../lib/observing.ts';
import { messageReaders, outcomeIn } from '../lib/step-io.ts';
import { retriesMax, type Setup } from './scopes.ts';

const { sent, received } = messageReaders<Message>();

const payloadsSent = (step: NodeStep): readonly Routed[] =>
  sent(step, 'Request', 'Response', 'Purge', 'PurgeAck');

const finalDest = (message: Routed): NodeId => message.detour?.to ?? message.dest;

/** The message of this type that ends its way in the step. */
function arrival<Type extends Routed['type']>(step: NodeStep, type: Type) {
  const message = received(step, type);
  return message && finalDest(message as Routed) === step.node ? message : undefined;
}

function clientProperties({ pops, clients }: CdnSettings): readonly StepProperty[] {
  return [
    stepProperty(
      'a request goes to the closest PoP first',
      ({ event }) => event.type === 'call',
      (step) => {
        const closest = pops[clients.indexOf(step.node) % pops.length];
        return sent(step, 'Request').every(({ dest }) => closest?.includes(dest));
      },
    ),
    stepProperty<Client>(
      'a write is not repeated, and is never reported as not done',
      ({ before }) => ['PUT', 'DELETE'].includes(before.open?.request.method ?? ''),
      (step) => sent(step, 'Request').length === 0 && outcomeIn(step)?.type !== 'fail',
    ),
    stepProperty<Client>(
      'a call succeeds only with a response to its own request, and never with a 5xx',
      (step) => outcomeIn(step)?.type === 'ok',
      (step) => {
        const reply = received(step, 'Response');
        return reply?.id === `${step.before.number}` && reply.response.status < 500;
      },
    ),
  ];
}

function serverProperties(settings: CdnSettings): readonly StepProperty[] {
  const { shield } = settings;
  const servers = serversOf(settings);
  return [
    stepProperty<Server>(
      'a message leaves for the next hop of its route, or else directly',
      (step) => servers.includes(step.node) && payloadsSent(step).length > 0,
      (step) =>
        payloadsSent(step).every((message) => {
          const to = finalDest(message);
          return message.dest === (step.after.overlay.router.routes.get(to)?.next ?? to);
        }),
    ),
    stepProperty<Shield>(
      'a batch has the URIs of its entries, in order',
      (step) =>
        step.node === shield &&
        arrival(step, 'Purge') === received(step, 'Purge') &&
        sent(step, 'Purge').length > 0,
      (step) =>
        sent(step, 'Purge').every(({ after, uris }) =>
          uris.every((uri, at) => uri === step.after.log.get(after + at + 1)),
        ),
    ),
    stepProperty<Edge>(
      'an edge removes exactly the pages of the new purges, or all pages after a gap',
      (step) => arrival(step, 'Purge') !== undefined,
      (step) => {
        const { after, uris, truncated } = arrival(step, 'Purge') as MessageOf<'Purge'>;
        const { applied, cache: old } = step.before;
        const isPurged = (uri: string): boolean =>
          (truncated && applied < after) ||
          uris.some((other, at) => other === uri && after + at + 1 > applied);
        const { pages, open } = step.after.cache;
        return (
          [...old.pages.keys()].every((uri) => pages.has(uri) !== isPurged(uri)) &&
          [...old.open].every(
            ([id, { good, request }]) => open.get(id)?.good === (good && !isPurged(request.uri)),
          )
        );
      },
    ),
  ];
}

/** No state of the overlay excuses an edge from this. */
function edgeAvailability({ pops }: CdnSettings): StepProperty {
  const edges = pops.flat();
  return stepProperty<Edge>(
    'an edge answers a request or lets it wait for a fill, even without a route',
    (step) => edges.includes(step.node) && arrival(step, 'Request') !== undefined,
    (step) => {
      const request = arrival(step, 'Request') as MessageOf<'Request'>;
      const client = request.source;
      const isAnswered = sent(step, 'Response').some(
        ({ dest, id }) => dest === client && id === request.id,
      );
      const isWaiting = [...step.after.cache.open.values()].some(({ askers }) =>
        askers.some(({ node, id }) => node === client && id === request.id),
      );
      return isAnswered || isWaiting || `${step.node} ignores the request of ${client}`;
    },
  );
}

/** Otherwise a late reply from before a restart would be taken for the reply to a later message. */
const uniqueNames = observing('a node never gives two requests or probes the same name', () => {
  const names = new Set<string>();
  return (step) => {
    const given = received(step, 'Request');
    if (given !== undefined && finalDest(given) !== step.node) return undefined;
    for (const message of sent(step, 'Request', 'Probe')) {
      const own = message.type === 'Probe' ? `${message.probe} to ${message.dest}` : message.id;
      const name = `the ${message.type} ${own} of ${step.node}`;
      if (names.has(name)) return `${name} is sent twice`;
      names.add(name);
    }
    return true;
  };
});

function linkFailures({ lossesMax }: CdnSettings): TimedProperty {
  return observing('a link is down after `lossesMax` lost probes in a row, and no sooner', () => {
    const unanswered = new Map<string, { probe: string; count: number }>();
    return (given) => {
      const step = given as TimedStep<Server>;
      const { node, before, after } = step;
      for (const { dest, probe } of sent(step, 'Probe')) {
        const lost = unanswered.get(`${node} ${dest}`)?.count ?? 0;
        unanswered.set(`${node} ${dest}`, { probe, count: lost + 1 });
        const [wasUp, isUp] = [before, after].map((state) => state?.overlay.router.costs.has(dest));
        if (wasUp && isUp === lost >= lossesMax)
          return `${node} has ${dest} as ${isUp ? 'up' : 'down'} after ${lost} lost probes`;
      }
      const { source = '', probe } = received(step, 'ProbeReply') ?? {};
      const last = unanswered.get(`${node} ${source}`);
      if (last === undefined || last.probe !== probe || before?.overlay.round === 0)
        return undefined;
      unanswered.delete(`${node} ${source}`);
      return after?.overlay.router.costs.has(source) !== false || `${source} replies, but is down`;
    };
  });
}

export function checks({ settings, isPartial }: Setup): NodeChecks {
  if (isPartial) return {};
  const { shield, capacity, logMax, edgeTicks, purgeTicks, originTicks, shieldTicks } = settings;
  const servers = serversOf(settings);
  const atServer = (_: unknown, node: NodeId): boolean => servers.includes(node);
  const atShield = (_: unknown, node: NodeId): boolean => node === shield;
  const fills: BoundRule<Server> = {
    appliesTo: atServer,
    pending: ({ cache }) => cache.open.keys(),
    ticks: ({ self }) => (self === shield ? originTicks : shieldTicks),
  };
  return {
    invariants: [
      nodeInvariant<Server>(
        'a cache holds at most `capacity` pages',
        atServer,
        ({ cache }) => cache.pages.size <= capacity,
      ),
      nodeInvariant<Shield>('the purge log is bounded', atShield, ({ log }) => log.size <= logMax),
    ],
    stepProperties: [
      ...clientProperties(settings),
      ...serverProperties(settings),
      edgeAvailability(settings),
      timerBounds({
        timeout: [edgeTicks, edgeTicks],
        purge: [purgeTicks, purgeTicks],
        probe: settings.probeTicks,
      }),
    ],
    timed: [
      within('a fill ends within its timeout', fills),
      notBefore('a fill does not time out early', {
        ...fills,
        forbids: ({ event }) => event.type === 'timer' && event.timer.replace('wait ', ''),
      }),
      within<Shield>('a PURGE request ends within its timeout', {
        appliesTo: atShield,
        pending: ({ waiting }) => waiting.keys(),
        ticks: purgeTicks,
      }),
      within<Shield>('an edge that is behind gets a batch within the longest backoff', {
        appliesTo: atShield,
        pending: ({ head, cursors }) =>
          [...cursors].flatMap(([edge, { acked, retries }]) =>
            acked < head && retries < retriesMax ? [edge] : [],
          ),
        closes: (step) => sent(step, 'Purge').map(finalDest),
        ticks: 4 * settings.retryTicks,
      }),
      linkFailures(settings),
      uniqueNames,
      honestAge,
    ],
  };
}
