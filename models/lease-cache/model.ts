/** A cache with leases: what is checked, what TLC says to it, and how much must have happened to count as evidence. */
import { defineModel, ok, usualFaults } from 'lockstep/model';
import { leaseCache } from '../../impl/lease-cache/lease-cache.ts';
import { daemonMapping } from './daemon-mapping.ts';
import { equivalents } from './equivalents.ts';
import { mapping } from './mapping.ts';
import { mutants } from './mutants.ts';
import { invariants, stepProperties } from './properties.ts';
import { regularRegister } from './regular-register.ts';
import { scenarios } from './scenarios.ts';
import { cache, database, settings } from './settings.ts';
import { soak } from './soak.ts';
import { delayTicks, timed } from './timed.ts';
import { anything, each, get, put, settled } from './workload.ts';

const pair = { cache, database, clients: ['alice', 'bob'], capacity: 1 };

/** One key. What a crash of the cache takes, a lack of memory takes as well. */
const refined = {
  options: { network: 'set' },
  faults: [],
  crashesMax: 0,
  worldsMax: 100_000,
} as const;

export const model = defineModel({
  name: 'lease-cache',
  topic: 'Caching',
  book: ['20.3'],
  sources: ['Nishtala et al., Scaling Memcache at Facebook, NSDI 2013, sections 3.2.1 and 4.1'],
  configs: [
    { file: 'MCLeaseCache.cfg', expect: ok(4_170, 22_532, 16) },
    { file: 'MCLeaseCacheLiveness.cfg', expect: ok(739, 3_140, 13) },
    { file: 'MCLeaseCacheDebugBehind.cfg', expect: { violation: 'DebugBehind', states: 5 } },
    { file: 'MCLeaseCacheDebugTooLate.cfg', expect: { violation: 'DebugTooLate', states: 5 } },
    { file: 'MCInvalidationDaemon.cfg', expect: ok(144, 697, 11) },
  ],
  mapping,
  mappings: [{ mapping: daemonMapping, config: 'MCInvalidationDaemonReplay.cfg' }],
  invariants,
  stepProperties,
  timed,
  soak,
  fairness: {
    retransmits: true,
    waived: {
      Hit: 'the workload ends, while the readers of the specification ask for ever',
      Grant: 'the workload ends, while the readers of the specification ask for ever',
      Load: 'the specification may read the database again for any old lease; a client does so once',
    },
  },
  replay: {
    config: 'MCLeaseCacheReplay.cfg',
    protocol: leaseCache({
      cache,
      database,
      clients: ['alice', 'bob', 'carol'],
      capacity: 2,
      numbersAtOnce: 2,
    }),
    options: { network: 'copies' },
    workload: anything,
    faults: usualFaults,
    clock: { share: 0.3, delay: delayTicks },
    settings,
    survives: [['bob'], ['alice', 'carol']],
    crashesMax: 6,
    histories: 80,
    eventsMax: 150,
    settled,
  },
  refine: {
    ...refined,
    config: 'MCLeaseCacheRefine.cfg',
    protocol: leaseCache({ ...pair, leasesMax: 1 }),
    workload: each(get('alice'), put('bob', 'new')),
  },
  refineAlso: [
    {
      ...refined,
      config: 'MCLeaseCacheRefineLarge.cfg',
      protocol: leaseCache({ ...pair, leasesMax: 2 }),
      workload: each(get('alice'), put('bob', 'new')),
    },
    {
      ...refined,
      config: 'MCLeaseCacheRefineReaders.cfg',
      protocol: leaseCache({ ...pair, leasesMax: 2 }),
      workload: each(get('alice'), get('bob')),
    },
  ],
  condition: regularRegister,
  evidence: {
    operations: 350,
    untaken: {},
    effectiveFaults: {
      loss: 10,
      duplication: 10,
      reordering: 10,
      partition: 10,
      crash: 20,
      'crash in the middle of a step': 20,
    },
  },
  scenarios,
  mutants,
  equivalents,
});
