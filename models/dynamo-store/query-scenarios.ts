/** Scenarios of range queries: their bounds, their pages and their read repairs. */
import { type FinishedRun, type Moves, type Scenario, scenario, work } from 'lockstep/model';
import { dotOf } from '../../impl/crdts/dot.ts';
import type { Listing, Page, Query } from '../../impl/dynamo-store/message.ts';
import { mergePages } from '../../impl/dynamo-store/query.ts';
import { arrive, duplicate, hear, make, storeAt } from './moves.ts';
import { sentBy } from './operations.ts';
import { runOf, type StoreOptions } from './other-store.ts';
import { put } from './workload.ts';

const strong = { strong: true };
const readOne: StoreOptions = {
  replicas: ['n1', 'n2', 'n3'],
  clients: ['alice', 'bob'],
  readQuorum: 1,
  writeQuorum: 3,
};

/** Alice writes an item of the cart. It reaches these two replicas, and the third misses it. */
const writeItem = (
  sort: string,
  value: string | null,
  [one, other]: readonly [string, string],
): Moves => [
  put('alice', value, { key: 'cart', sort, ...strong }),
  ...hear('alice', other, one),
  ...make('alice', one),
  ...storeAt('alice', other),
];

/** The client's write of milk has reached only this replica so far. */
const milkAt = (client: string, replica: string): Moves => [
  put(client, client, { key: 'cart', sort: 'milk' }),
  ...hear(client, replica),
  ...make(client, replica),
];

/** Bob queries the cart, and these replicas answer. */
const query = (options: Partial<Query>, ...replicas: readonly string[]): Moves => [
  { type: 'call', node: 'bob', operation: { type: 'query', key: 'cart', ...options } },
  ...replicas.flatMap((replica) => arrive(`Query bob ${replica}`, `Page ${replica} bob`)),
];

const textOf = ({ items, next }: Listing): string =>
  `${items.map(({ sort }) => sort).join() || 'nothing'}${next === null ? '' : ', more'}`;

/** `nothing, more; milk; open`: the items of each listing, and whether it has a continuation. */
function listings({ world }: FinishedRun): string {
  const queries = world.history.filter(({ process }) => process === 'bob');
  return queries
    .map(({ outcome }) => (outcome?.type === 'ok' ? textOf(outcome.output as Listing) : 'open'))
    .join('; ');
}

/** The replicas to which Bob has sent a read repair. */
function repaired({ steps }: FinishedRun): string {
  const sent = steps.flatMap(({ node, effects }) => (node === 'bob' ? sentBy(effects) : []));
  return sent.flatMap(({ type, dest }) => (type === 'Store' ? dest : [])).join() || 'none';
}

/** The listing of one page that has six items of 1 MiB each. */
function largeListing(): string {
  const value = 'v'.repeat(2 ** 20);
  const rows: Page['rows'] = [...'abcdef'].map((sort) => [
    sort,
    { versions: [{ dot: dotOf('n1', 1), value }], context: { n1: 1 } },
  ]);
  return textOf(
    mergePages(new Map([['n1', { rows, isTruncated: false, floor: {} }]]), 100).listing,
  );
}

export const queryScenarios: readonly Scenario[] = [
  scenario(
    'a short read: n1 has only tombstones in its page, and stale n3 does not answer alone for the next item',
  )
    .from('Cassandra: short read protection (CASSANDRA-2643)')
    .play(writeItem('milk', '1', ['n2', 'n3']), writeItem('milk', null, ['n1', 'n2']))
    .play(writeItem('eggs', null, ['n1', 'n2']), query({ from: '', limit: 1 }, 'n1', 'n3'))
    .play(query({ from: 'eggs\0', limit: 1 }, 'n1', 'n3'))
    .expect(listings, 'nothing, more; nothing'),
  scenario('of two truncated pages, the one that ends first ends the listing')
    .from('RangeQuery.tla: ListingInv')
    .play(writeItem('milk', '1', ['n2', 'n1']), writeItem('tea', '1', ['n2', 'n1']))
    .play(writeItem('milk', null, ['n3', 'n2']), writeItem('eggs', null, ['n3', 'n2']))
    .play(query({ limit: 1 }, 'n1', 'n3'))
    .expect(listings, 'nothing, more'),
  scenario('two complete pages have more items together than the limit, and the scan continues')
    .from('RangeQuery.tla: ListingInv')
    .play(writeItem('eggs', '1', ['n1', 'n2']), writeItem('milk', '1', ['n2', 'n3']))
    .play(writeItem('tea', '1', ['n1', 'n2']), query({ limit: 2 }, 'n1', 'n3'))
    .play(query({ from: 'milk\0', limit: 2 }, 'n1', 'n3'))
    .expect(listings, 'eggs,milk, more; tea'),
  scenario('a query excludes its upper bound, and the items of other partitions')
    .from('Elhemali et al. 2022, section 3')
    .play(writeItem('eggs', '1', ['n1', 'n2']), writeItem('milk', '1', ['n1', 'n2']))
    .play(put('alice', '1', { key: 'list', sort: 'tea' }), work('alice', 'n1', 'n2'))
    .play(query({ to: 'milk' }, 'n1', 'n2'), query({}, 'n1', 'n2'))
    .expect(listings, 'eggs; eggs,milk'),
  scenario('a listing of large items ends once it has 4 MiB')
    .from("a reply must fit into the runtime's frame")
    .expect(largeListing, 'a,b,c,d, more'),
  scenario('a strong query of replicas that agree takes one round trip')
    .from(
      'Attiya, Bar-Noy and Dolev 1995: the write-back is needed only if a quorum lacks the value',
    )
    .play(writeItem('milk', '1', ['n1', 'n2']), query(strong, 'n1', 'n2'))
    .expect(listings, 'milk')
    .expect(repaired, 'none'),
  scenario('a weak query does not wait for its read repairs, even if no replica has all siblings')
    .from('DeCandia et al. 2007, section 5: read repair')
    .play(milkAt('alice', 'n1'), milkAt('carol', 'n2'), query({}, 'n1', 'n2'))
    .expect(listings, 'milk')
    .expect(repaired, 'n1,n2,n3')
    .expect(({ world }) => `${world.nodes.get('bob')?.timers.size} timers`, '0 timers'),
  scenario('a strong query waits until W distinct replicas have each item')
    .from('Attiya, Bar-Noy and Dolev 1995: reads must write')
    .expect(() => listings(repairing()), 'open')
    .expect(
      () => listings(repairing(duplicate('Store bob n2'), storeAt('bob', 'n2', 'n2'))),
      'open',
    )
    .expect(() => listings(repairing(storeAt('bob', 'n2', 'n3'))), 'milk'),
  scenario('with a read quorum of one, only a strong query writes back')
    .from('Attiya, Bar-Noy and Dolev 1995: reads must write')
    .expect(() => repaired(repairing()), 'n2,n3')
    .expect(() => repaired(runOf(readOne, milkAt('alice', 'n1'), query({}, 'n1'))), 'none'),
];

/** Bob's strong query has found an item at one replica, and all three must have it. */
function repairing(...moves: readonly Moves[]): FinishedRun {
  return runOf(readOne, milkAt('alice', 'n1'), query(strong, 'n1'), ...moves);
}
