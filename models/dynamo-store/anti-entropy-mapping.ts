/**
 * Maps the trees and the anti-entropy messages of the watched key's range to
 * specs/dynamo-store/AntiEntropy.tla. A hash becomes the entries that its sender had when it
 * computed it. Each record and each message of a step is one action.
 */
import {
  type ActionOf,
  defineSignature,
  type MappingContext,
  type NodeId,
  stutter,
  type World,
} from 'lockstep/model';
import type { CausalContext } from '../../impl/crdts/causal-context.ts';
import { hashOfNode } from '../../impl/dynamo-store/anti-entropy.ts';
import { type Entry, isDeleted } from '../../impl/dynamo-store/entry.ts';
import type { Message, MessageOf, NodeRecord } from '../../impl/dynamo-store/message.ts';
import type { Replica } from '../../impl/dynamo-store/replica.ts';
import { pieceOf } from '../../impl/lib/collections/large-map.ts';
import { isWithin } from '../../impl/lib/version-vector.ts';
import { entriesIn } from './layout.ts';
import { messageOf, replicasOf, sentIn } from './operations.ts';
import { createCache, isInRange, replicaAt } from './replicas.ts';

const spec = defineSignature({
  module: 'AntiEntropy',
  variables: ['tree', 'floor', 'equal', 'net'],
  actions: {
    Start: ['n', 'peer'],
    Compare: ['m'],
    SendLeaf: ['m', 'path'],
    Learn: ['m'],
    Store: ['n', 'entry'],
    RaiseFloor: ['n', 'stable'],
    Collect: ['n', 'key'],
    Crash: ['n'],
  },
});
type Action = ActionOf<typeof spec>;
type SyncMessage = MessageOf<'Compare' | 'Equal' | 'Leaf'>;
type Row = readonly [key: string, entry: Entry];

export const antiEntropy = spec.mapping({
  strict: true,
  abstraction(world) {
    const owners = replicasOf(world);
    const replicas = owners.map((name) => [name, replicaAt(world, { name, owners })] as const);
    const ofEach = (value: (replica: Replica | undefined, name: NodeId) => unknown) =>
      new Map(replicas.map(([name, replica]) => [name, value(replica, name)]));
    return {
      tree: ofEach((replica) =>
        replica ? cached(replica.tree, owners, () => entrySet(world, entriesIn(replica))) : none,
      ),
      floor: ofEach((replica) => vectorOf(world, replica?.floor ?? {})),
      equal: ofEach(
        (replica, name) =>
          new Set(owners.filter((peer) => peer !== name && !replica?.behind.includes(peer))),
      ),
      net: cached(world.network.everSent, owners, () => {
        const sent = ['Compare', 'Equal', 'Leaf'].flatMap((type) => sentIn(world).get(type) ?? []);
        return new Set(sent.flatMap((message) => abstractMessage(world, message) ?? []));
      }),
    };
  },
  actions: {
    deliver: actionsOf,
    timer: actionsOf,
    crash: ({ before, node }) => (replicasOf(before).includes(node) ? ['Crash', node] : stutter),
  },
});

const none: ReadonlySet<never> = new Set();

/** Vectors depend on the replicas. */
const cached = createCache();

function vectorOf(world: World, context: CausalContext): ReadonlyMap<NodeId, number> {
  const owners = replicasOf(world);
  return cached(context, owners, () => new Map(owners.map((name) => [name, context[name] ?? 0])));
}

const leafOf = (key: string): string => pieceOf(key).toString(16).padStart(2, '0');
const digitsOf = (path: string): readonly number[] =>
  [...path].map((digit) => Number.parseInt(digit, 16));

function abstractEntry(world: World, [key, { context }]: Row): object {
  return { key, leaf: digitsOf(leafOf(key)), context: vectorOf(world, context) };
}

function entrySet(world: World, rows: readonly Row[]): ReadonlySet<object> {
  return new Set(rows.map((row) => abstractEntry(world, row)));
}

/**
 * The entries behind the hashes of a message, from the latest state of its sender that has these
 * hashes.
 */
function hashedRows(world: World, { source, nodes }: MessageOf<'Compare'>): readonly Row[] {
  const latest = world.nodes.get(source)?.records.length ?? 0;
  for (let count = latest; count > 0; count--) {
    const prefix = count === latest ? undefined : count;
    const replica = replicaAt(world, { name: source, owners: replicasOf(world), count: prefix });
    if (replica && nodes.every(({ path, hash }) => hashOfNode(replica, path) === hash))
      return entriesIn(replica).filter(([key]) =>
        nodes.some(({ path }) => leafOf(key).startsWith(path)),
      );
  }
  return [];
}

/**
 * Undefined for a message of a client or of another range, and for the `Equal` of an inner node,
 * which has no effect.
 */
function abstractMessage(world: World, message: Message | undefined): object | undefined {
  if (message === undefined || 'number' in message || !isInRange(replicasOf(world), message))
    return undefined;
  const { source, dest } = message;
  return cached(message, replicasOf(world), () => {
    const content = contentOf(world, message);
    const type = message.type === 'Leaf' && !message.asks ? 'LeafReply' : message.type;
    return content && { ...content, type, source, dest };
  });
}

function contentOf(world: World, message: SyncMessage): object | undefined {
  if (message.type === 'Equal') {
    const compares = (sentIn(world).get('Compare') ?? []) as readonly MessageOf<'Compare'>[];
    const asked = compares.find(
      ({ source, range, nodes: [root] }) =>
        source === message.dest &&
        range === message.range &&
        root?.path === '' &&
        root.hash === message.hash,
    );
    return abstractMessage(world, asked);
  }
  const isLeaf = message.type === 'Leaf';
  const paths = isLeaf ? [message.path] : message.nodes.map(({ path }) => path);
  return {
    paths: new Set(paths.map(digitsOf)),
    entries: entrySet(world, isLeaf ? message.entries : hashedRows(world, message)),
    floor: vectorOf(world, message.floor),
  };
}

function actionsOf(context: MappingContext): readonly Action[] {
  const { before, after, node, effects } = context;
  const owners = replicasOf(before);
  if (!owners.includes(node)) return [];
  const delivered = messageOf(context);
  const received = abstractMessage(before, delivered);
  const replica = replicaAt(before, { name: node, owners });
  const deleted = new Map((replica ? entriesIn(replica) : []).filter(([, one]) => isDeleted(one)));

  function persisted(record: NodeRecord): readonly Action[] {
    if ('replica' in record || record.type === 'counters' || !isInRange(owners, record)) return [];
    if (record.type === 'entry')
      return [['Store', node, abstractEntry(after, [record.key, record.entry])]];
    const collected = [...deleted].filter(([, one]) => isWithin(one.context, record.floor));
    for (const [key] of collected) deleted.delete(key);
    const collections = collected.map(([key]): Action => ['Collect', node, key]);
    return [['RaiseFloor', node, vectorOf(after, record.floor)], ...collections];
  }

  function sent(message: Message): readonly Action[] {
    if (abstractMessage(after, message) === undefined) return [];
    if (received === undefined) return [['Start', node, message.dest]];
    if (message.type === 'Leaf') return [['SendLeaf', received, digitsOf(message.path)]];
    const learned: readonly Action[] = message.type === 'Equal' ? [['Learn', received]] : [];
    return [['Compare', received], ...learned];
  }

  const actions = effects.flatMap((effect) => {
    if (effect.kind === 'persist') return persisted(effect.record as NodeRecord);
    return effect.kind === 'send' ? sent(effect.message as Message) : [];
  });
  return delivered?.type === 'Equal' && received ? [['Learn', received], ...actions] : actions;
}
