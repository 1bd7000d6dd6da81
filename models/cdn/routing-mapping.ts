/** The mapping to specs/cdn/OverlayRouting.tla, for the routes to one target. */
import {
  type ActionOf,
  defineSignature,
  type MappingContext,
  type NodeId,
  setupOf,
  stutter,
  type World,
} from 'lockstep/model';
import type { Message, MessageOf } from '../../impl/cdn/message.ts';
import { serversOf } from '../../impl/cdn/options.ts';
import type { Router } from '../../impl/cdn/router.ts';
import type { Server } from '../../impl/cdn/server.ts';
import { cachedBySent } from '../lib/cached.ts';
import { messageReaders } from '../lib/step-io.ts';
import { uninterrupted } from '../lib/whole-step.ts';
import { isServer } from './mapping.ts';
import { byNode, crashesOf } from './projection.ts';
import type { Setup } from './scopes.ts';

const spec = defineSignature({
  module: 'OverlayRouting',
  variables: ['cost', 'route', 'updates', 'crashes'],
  actions: {
    Measure: ['n', 'm', 'c'],
    Advertise: ['n'],
    ReceiveUpdate: ['n', 'u'],
    LinkDown: ['n', 'm'],
    Crash: ['n'],
  },
});

type Action = ActionOf<typeof spec>;

const { sent, received } = messageReaders<Message>();

/** While the node is down: its router after a restart. */
function routerOf({ nodes, protocol }: World, node: NodeId): Router {
  const { state, records = [] } = nodes.get(node) ?? {};
  const now = { monotonic: 0, wall: 0 };
  const server = state ?? protocol.program(node).start(node, records, new Map(), now).state;
  return (server as Server).overlay.router;
}

function updateOf(world: World, { source, updates }: MessageOf<'Probe'>) {
  const { target: _, ...update } =
    updates.find(({ target }) => target === setupOf<Setup>(world).target) ?? {};
  return { source, ...update };
}

export const updatesOf = cachedBySent((world: World): ReadonlySet<unknown> => {
  const everSent = world.network.everSent as readonly Message[];
  const all = everSent.flatMap((one) => (one.type === 'Probe' ? [updateOf(world, one)] : []));
  return new Set(new Map(all.map((one) => [Object.values(one).join(), one])).values());
});

export const routingMapping = spec.mapping({
  strict: true,
  abstraction(world) {
    const { settings, target } = setupOf<Setup>(world);
    const nodes = serversOf(settings);
    const routers = byNode(nodes, (node) => routerOf(world, node));
    return {
      cost: byNode(nodes, (n) => byNode(nodes, (m) => routers.get(n)?.costs.get(m) ?? 0)),
      route: byNode(nodes, (node) => {
        const route = routers.get(node)?.routes.get(target);
        return { ...route, next: route?.next ?? 'none' };
      }),
      updates: updatesOf(world),
      crashes: crashesOf(world),
    };
  },
  actions: {
    deliver(context) {
      const probe = received(context, 'Probe');
      if (probe === undefined) return measured(context);
      return ['ReceiveUpdate', context.node, updateOf(context.before, probe)];
    },
    timer: measured,
    input: measured,
    crash: (context) => (isServer(context) ? ['Crash', context.node] : stutter),
    restart: stutter,
  },
});

function measured(context: MappingContext): readonly Action[] {
  if (!isServer(context)) return [];
  const { node, before } = context;
  const old = routerOf(before, node).costs;
  const now = routerOf(uninterrupted(context), node).costs;
  const changes = serversOf(setupOf<Setup>(before).settings)
    .filter((neighbour) => old.get(neighbour) !== now.get(neighbour))
    .map((m): Action => (now.has(m) ? ['Measure', node, m, now.get(m)] : ['LinkDown', node, m]));
  return sent(context, 'Probe').length > 0 ? [...changes, ['Advertise', node]] : changes;
}
