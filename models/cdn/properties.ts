/** What the specifications leave out: placement and failover, forwarding, the URIs in the purge log, and the limits. */
import {
  type NodeId,
  type NodeInvariant,
  type NodeStep,
  nodeInvariant,
  type StepProperty,
  sameData,
  stepProperty,
} from 'lockstep/model';
import type { Client } from '../../impl/cdn/client.ts';
import type { Edge } from '../../impl/cdn/edge.ts';
import type { Message, MessageOf, Routed } from '../../impl/cdn/message.ts';
import { type CdnSettings, serversOf } from '../../impl/cdn/options.ts';
import type { Server } from '../../impl/cdn/server.ts';
import type { Shield } from '../../impl/cdn/shield.ts';
import { ownersOnRing, ringOf } from '../../impl/consistent-hashing/ring.ts';
import type { Request } from '../../impl/http-cache/message.ts';
import { messageReaders, outcomeIn } from '../lib/step-io.ts';

const { sent, received } = messageReaders<Message>();

const payloadsSent = (step: NodeStep): readonly Routed[] =>
  sent(step, 'Request', 'Response', 'Purge', 'PurgeAck');

export const finalDest = (message: Routed): NodeId => message.detour?.to ?? message.dest;

/** The message of this type that ends its way in the step. */
function arrival<Type extends Routed['type']>(step: NodeStep, type: Type) {
  const message = received(step, type);
  return message && finalDest(message as Routed) === step.node ? message : undefined;
}

export function invariantsOf(settings: CdnSettings): readonly NodeInvariant[] {
  const { shield, capacity, logMax } = settings;
  const servers = serversOf(settings);
  return [
    nodeInvariant<Server>(
      'a cache holds at most `capacity` pages',
      (_, node) => servers.includes(node),
      ({ cache }) => cache.pages.size <= capacity,
    ),
    nodeInvariant<Shield>(
      'the log holds the last `logMax` purges',
      (_, node) => node === shield,
      ({ head, log }) =>
        log.size === Math.min(head, logMax) &&
        [...log.keys()].every((index) => index <= head && index > head - logMax),
    ),
  ];
}

function clientProperties({ pops, clients, attemptsMax }: CdnSettings): readonly StepProperty[] {
  const rings = pops.map((members) => ringOf(members, 64));
  const edgesFor = (client: NodeId, { method, uri }: Request): readonly NodeId[] =>
    pops
      .flatMap((_, distance) => {
        const at = (clients.indexOf(client) + distance) % pops.length;
        const members = pops[at] ?? [];
        return ownersOnRing(rings[at] ?? [], uri, { members, copies: members.length });
      })
      .slice(0, method === 'PUT' || method === 'DELETE' ? 1 : attemptsMax);
  const tries = (step: NodeStep<Client>, request: Request, edges: readonly NodeId[]): boolean => {
    const [attempt, ...more] = sent(step, 'Request');
    const fields = attempt?.request.fields.filter(([name]) => name !== 'X-Request-Id');
    return (
      more.length === 0 &&
      sameData({ ...attempt?.request, fields }, request) &&
      sameData([attempt?.dest, ...(step.after.open?.fallbacks ?? [])], edges)
    );
  };
  return [
    stepProperty<Client>(
      'a request goes to the owner of its URI in the closest PoP, and a write has no fallback',
      ({ event }) => event.type === 'call',
      (step) => {
        const request = ('operation' in step.event && step.event.operation) as Request;
        return tries(step, request, edgesFor(step.node, request));
      },
    ),
    stepProperty<Client>(
      'a client returns the response to its current attempt, and fails only after its last edge',
      ({ node, event }) => clients.includes(node) && event.type !== 'call',
      (step) => {
        const { open, number } = step.before;
        const reply = received(step, 'Response');
        if (open === undefined || (reply !== undefined && reply.id !== `${number}`))
          return step.effects.length === 0 && step.event.type === 'deliver';
        if (reply !== undefined && reply.response.status < 500)
          return sameData(outcomeIn(step), { type: 'ok', output: reply.response });
        if (open.fallbacks.length > 0)
          return step.after.number > number && tries(step, open.request, open.fallbacks);
        const isRead = ['GET', 'HEAD'].includes(open.request.method);
        return outcomeIn(step)?.type === (isRead ? 'fail' : 'info');
      },
    ),
  ];
}

function overlayProperties(settings: CdnSettings): readonly StepProperty[] {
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
    stepProperty<Server>(
      'a relay passes a message on unchanged, and keeps nothing of it',
      ({ event, node }) => event.type === 'deliver' && finalDest(event.message as Routed) !== node,
      (step) => {
        const content = ({ source, dest, detour, ...rest }: Routed) => ({
          ...rest,
          ...(detour ?? { from: source, to: dest }),
        });
        const given = ('message' in step.event && step.event.message) as Routed;
        const isPassedOn = sameData(payloadsSent(step).map(content), [content(given)]);
        return isPassedOn && sameData(step.before, step.after);
      },
    ),
    stepProperty<Server>(
      'every probe is answered on its own link',
      (step) => received(step, 'Probe') !== undefined,
      (step) => {
        const { source: dest, probe } = received(step, 'Probe') as MessageOf<'Probe'>;
        const reply = { type: 'ProbeReply', source: step.node, dest, probe };
        return sameData(sent(step, 'ProbeReply'), [reply]);
      },
    ),
  ];
}

function purgeProperties({ shield, capacity, pops }: CdnSettings): readonly StepProperty[] {
  const servers = [shield, ...pops.flat()];
  return [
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
    stepProperty<Server>(
      'a fill displaces another page only from a full cache',
      (step) => servers.includes(step.node) && arrival(step, 'Response') !== undefined,
      (step) => {
        const { pages, open } = step.before.cache;
        const uri = open.get(arrival(step, 'Response')?.id ?? '')?.request.uri;
        const isKept = (other: string) => other === uri || step.after.cache.pages.has(other);
        return pages.size === capacity || [...pages.keys()].every(isKept);
      },
    ),
    stepProperty<Server>(
      'the input `evict` removes a page',
      ({ event }) => event.type === 'input' && sameData(event.input, { type: 'evict' }),
      ({ before, after }) => after.cache.pages.size === Math.max(0, before.cache.pages.size - 1),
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

/** The timed properties derive the backoff from this count. */
const backoffCount = stepProperty<Shield>(
  "an edge's backoff grows with each retransmission, and ends when its cursor moves",
  ({ before }) => 'cursors' in before,
  (step) =>
    [...step.after.cursors].every(([edge, { acked, retries }]) => {
      const old = step.before.cursors.get(edge);
      if (acked !== old?.acked) return retries === 0;
      const isRetry = step.event.type === 'timer' && step.event.timer === `retry ${edge}`;
      return retries === old.retries + (isRetry ? 1 : 0);
    }),
);

export function stepPropertiesOf(settings: CdnSettings): readonly StepProperty[] {
  return [
    ...clientProperties(settings),
    ...overlayProperties(settings),
    ...purgeProperties(settings),
    edgeAvailability(settings),
    backoffCount,
  ];
}
