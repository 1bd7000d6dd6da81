/** Checks of the mechanisms below the specifications: placement, indexes, anti-entropy and the timers. */
import {
  type Effect,
  keyOf,
  type NodeStep,
  nodeInvariant,
  notBefore,
  stepProperty,
  type TimedStep,
  within,
} from 'lockstep/model';
import type { Client } from '../../impl/dynamo-store/client.ts';
import { type Entry, seenIn } from '../../impl/dynamo-store/entry.ts';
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
import { pieceOf, valueAt } from '../../impl/lib/collections/large-map.ts';
import { isWithin } from '../../impl/lib/version-vector.ts';
import { entriesIn, type NodeState, preferenceOf, rangesIn, replicaIn, spareIn } from './layout.ts';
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

const entryHashes = new WeakMap<Entry, bigint>();

/** The hash of a large leaf that has only this entry. */
function hashOfEntry([key, entry]: readonly [string, Entry]): bigint {
  const hash =
    entryHashes.get(entry) ??
    withLeafEntry({ ...emptyTree, smallLeafMax: 0 }, key, entry).largeLeaves.get(pieceOf(key)) ??
    0n;
  entryHashes.set(entry, hash);
  return hash;
}

/** The stored hashes of a tree, computed from its entries alone. All other hashes are computed on demand. */
function rebuiltLeaves({ entries }: MerkleTree, smallLeafMax: number): MerkleTree['largeLeaves'] {
  const large = [...entries].filter(([, leaf]) => leaf.size > smallLeafMax);
  return new Map(
    large.map(([index, leaf]) => [
      index,
      [...leaf].reduce((all, row) => all ^ hashOfEntry(row), 0n),
    ]),
  );
}

export const invariants = [
  ofEachReplica(
    'a Merkle tree equals the one that is rebuilt from its entries',
    ({ tree, setting }) => {
      const rebuilt = rebuiltLeaves(tree, setting.smallLeafMax);
      return (
        rebuilt.size === tree.largeLeaves.size &&
        [...rebuilt].every(([index, hash]) => tree.largeLeaves.get(index) === hash)
      );
    },
  ),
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
    "a client asks all replicas of the key's preference list, and gives hints to the nodes after them",
    ({ after, effects }) => isClient(after) && sentBy(effects).length > 0,
    ({ before, after, effects, event }) => {
      const { setting } = after;
      const { key } = (after.open ?? before.open)?.operation ?? { key: '' };
      const nodes = [...preferenceOf(setting, key), ...setting.spares];
      const messages = sentBy(effects);
      if (event.type === 'call' && messages.length !== setting.replicationFactor) return false;
      return messages.every(
        ({ type, dest }) => nodes.indexOf(dest) < setting.replicationFactor === (type !== 'Hint'),
      );
    },
  ),
  ...queryProperties,
];

function sends(effects: readonly Effect[], type: Message['type']): boolean {
  return sentBy(effects).some((message) => message.type === type);
}

const fires =
  (timer: string) =>
  ({ event }: TimedStep): boolean =>
    event.type === 'timer' && event.timer === timer;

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
  notBefore<NodeState>('the comparisons of a range are a period apart', {
    opens: comparedRanges,
    forbids: comparedRanges,
    ticks: ticks.compare,
  }),
  within<Client>('a client with an open operation retransmits', {
    appliesTo: isClient,
    pending: ({ open, number }) => open !== undefined && keyOf([number, open.phase]),
    closes: ({ before, effects }) =>
      sentBy(effects).length > 0 && keyOf([before?.number, before?.open?.phase]),
    ticks: ticks.retry,
  }),
  notBefore<Client>('a client waits for the replicas before it retries or sends hints', {
    appliesTo: isClient,
    opens: ({ effects }) => sentBy(effects).length > 0,
    forbids: fires('retry'),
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
