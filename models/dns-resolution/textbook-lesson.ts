/** The picture of the textbook version, and the runs that its lesson plays. */
import {
  type Cell,
  type FinishedRun,
  type Lesson,
  type Scenario,
  scenario,
  type Widget,
  type World,
  work,
} from 'lockstep/model';
import {
  type Authority,
  addressTtlTicks,
  type Resolver,
} from '../../impl/dns-resolution/textbook.ts';
import { callNow, elapse, operationTexts, timeIn, versionsRead } from '../lib/bounded-staleness.ts';
import { nodesWith, rowOf } from '../lib/picture.ts';

function cachedBy({ addresses, referrals }: Resolver, now: number): readonly Cell[] {
  const zones = [...referrals].filter(([, expires]) => now < expires);
  const stored = [...addresses].flatMap(([name, address]): Cell[] =>
    address === null
      ? []
      : [{ text: `${name}=${address.version}`, tone: now < address.expires ? 'solid' : 'faint' }],
  );
  return [...zones.map(([zone]): Cell => ({ text: zone, tone: 'pending' })), ...stored];
}

function picture(world: World): readonly Widget[] {
  const now = timeIn(world);
  const resolvers = nodesWith<Resolver>(world, 'addresses').map((node) =>
    rowOf(node, `time ${now}`, cachedBy(node.state, now)),
  );
  const servers = nodesWith<Authority>(world, 'published').map((node) =>
    rowOf(node, 'authoritative', [{ text: `version ${node.state.published.length}` }]),
  );
  const title = 'Dashed: a cached referral. Faint: an address whose TTL has ended.';
  return [{ kind: 'nodes', title, rows: [...resolvers, ...servers] }];
}

export const lesson: Lesson = { picture, upperNodes: ['resolver'], ...operationTexts };

const lookUp = (name: string) => [
  callNow('resolver', 'read', name),
  work('resolver', 'root', 'com', name),
];

function serversAsked({ world }: FinishedRun): string {
  const queries = world.network.everSent.filter(({ type }) => type === 'Query');
  return queries.map(({ dest }) => dest).join(' ');
}

export const lessonScenarios: readonly Scenario[] = [
  scenario('a lookup descends from the root, and the next one begins at the TLD')
    .from('RFC 1034, section 5.3.3')
    .play(lookUp('shop.com'), lookUp('news.com'))
    .expect(serversAsked, 'root com shop.com com news.com'),
  scenario('a replaced address is used until its TTL ends')
    .from('RFC 1034, section 3.6')
    .play(lookUp('shop.com'), callNow('shop.com', 'write', 'shop.com'), lookUp('shop.com'))
    .play(elapse(addressTtlTicks), lookUp('shop.com'))
    .expect(versionsRead, '1 1 2'),
];
