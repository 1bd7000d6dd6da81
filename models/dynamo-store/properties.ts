/**
 * Checks of the mechanisms below the specifications: placement, indexes, anti-entropy and the
 * timers.
 */

import {
  durableBeforeSent,
  type Effect,
  keyOf,
  type NodeStep,
  nodeInvariant,
  stepProperty,
  type TimedStep,
  within,
} from 'lockstep/model';
import type { Client } from '../../impl/dynamo-store/client.ts';
import { seenIn } from '../../impl/dynamo-store/entry.ts';
import { hasSortKey } from '../../impl/dynamo-store/items.ts';
import {
  emptyTree,
  hashAt,
  type MerkleTree,
  withLeafEntry,
} from '../../impl/dynamo-store/merkle.ts';
import { type Message, type MessageOf, ticks } from '../../impl/dynamo-store/message.ts';
import { knownAt, type Replica } from '../../impl/dynamo-store/replica.ts';
import { hasHints } from '../../impl/dynamo-store/spare.ts';
import { valueAt } from '../../impl/lib/collections/large-map.ts';
import { isWithin } from '../../impl/lib/version-vector.ts';
import { entriesIn, type NodeState, ownersOf, rangesIn, replicaIn, spareIn } from './layout.ts';
import { messageOf, sentBy } from './operations.ts';
import { queryProperties } from './query-properties.ts';

const isClient = (state: NodeState): state is Client => 'open' in state;

function ofEachReplica(name: string, holds: (replica: Replica) => boolean) {
  return nodeInvariant<NodeState>(
    name,
    (state) => rangesIn(state).size > 0,
    (state) => [...rangesIn(state).values()].every(holds),
  );
}

const soundTrees = new WeakSet<MerkleTree>();

export const invariants = [
  // The hashes of all other nodes are computed on demand.
  ofEachReplica('the stored hashes of a Merkle tree depend on its entries alone', (replica) => {
    if (soundTrees.has(replica.tree)) return true;
    const rebuilt = entriesIn(replica).reduce(
      (tree, [key, entry]) => withLeafEntry(tree, key, entry),
      { ...emptyTree, smallLeafMax: replica.setting.smallLeafMax },
    );
    const isSound = [...replica.tree.entries.keys()].every(
      (leaf) => rebuilt.largeLeaves.get(leaf) === replica.tree.largeLeaves.get(leaf),
    );
    if (isSound) soundTrees.add(replica.tree);
    return isSound;
  }),
  ofEachReplica('the indexes of a replica agree with its entries', (replica) => {
    const entries = entriesIn(replica);
    const items = entries.filter(([key]) => hasSortKey(key));
    const tombstoned = entries.filter(
      ([, { versions }]) => versions.length === 0 || versions.some(({ value }) => value === null),
    );
    return (
      items.length === replica.items.size &&
      items.every(([key, entry]) => replica.items.get(key) === entry) &&
      tombstoned.length === replica.tombstoned.size &&
      tombstoned.every(([key]) => replica.tombstoned.has(key))
    );
  }),
  ofEachReplica("a replica's clock is not behind any write that it has stored", (replica) =>
    entriesIn(replica).every(([, { context }]) =>
      Object.values(context).every((time) => time <= replica.clock),
    ),
  ),
  nodeInvariant<Client>(
    'a write quorum consists of distinct nodes',
    (state) => isClient(state) && state.open?.phase === 'spread',
    ({ open }) => open?.phase === 'spread' && new Set(open.kept.values()).size === open.kept.size,
  ),
];

/** The replica that an anti-entropy message has reached. */
function receiverOf(step: NodeStep<NodeState>): Replica {
  const { range = '' } = messageOf(step) as MessageOf<'Compare' | 'Equal' | 'Leaf'>;
  return rangesIn(step.after).get(range) as Replica;
}

/** The paths of the tree nodes whose children or entries a message carries. */
function subtreesIn(message: Message): readonly string[] {
  if (message.type === 'Leaf') return [message.path];
  return message.type === 'Compare' ? message.nodes.map(({ path }) => path.slice(0, -1)) : [];
}

export const stepProperties = [
  stepProperty<NodeState>(
    'after a leaf has arrived, sending it again would change no hash',
    (step) => messageOf(step)?.type === 'Leaf',
    (step) => {
      const { tree, floor } = receiverOf(step);
      const missed = (messageOf(step) as MessageOf<'Leaf'>).entries.find(
        ([key, { context }]) => !isWithin(context, valueAt(tree.entries, key)?.context ?? floor),
      );
      return missed === undefined || `the context of ${missed[0]} was not merged`;
    },
  ),
  stepProperty<NodeState>(
    'a comparison sends nothing from a subtree whose hashes are equal',
    (step) => messageOf(step)?.type === 'Compare',
    (step) => {
      const { tree } = receiverOf(step);
      const opened = new Set(sentBy(step.effects).flatMap(subtreesIn));
      // The hash of the root also covers the floor, so only the nodes below it are checked.
      const equal = (messageOf(step) as MessageOf<'Compare'>).nodes.filter(
        ({ path, hash }) => path !== '' && opened.has(path) && hashAt(tree, path) === hash,
      );
      return equal.length === 0 || `it descends into ${equal.length} equal subtrees`;
    },
  ),
  // MerkleSoundInv of MerkleSync.tla, for all keys.
  stepProperty<NodeState>(
    'a replica stops comparing only with replicas that have seen all its writes',
    (step) =>
      ['Compare', 'Equal'].includes(messageOf(step)?.type ?? '') && step.before !== step.after,
    (step) => {
      const replica = receiverOf(step);
      const { replicas } = replica.setting;
      return replicas.every((peer) => {
        const state = step.world.nodes.get(peer)?.state as NodeState | undefined;
        if (state === undefined || replica.behind.includes(peer)) return true;
        const other = replicaIn(state, replicas);
        return entriesIn(replica).every(
          ([key, { context }]) => other && isWithin(context, seenIn(knownAt(other, key))),
        );
      });
    },
  ),
  stepProperty<Client>(
    "requests go to the key's replicas, and hints to other nodes",
    ({ after }) => isClient(after) && after.open !== undefined,
    ({ after: { setting, open }, effects }) => {
      const owners = ownersOf(setting, open?.operation.key as string);
      return sentBy(effects).every(({ type, dest }) => owners.includes(dest) === (type !== 'Hint'));
    },
  ),
  // A reply to a comparison does not depend on the floor that the same step may raise.
  durableBeforeSent((step) => !['Compare', 'Equal'].includes(messageOf(step)?.type ?? '')),
  ...queryProperties,
];

function sends(effects: readonly Effect[], type: Message['type']): boolean {
  return sentBy(effects).some((message) => message.type === type);
}

function comparedRanges({ event, effects }: TimedStep): readonly string[] {
  return sentBy(event.type === 'timer' ? effects : []).flatMap((message) =>
    message.type === 'Compare' ? (message.range ?? '') : [],
  );
}

export const timed = [
  within<NodeState>('a spare node hands off its hints periodically, also while more arrive', {
    pending(state) {
      const spare = spareIn(state);
      return spare !== undefined && hasHints(spare);
    },
    closes: ({ effects }) => sends(effects, 'Store'),
    ticks: ticks.handOff,
  }),
  within<NodeState>('a replica that may differ from another starts a comparison periodically', {
    pending: (state) =>
      [...rangesIn(state)].flatMap(([range, { behind }]) => (behind.length > 0 ? [range] : [])),
    // When the last replica confirms, the floor rises, and a new period begins to spread it.
    closes: (step) => [
      ...comparedRanges(step),
      ...[...rangesIn(step.after)].flatMap(([range, { floor, self }]) =>
        floor[self] === rangesIn(step.before).get(range)?.floor[self] ? [] : [range],
      ),
    ],
    ticks: ticks.compare,
  }),
  within<Client>('a client with an open operation retransmits', {
    appliesTo: isClient,
    pending: ({ open, number }) => open !== undefined && keyOf([number, open.phase]),
    closes: ({ before, effects }) =>
      sentBy(effects).length > 0 && keyOf([before?.number, before?.open?.phase]),
    ticks: ticks.retry,
  }),
  within<Client>('a weak put that lacks a quorum tries every fallback node', {
    appliesTo: isClient,
    pending: ({ open, nodes }) =>
      open?.phase === 'spread' && !open.operation.strong
        ? nodes.fallbacks.filter((node) => ![...open.kept.values()].includes(node))
        : [],
    closes: ({ effects }) =>
      sentBy(effects).flatMap(({ type, dest }) => (type === 'Hint' ? dest : [])),
    ticks: ({ nodes }) => nodes.fallbacks.length * ticks.retry,
  }),
];
