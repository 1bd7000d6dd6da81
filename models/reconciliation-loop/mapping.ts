/**
 * The mapping to specs/reconciliation-loop/Reconciler.tla. `log` is read from the API server's
 * disk, and each cache from memory.
 */

import {
  type ActionOf,
  defineSignature,
  type MappedOf,
  type MappingContext,
  orStutter,
  stutter,
  type World,
} from 'lockstep/model';
import type { Informer } from '../../impl/reconciliation-loop/informer.ts';
import type { Message, Operation, Write } from '../../impl/reconciliation-loop/message.ts';
import { type Group, noObjects, type Objects } from '../../impl/reconciliation-loop/objects.ts';
import { cachedPerProtocol } from '../lib/cached.ts';
import { messageReaders } from '../lib/step-io.ts';
import { stateOf } from '../lib/world.ts';
import { api, clusterOf, editsIn, revisionsOf, sentIn, storeOf } from './scopes.ts';

const { sent } = messageReaders<Message>();

const spec = defineSignature({
  module: 'Reconciler',
  variables: ['log', 'cache', 'writes', 'edits', 'up', 'crashes'],
  actions: {
    UserUpdate: ['n', 'replicas', 'image'],
    UserDelete: ['n', 'propagation'],
    KillPod: ['n', 'i'],
    WatchEvent: ['c'],
    Resync: ['c', 'r'],
    Reconcile: ['c', 'n'],
    CreateIfAbsent: ['w'],
    DeleteWithPrecondition: ['w'],
    Evict: ['w'],
    UpdateStatus: ['w'],
    Finalize: ['w'],
    PodReady: ['n', 'uid'],
    Crash: ['x'],
    Restart: ['x'],
  },
});
type Action = ActionOf<typeof spec>;

const nameOf = (name: string, world: World): string =>
  `n${clusterOf(world).names.indexOf(name) + 1}`;

const nodesOf = (world: World): readonly string[] => [api, ...clusterOf(world).controllers];

const noGroup: Group = { set: null, pods: [] };

const groupOf = cachedPerProtocol(({ set, pods }: Group) => ({
  set: set ?? 'None',
  pods: new Set(pods),
}));

const contentOf = cachedPerProtocol(({ revision, groups }: Objects, world) => ({
  revision,
  groups: new Map(
    clusterOf(world).names.map((name) => [
      nameOf(name, world),
      groupOf(groups.get(name) ?? noGroup, world),
    ]),
  ),
}));

const logOf = cachedPerProtocol((revisions: readonly Objects[], world) =>
  revisions.map((objects) => contentOf(objects, world).groups),
);

const writeOf = cachedPerProtocol(({ name, mutation }: Write, world) => {
  const { resourceVersion: version, ...decision } = { resourceVersion: 0, ...mutation };
  return { name: nameOf(name, world), version, do: decision };
});

const writesOf = cachedPerProtocol((messages: readonly Message[], world) => {
  const { controllers } = clusterOf(world);
  return new Set(
    messages.flatMap((one) =>
      one.type === 'Write' && controllers.includes(one.source) ? writeOf(one, world) : [],
    ),
  );
});

export const mapping = spec.mapping({
  strict: true,
  abstraction(world) {
    const cacheOf = (node: string) => stateOf<Informer>(world, node)?.cache ?? noObjects;
    const nodes = nodesOf(world);
    return {
      log: logOf(revisionsOf(world), world),
      cache: new Map(nodes.slice(1).map((node) => [node, contentOf(cacheOf(node), world)])),
      writes: writesOf(sentIn(world), world),
      edits: editsIn(world),
      up: new Set(nodes.filter((node) => world.nodes.get(node)?.up)),
      crashes: nodes.reduce((sum, node) => sum + (world.nodes.get(node)?.crashes ?? 0), 0),
    };
  },
  actions: {
    deliver: (context) => received(context, context.event.message as Message),
    // In the scopes of refinement, the API server takes messages as inputs.
    input: (context) =>
      context.node === api ? received(context, context.event.input as Message) : stutter,
    timer: stutter,
    call: stutter,
    crash: ({ node, after }) => (nodesOf(after).includes(node) ? ['Crash', node] : stutter),
    restart: ({ node, after }) => (nodesOf(after).includes(node) ? ['Restart', node] : stutter),
  },
});

function received(context: MappingContext, message: Message): MappedOf<typeof spec> {
  const { node, before, after } = context;
  if (node !== api) return nodesOf(after).includes(node) ? observed(context, message) : stutter;
  if (storeOf(after).revision === storeOf(before).revision) return stutter;
  if (message.type === 'Request') return requested(message.operation, after);
  return message.type === 'Write' ? written(message, after) : stutter;
}

/** A controller updates its cache, and reconciles at once. */
function observed(context: MappingContext, message: Message): readonly Action[] {
  const { node, before, after } = context;
  if (message.type !== 'Events' && message.type !== 'Listing') return [];
  const writes = sent(context, 'Write');
  if (writes.length === 0 && stateOf(after, node) === undefined) return [];
  const to = message.type === 'Events' ? message.after + message.changes.length : message.revision;
  const isNext = to === (stateOf(before, node) as Informer).cache.revision + 1;
  return [
    // Events that are repeated, or follow a gap, leave the cache as it is.
    isNext ? ['WatchEvent', node] : orStutter(['Resync', node, to]),
    ...writes.map(({ name }): Action => ['Reconcile', node, nameOf(name, after)]),
  ];
}

function requested(operation: Operation, world: World): MappedOf<typeof spec> {
  const name = nameOf(operation.name, world);
  switch (operation.type) {
    case 'apply':
      return ['UserUpdate', name, operation.replicas, operation.image];
    case 'delete':
      return ['UserDelete', name, operation.propagation];
    case 'kill':
      return ['KillPod', name, operation.ordinal];
    case 'get':
      return stutter;
  }
}

const actionOfKind = {
  create: 'CreateIfAbsent',
  delete: 'DeleteWithPrecondition',
  evict: 'Evict',
  status: 'UpdateStatus',
  finalize: 'Finalize',
} as const;

function written(write: Write, world: World): Action {
  const { mutation } = write;
  const name = nameOf(write.name, world);
  if (mutation.kind === 'ready') return ['PodReady', name, mutation.uid];
  if (mutation.kind !== 'scale') return [actionOfKind[mutation.kind], writeOf(write, world)];
  return ['UserUpdate', name, mutation.replicas, storeOf(world).groups.get(write.name)?.set?.image];
}
