/** The model of the textbook version. It is mapped by name, except for the time and the clients. */
import {
  brokenSpec,
  defineModel,
  type Event,
  freeClients,
  input,
  type Mutant,
  mapByName,
  patch,
  type World,
} from 'lockstep/model';
import { capacity, textbookLocalCache, ttlTicks } from '../../impl/local-cache/textbook.ts';
import { boundedStaleness, callNow, elapse, withTime } from '../lib/bounded-staleness.ts';
import { lesson, lessonScenarios } from './textbook-lesson.ts';

const clients = ['alice', 'bob', 'carol'];
const keys = ['x', 'y', 'z'];
const steps = [1, 2, 3];

/** The key x is popular, so that its entry often lives until it expires. */
function workload(world: World): readonly Event[] {
  const offered = world.time % 3 === 0 ? keys : ['x'];
  const calls = freeClients(world).flatMap((node) =>
    offered.flatMap((key) => callNow(node, node === 'db' ? 'write' : 'read', key)(world)),
  );
  const evictions = world.time % 10 === 0 ? [input('cache', { key: 'x' })] : [];
  return [...calls, ...evictions, ...steps.map(elapse)];
}

const mapping = mapByName(
  withTime('Elapse', {
    messages: ({ network }) =>
      new Set(network.everSent.filter(({ source, dest }) => source === 'db' || dest === 'db')),
  }),
);

const file = 'impl/local-cache/textbook.ts';

const mutants: readonly Mutant[] = [
  {
    name: 'misses are not coalesced',
    source: 'the naive design, with the thundering herds of Nishtala et al. 2013, section 3.2.1',
    harm: 'When a popular key expires, the database gets a load for every reader.',
    code: [patch(file, 'coalesce', 'each.key === key', 'false')],
    demonstration: 'two misses and a hit cost one load',
  },
  {
    name: 'a hit extends the life of an entry',
    source: "Guava's expireAfterAccess in place of expireAfterWrite",
    harm: 'A popular key keeps its old version for ever.',
    code: [
      patch(
        file,
        'hit',
        'using(cache, entry)',
        'using(cache, { ...entry, expires: now + ttlTicks })',
      ),
    ],
  },
  {
    name: 'nothing is evicted',
    source: 'a plain map as a cache',
    harm: 'The process runs out of memory.',
    code: [patch(file, 'using', 'all.length > capacity', 'false')],
    spec: brokenSpec('MCTextbookLocalCacheBrokenNoEviction.cfg', 'CapacityInv'),
  },
];

export const model = defineModel({
  name: 'local-cache/textbook',
  mapping,
  replay: {
    config: 'MCTextbookLocalCache.cfg',
    constants: {
      Client: new Set(clients),
      Key: new Set(keys),
      Capacity: capacity,
      Ttl: ttlTicks,
      Ticks: new Set([...steps, ttlTicks]),
    },
    protocol: textbookLocalCache(clients, keys),
    // The messages of a client are calls within the process, which are never duplicated.
    options: {
      link: (source, dest) => ({
        order: 'any',
        lossy: false,
        duplicating: source === 'db' || dest === 'db',
      }),
    },
    workload,
    faults: ['duplication', 'reordering'],
    histories: 80,
    eventsMax: 120,
  },
  condition: boundedStaleness(ttlTicks),
  scenarios: lessonScenarios,
  mutants,
  lesson,
});
