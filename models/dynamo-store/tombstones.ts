/**
 * Maps the entries and floors of the replicas to specs/dynamo-store/Tombstones.tla, for the key
 * that DynamoQuorum describes.
 */
import {
  type ActionOf,
  defineSignature,
  type MappingContext,
  type NodeId,
  stutter,
} from 'lockstep/model';
import { isDeleted, type Known } from '../../impl/dynamo-store/entry.ts';
import type { Message } from '../../impl/dynamo-store/message.ts';
import { isWithin } from '../../impl/lib/version-vector.ts';
import { mapOf } from '../lib/collections.ts';
import { replicasOf, watched } from './operations.ts';
import { type Projection, projectionOf } from './projection.ts';
import { namesIn } from './scopes.ts';

const spec = defineSignature({
  module: 'Tombstones',
  variables: ['replaces', 'context', 'values', 'floor'],
  actions: {
    Create: ['n', 'w', 'old', 'collected'],
    Store: ['n', 'copy', 'stable'],
    RaiseFloor: ['n', 'stable'],
    Collect: ['n'],
    Crash: ['n'],
  },
});
type Action = ActionOf<typeof spec>;

export const tombstones = spec.mapping({
  strict: true,
  abstraction(world) {
    const projection = projectionOf(world);
    const ofEach = (value: (replica: NodeId) => unknown) => mapOf(replicasOf(world), value);
    const replaced = replacedIn(projection);
    const writes = namesIn(world).filter((name) => !name.includes('Get'));
    return {
      replaces: mapOf(writes, (name) => replaced.get(name) ?? none),
      context: ofEach((replica) => new Set(projection.writes(projection.knownAt(replica).context))),
      values: ofEach((replica) => projection.stored(replica).siblings),
      floor: ofEach((replica) => new Set(projection.writes(projection.knownAt(replica).floor))),
    };
  },
  actions: {
    deliver: (context) => (isReplica(context) ? received(context) : stutter),
    crash: (context) => (isReplica(context) ? ['Crash', context.node] : stutter),
    call: stutter,
    timer: stutter,
    input: stutter,
    restart: stutter,
  },
});

const none: ReadonlySet<string> = new Set();

function isReplica({ before, node }: Pick<MappingContext, 'before' | 'node'>): boolean {
  return replicasOf(before).includes(node);
}

/** For each write that has made a version, the writes in its client's context. */
function replacedIn(projection: Projection): ReadonlyMap<string, ReadonlySet<string>> {
  return new Map(
    projection.messages('Write').flatMap(({ source, number, context }) => {
      const { name } = projection.operation(source, number);
      return projection.isMade(name) ? [[name, new Set(projection.writes(context))] as const] : [];
    }),
  );
}

function received({ node, event, before, after }: MappingContext): readonly Action[] {
  const message = (event as { readonly message: unknown }).message as Message;
  const earlier = projectionOf(before);
  const projection = projectionOf(after);
  const old = earlier.knownAt(node);
  const now = projection.knownAt(node);
  const writes = (vector: Known['context']) => new Set(projection.writes(vector));
  const store = ({ context, floor }: Known): Action => [
    'Store',
    node,
    writes(context),
    writes(floor),
  ];
  if ('key' in message && message.key !== watched) return [];
  if (message.type === 'Store') return [store(message.known)];
  if (message.type === 'Write') {
    const { name } = projection.operation(message.source, message.number);
    if (earlier.isMade(name) || !projection.isMade(name)) return [];
    const stable = writes(old.floor);
    const collected = projection.writes(now.context).filter((write) => stable.has(write));
    return [['Create', node, name, writes(message.context), new Set(collected)]];
  }
  const actions: Action[] = [];
  if (!isWithin(now.floor, old.floor)) {
    actions.push(['RaiseFloor', node, writes(now.floor)]);
    if (isDeleted(old) && isWithin(old.context, now.floor)) actions.push(['Collect', node]);
  }
  return message.type === 'Leaf' ? [...actions, ...projection.inLeaf(message).map(store)] : actions;
}
