/**
 * Maps the items and the queries of one partition to specs/dynamo-store/RangeQuery.tla. A sort key
 * is a sequence of code units.
 */
import {
  type ActionOf,
  defineSignature,
  type MappingContext,
  type NodeId,
  type Protocol,
  stutter,
  type World,
} from 'lockstep/model';
import type { Client } from '../../impl/dynamo-store/client.ts';
import { type Known, nothing, seenIn } from '../../impl/dynamo-store/entry.ts';
import { itemKey } from '../../impl/dynamo-store/items.ts';
import type { Listing, Message, MessageOf, Query } from '../../impl/dynamo-store/message.ts';
import { knownAt } from '../../impl/dynamo-store/replica.ts';
import { cached } from '../lib/cached.ts';
import { outcomeIn } from '../lib/step-io.ts';
import { ownersOf, settingOf } from './layout.ts';
import { sentBy, sentIn } from './operations.ts';
import {
  createCache,
  hasReplaced,
  holds,
  type Owners,
  replicaAt,
  type Write,
  writesIn,
} from './replicas.ts';

/** The partition key that the workloads query. */
export const queried = 'cart';
const prefix = itemKey(queried, '');

const spec = defineSignature({
  module: 'RangeQuery',
  variables: ['values', 'replaced', 'entries', 'query', 'pages', 'expected'],
  actions: {
    Store: ['n', 'w'],
    Replace: ['n', 'k', 'old'],
    Collect: ['n', 'k'],
    Begin: ['c', 'q'],
    Answer: ['n', 'c'],
    Merge: ['c', 'listing'],
    GiveUp: ['c'],
  },
});
type Action = ActionOf<typeof spec>;

export const rangeQuery = spec.mapping({
  strict: true,
  hidden: ['expected'],
  abstraction(world) {
    const of = (names: readonly NodeId[], pick: (name: NodeId) => unknown) =>
      new Map(names.map((name) => [name, pick(name)]));
    const owners = queriedOwners(world);
    const { clients } = world.protocol;
    return {
      values: of(owners, (name) => itemsAt(world, name).variables.values),
      replaced: of(owners, (name) => itemsAt(world, name).variables.replaced),
      entries: of(owners, (name) => itemsAt(world, name).variables.entries),
      query: of(clients, (name) => scanOf(world, name)?.query ?? 'None'),
      pages: of(clients, (name) => pagesOf(world, name)),
    };
  },
  actions: {
    deliver: (context) => [...stored(context), ...answered(context), ...ended(context)],
    call({ after, node }) {
      const scan = scanOf(after, node);
      return scan ? ['Begin', node, scan.query] : stutter;
    },
    input: ended,
    crash: ({ before, node }) => (scanOf(before, node) ? ['GiveUp', node] : stutter),
    timer: stutter,
    restart: stutter,
    drop: stutter,
    duplicate: stutter,
    partition: stutter,
    heal: stutter,
  },
});

const ownersIn = cached((protocol: Protocol) => ownersOf(settingOf(protocol), queried));
const queriedOwners = ({ protocol }: World): Owners => ownersIn(protocol);

/** No code unit is as large as that of the missing upper bound. */
const unitsOf = (sort: string | undefined): readonly number[] =>
  sort === undefined ? [2 ** 16] : sort.split('').map((unit) => unit.charCodeAt(0));
const sortOf = (key: string): string => key.slice(prefix.length);
const abstractWrite = ({ key, dot }: Write) => ({ key: unitsOf(sortOf(key)), dot });

/**
 * The puts of the partition whose values are held, and those that are replaced, given what is known
 * of each item.
 */
function classify(world: World, knownOf: (key: string) => Known | undefined) {
  const puts = writesIn(world, queriedOwners(world)).filter(
    ({ key, value }) => key.startsWith(prefix) && value !== null,
  );
  const where = (test: (known: Known, write: Write) => boolean) =>
    puts.filter((write) => {
      const known = knownOf(write.key);
      return known !== undefined && test(known, write);
    });
  return {
    values: where(holds),
    replaced: where((known, write) => hasReplaced({ ...known, context: seenIn(known) }, write)),
  };
}

const setsOf = ({ values, replaced }: ReturnType<typeof classify>) => ({
  values: new Set(values.map(abstractWrite)),
  replaced: new Set(replaced.map(abstractWrite)),
});

const itemCache = createCache();
const pageCache = createCache();

function itemsAt(world: World, name: NodeId) {
  const owners = queriedOwners(world);
  const replica = replicaAt(world, { name, owners });
  return itemCache(replica ?? owners, owners, () => {
    const writes = classify(world, (key) => replica && knownAt(replica, key));
    const keys = [...(replica?.items.keys() ?? [])].filter((key) => key.startsWith(prefix));
    const entries = new Set(keys.map((key) => unitsOf(sortOf(key))));
    return { ...writes, keys, variables: { ...setsOf(writes), entries } };
  });
}

/** The query for whose pages the client waits. */
function scanOf({ nodes }: World, name: NodeId) {
  const client = nodes.get(name)?.state as Client | undefined;
  if (client?.open?.phase !== 'scan' || client.open.operation.key !== queried) return undefined;
  const { number, setting } = client;
  const { operation } = client.open;
  const limit = Math.min(operation.limit ?? setting.pageMax, setting.pageMax);
  const query = { from: unitsOf(operation.from ?? ''), to: unitsOf(operation.to), limit };
  return { operation, number, query };
}

function isAnswer(world: World, message: Message): message is MessageOf<'Page'> {
  return message.type === 'Page' && scanOf(world, message.dest)?.number === message.number;
}

const none: ReadonlySet<never> = new Set();

function pagesOf(world: World, name: NodeId): ReadonlySet<object> {
  const scan = scanOf(world, name);
  if (scan === undefined) return none;
  const all = (sentIn(world).get('Page') ?? []) as readonly MessageOf<'Page'>[];
  const answers = all.filter((message) => message.dest === name && isAnswer(world, message));
  return new Set(answers.map((message) => abstractPage(world, scan.operation, message)));
}

function abstractPage(world: World, { from = '', to }: Query, message: MessageOf<'Page'>): object {
  return pageCache(message, queriedOwners(world), () => {
    const { rows, floor, isTruncated } = message.page;
    const end = isTruncated ? `${rows.at(-1)?.[0]}\0` : to;
    const entries = new Map(rows);
    const writes = classify(world, (key) => {
      const sort = sortOf(key);
      const isCovered = from <= sort && (end === undefined || sort < end);
      // A row outside the range must show as a difference.
      if (!isCovered && !entries.has(sort)) return undefined;
      return { ...(entries.get(sort) ?? nothing), floor };
    });
    return { replica: message.source, end: unitsOf(end), ...setsOf(writes) };
  });
}

function stored({ before, after, node }: MappingContext): readonly Action[] {
  if (!queriedOwners(before).includes(node)) return [];
  const old = itemsAt(before, node);
  const now = itemsAt(after, node);
  const added = (field: 'values' | 'replaced') =>
    now[field].filter(({ dot }) => old[field].every((write) => write.dot !== dot));
  const keys = new Set([...old.keys, ...now.keys, ...added('replaced').map(({ key }) => key)]);
  const changes = [...keys].flatMap((key): readonly Action[] => {
    const k = unitsOf(sortOf(key));
    const replaced = added('replaced').filter((write) => write.key === key);
    const isWritten = replaced.length > 0 || !old.keys.includes(key);
    const replace: Action = ['Replace', node, k, new Set(replaced.map(abstractWrite))];
    const collect: Action = ['Collect', node, k];
    return [...(isWritten ? [replace] : []), ...(now.keys.includes(key) ? [] : [collect])];
  });
  return [...changes, ...added('values').map((w): Action => ['Store', node, abstractWrite(w)])];
}

function answered({ before, node, effects }: MappingContext): readonly Action[] {
  const pages = sentBy(effects).filter((message) => isAnswer(before, message));
  return pages.map(({ dest }) => ['Answer', node, dest]);
}

/** The rule for a crash ends the query of a client that is down. */
function ended(context: MappingContext): readonly Action[] {
  const { before, after, node } = context;
  const scan = scanOf(before, node);
  const client = after.nodes.get(node)?.state as Client | undefined;
  if (scan === undefined || client === undefined || scanOf(after, node) !== undefined) return [];
  const outcome = outcomeIn(context);
  if (outcome !== undefined && outcome.type !== 'ok') return [['GiveUp', node]];
  const listing = client.open?.phase === 'repair' ? client.open.listing : outcome?.output;
  const { items, next } = listing as Listing;
  const keys = new Set(items.map(({ sort }) => unitsOf(sort)));
  return [['Merge', node, { keys, next: unitsOf(next ?? scan.operation.to) }]];
}
