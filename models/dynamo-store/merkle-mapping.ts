/**
 * Maps all items of the watched key's range to specs/dynamo-store/AsyncMerkleSync.tla, which
 * extends MerkleSync.tla. Each put of a value is a key of the specification, and the write that
 * replaces it deletes that key. The descent below the root is compared with AntiEntropy.tla
 * instead, so `open` stays empty.
 */
import {
  type ActionOf,
  defineSignature,
  type MappingContext,
  type NodeId,
  stutter,
  type World,
} from 'lockstep/model';
import { contains } from '../../impl/crdts/causal-context.ts';
import type { Message, MessageOf, NodeRecord } from '../../impl/dynamo-store/message.ts';
import { knownAt, type Replica } from '../../impl/dynamo-store/replica.ts';
import { isWithin } from '../../impl/lib/version-vector.ts';
import { mapOf } from '../lib/collections.ts';
import { environmentStutters } from '../lib/environment-stutters.ts';
import { messageOf, replicasOf, sentIn } from './operations.ts';
import {
  createCache,
  hasReplaced,
  holds,
  isInRange,
  replicaAt,
  type Write,
  writesIn,
} from './replicas.ts';

const spec = defineSignature({
  module: 'AsyncMerkleSync',
  variables: ['tree', 'open', 'equal', 'common', 'deleted', 'roots'],
  actions: {
    Put: ['n', 'k'],
    Delete: ['n', 'k'],
    Copy: ['n', 'k', 'content'],
    SendRoot: ['n'],
    Confirm: ['n', 'm'],
    Forget: ['n'],
    Declare: ['n', 'keys'],
    Adopt: ['n', 'm', 'keys'],
    Purge: ['n', 'k'],
  },
});
type Action = ActionOf<typeof spec>;

const nothing = 0;
const value = 1;
const tombstone = 2;
/** As `Operations` in MCAsyncMerkleSync.tla. A client's later operations are not compared. */
const operationsMax = 8;
const keysMax = 24;

/** The variables of one replica. The key k is at `tree[k - 1]`. */
interface View {
  readonly tree: readonly number[];
  readonly common: ReadonlySet<number>;
  readonly deleted: ReadonlySet<number>;
}

const none: ReadonlySet<never> = new Set();
const emptyView: View = { tree: Array(keysMax).fill(nothing), common: none, deleted: none };
const views = createCache();
const constants = createCache();

export const merkleSync = spec.mapping({
  strict: true,
  hidden: ['roots'],
  abstraction(world) {
    const owners = replicasOf(world);
    const ofEach = <T>(pick: (name: NodeId) => T) => mapOf(owners, pick);
    const now = (name: NodeId) => viewOf(world, replicaAt(world, { name, owners }));
    return {
      tree: ofEach((name) => now(name).tree),
      open: constants(owners, owners, () => ofEach(() => ofEach(() => none))),
      equal: ofEach((name) => equalAt(world, name)),
      common: ofEach((name) => now(name).common),
      deleted: ofEach((name) => now(name).deleted),
    };
  },
  actions: {
    deliver: actionsOf,
    timer: actionsOf,
    crash: ({ before, node }) => (replicasOf(before).includes(node) ? ['Forget', node] : stutter),
    call: stutter,
    input: stutter,
    ...environmentStutters,
  },
});

/** A replica that has stored nothing has compared with no other. */
function equalAt(world: World, name: NodeId): ReadonlySet<NodeId> {
  const owners = replicasOf(world);
  const replica = replicaAt(world, { name, owners });
  if (replica === undefined || replica.clock === 0) return none;
  return new Set(owners.filter((peer) => peer !== name && !replica.behind.includes(peer)));
}

/**
 * Each operation begins with a `Read` or a `Query`, so these give its position among those of its
 * client.
 */
function keyOf(world: World, { made: { client, number } }: Write): number | undefined {
  const first = ['Read', 'Query'].flatMap((type) => sentIn(world).get(type) ?? []);
  const earlier = (first as readonly MessageOf<'Read' | 'Query'>[]).filter(
    (message) => message.source === client && message.number < number,
  );
  const position = new Set(earlier.map((message) => message.number)).size;
  if (position >= operationsMax) return undefined;
  return world.protocol.clients.indexOf(client) * operationsMax + position + 1;
}

/**
 * A deletion is common once the floor covers a write that has replaced the value. Its tombstone
 * then has no effect.
 */
function viewOf(world: World, replica: Replica | undefined): View {
  if (replica === undefined || replica.clock === 0) return emptyView;
  const owners = replicasOf(world);
  return views(replica, owners, () => {
    const writes = writesIn(world, owners);
    const stable = writes.filter(({ dot }) => contains(replica.floor, dot));
    const view = { tree: [...emptyView.tree], common: new Set<number>() };
    const deleted = new Set<number>();
    for (const write of writes) {
      const k = write.value === null ? undefined : keyOf(world, write);
      if (k === undefined) continue;
      const entry = knownAt(replica, write.key);
      const isCommon = stable.some((one) => one.key === write.key && hasReplaced(one.entry, write));
      if (isCommon) view.common.add(k);
      if (isCommon || hasReplaced(entry, write)) deleted.add(k);
      if (holds(entry, write)) view.tree[k - 1] = value;
      else if (deleted.has(k) && !isCommon) view.tree[k - 1] = tombstone;
    }
    return { ...view, deleted };
  });
}

const isRoot = (message: Message | undefined): boolean =>
  message?.type === 'Compare' && message.nodes[0]?.path === '';

function actionsOf(context: MappingContext): readonly Action[] {
  const { before, after, node: name, effects } = context;
  const owners = replicasOf(before);
  if (!owners.includes(name)) return [];
  const delivered = messageOf(context);
  let replica = replicaAt(before, { name, owners });
  let count = before.nodes.get(name)?.records.length ?? 0;

  function persisted(record: NodeRecord): readonly Action[] {
    count++;
    if ('replica' in record || !isInRange(owners, record)) return [];
    const old = viewOf(after, replica);
    const floor = replica?.floor ?? {};
    const isLast = count === after.nodes.get(name)?.records.length;
    replica = replicaAt(after, { name, owners, count: isLast ? undefined : count });
    const now = viewOf(after, replica);
    const changed = now.tree.flatMap((content, i) => (content === old.tree[i] ? [] : [i + 1]));
    if (record.type === 'entry') {
      const write = (k: number): Action => {
        if (record.made === undefined) return ['Copy', name, k, now.tree[k - 1]];
        return [now.tree[k - 1] === value ? 'Put' : 'Delete', name, k];
      };
      return [...changed.map(write), ['Forget', name]];
    }
    const keys = new Set([...now.common].filter((k) => !old.common.has(k)));
    const isAdopted = delivered && 'floor' in delivered && !isWithin(delivered.floor, floor);
    return [
      isAdopted ? ['Adopt', name, delivered.source, keys] : ['Declare', name, keys],
      ...changed.map((k): Action => ['Purge', name, k]),
      ['Forget', name],
    ];
  }

  function sent(message: Message): readonly Action[] {
    if ('number' in message || !isInRange(owners, message)) return [];
    const root: Action = ['SendRoot', name];
    if (message.type !== 'Equal') return isRoot(message) ? [root] : [];
    return isRoot(delivered) ? [root, ['Confirm', name, message.dest]] : [];
  }

  const actions = effects.flatMap((effect) => {
    if (effect.kind === 'persist') return persisted(effect.record as NodeRecord);
    return effect.kind === 'send' ? sent(effect.message as Message) : [];
  });
  if (delivered?.type !== 'Equal' || !isInRange(owners, delivered)) return actions;
  const isConfirmed = actions.length > 0 || equalAt(after, name).size > equalAt(before, name).size;
  return isConfirmed ? [['Confirm', name, delivered.source], ...actions] : actions;
}
