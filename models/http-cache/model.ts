/** HTTP caching: what is checked, what TLC says to it, and how much must have happened to count as evidence. */
import { defineModel, type LinkAssumption, ok } from 'lockstep/model';
import { httpCache } from '../../impl/http-cache/http-cache.ts';
import { honestCaches } from './condition.ts';
import { equivalents } from './equivalents.ts';
import { collapsedOnce, invariants } from './invariants.ts';
import { cluster, listen } from './listen.ts';
import { mapping } from './mapping.ts';
import { mutants } from './mutants.ts';
import { site } from './pages.ts';
import { sharedBrowser } from './projection.ts';
import { scenarios } from './scenarios.ts';
import { soak } from './soak.ts';
import { anything, each, get, getTogether, load, orForgets, put, settled } from './workload.ts';

const [origin, proxy] = ['origin', 'proxy'];

/** Each request has a connection: it may break, and requests overtake each other, but nothing comes twice. */
const link = (): LinkAssumption => ({ order: 'any', lossy: true, duplicating: false });

const capacity = 3;
const chain = { origin, proxy, clients: ['alice', 'bob', 'carol'], site, capacity };
const shared = { origin, clients: [sharedBrowser], site, capacity };
const refined = {
  options: { network: 'copies', link },
  faults: ['reordering'],
  crashesMax: 0,
  worldsMax: 20_000,
} as const;

const write = { ...put('alice', 'open', 'new'), node: sharedBrowser };
const inTurn = 'a browser does one thing at a time: nobody waits for a page while a write ends';

export const model = defineModel({
  name: 'http-cache',
  topic: 'HTTP caching',
  book: ['14', '14.1'],
  sources: [
    'Fielding, Nottingham and Reschke, RFC 9111: HTTP Caching, 2022',
    'Nottingham, RFC 5861: HTTP Cache-Control Extensions for Stale Content, 2010',
  ],
  files: { sources: ['../../impl/lib/http-fields/fields.ts'] },
  configs: [
    { file: 'MCHttpCache.cfg', expect: ok(7_176, 20_315, 12) },
    { file: 'MCHttpCachePrivate.cfg', expect: ok(4_926, 13_403, 10) },
    { file: 'MCHttpCachePrivateLarge.cfg', expect: ok(10_777, 33_860, 11) },
    { file: 'MCHttpCacheBrowser.cfg', expect: ok(5_783, 20_197, 10) },
    { file: 'MCHttpCacheBrowserLarge.cfg', expect: ok(8_609, 30_183, 10) },
    { file: 'MCHttpCacheLiveness.cfg', expect: ok(5_665, 13_993, 11) },
    { file: 'MCHttpCacheDebugServesOld.cfg', expect: { violation: 'DebugServesOld', states: 5 } },
    { file: 'MCHttpCacheDebugTooOld.cfg', expect: { violation: 'DebugTooOld', states: 7 } },
  ],
  mapping,
  replay: {
    config: 'MCHttpCacheReplay.cfg',
    protocol: httpCache({ ...chain, secondsMax: { origin: 8, caches: 1_000 } }),
    options: { network: 'copies', link },
    workload: anything,
    faults: ['loss', 'reordering', 'partition', 'crash', 'crash in the middle of a step'],
    // A real clock survives a crash. That of the origin, here, does not.
    crashable: ['proxy', 'alice', 'bob', 'carol'],
    crashesMax: 4,
    histories: 45,
    eventsMax: 170,
    settled,
  },
  run: { protocol: () => httpCache(cluster), workload: load, listen },
  // Two users of one browser, one after the other, and time.
  refine: {
    ...refined,
    config: 'MCHttpCacheRefine.cfg',
    protocol: httpCache({ ...shared, secondsMax: { origin: 0, caches: 3 } }),
    workload: orForgets(each(getTogether('alice'), getTogether('bob'))),
    waived: {
      Forward: {
        edges: 2,
        why: 'who can have a stale response gets it, unless the cache crashes before it is sent',
      },
    },
  },
  refineAlso: [
    // A write, ...
    {
      ...refined,
      config: 'MCHttpCacheRefineWrite.cfg',
      protocol: httpCache({
        origin,
        clients: ['alice'],
        site,
        capacity,
        secondsMax: { origin: 0, caches: 0 },
      }),
      workload: each(get('alice'), put('alice', 'open', 'new')),
      waived: { Invalidate: { edges: 4, why: inTurn } },
    },
    // ... and the origin's clock.
    {
      ...refined,
      config: 'MCHttpCacheRefineWriteLarge.cfg',
      protocol: httpCache({ ...shared, secondsMax: { origin: 1, caches: 0 } }),
      workload: each(getTogether('alice'), getTogether('bob'), write),
      waived: { Invalidate: { edges: 150, why: inTurn } },
    },
  ],
  condition: honestCaches,
  invariants,
  stepProperties: [collapsedOnce],
  soak,
  evidence: {
    operations: 300,
    untaken: {},
    effectiveFaults: {
      loss: 10,
      reordering: 5,
      partition: 2,
      crash: 10,
      'crash in the middle of a step': 10,
    },
  },
  scenarios,
  mutants,
  equivalents,
});
