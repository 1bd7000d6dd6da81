/** Shards that move, split and merge: what is checked, what TLC says to it, and how much must have happened to count as evidence. */
import { defineModel, kv, ok, usualFaults } from 'lockstep/model';
import { rangePartitioning } from '../../impl/range-partitioning/range-partitioning.ts';
import { equivalents } from './equivalents.ts';
import { mapping } from './mapping.ts';
import { mutants } from './mutants.ts';
import { service } from './projection.ts';
import { invariants, stepProperties, timed } from './properties.ts';
import { scenarios } from './scenarios.ts';
import { settings } from './settings.ts';
import { soak } from './soak.ts';
import { anything, oneMove, settled } from './workload.ts';

const never = Number.POSITIVE_INFINITY;
const pair = { service, servers: ['s1', 's2'], clients: ['alice'] };
const small = {
  options: { network: 'set' },
  faults: [],
  crashesMax: 0,
  worldsMax: 60_000,
} as const;

export const model = defineModel({
  name: 'range-partitioning',
  topic: 'Partitioning',
  book: ['16', '16.1', '19.2'],
  sources: [
    'Chang et al., Bigtable, OSDI 2006, section 5',
    'Corbett et al., Spanner, OSDI 2012, section 2.2',
    'Adya et al., Slicer, OSDI 2016',
  ],
  configs: [
    { file: 'MCRangeMove.cfg', expect: ok(2_399, 19_941, 19) },
    { file: 'MCRangeMoveWrites.cfg', expect: ok(704, 4_687, 16) },
    { file: 'MCRangeMoveLarge.cfg', expect: ok(18_502, 175_358, 22) },
    { file: 'MCRangeMoveLiveness.cfg', expect: ok(130, 812, 12) },
    { file: 'MCRangeMoveRefine.cfg', expect: ok(38, 196, 12) },
    { file: 'MCRangeMoveRefineGiveUp.cfg', expect: ok(26, 102, 8) },
    { file: 'MCRangeMoveRefineLarge.cfg', expect: ok(130, 812, 12) },
    { file: 'MCSplitMerge.cfg', expect: ok(1_463, 4_626, 9) },
    {
      file: 'MCRangeMoveDebugClosed.cfg',
      expect: { violation: 'DebugAlwaysServed', states: 4 },
    },
    { file: 'MCRangeMoveDebugOrphan.cfg', expect: { violation: 'DebugNoOrphan', states: 7 } },
    { file: 'MCSplitMergeDebugOld.cfg', expect: { violation: 'DebugNewestRanges', states: 2 } },
  ],
  mapping,
  invariants,
  stepProperties,
  timed,
  soak,
  fairness: {
    retransmits: true,
    waived: {
      Ask: 'the workload ends, while the clients of the specification ask for ever',
      Hear: 'a server gets a map only if it concerns the server, or when a request shows that its own is old',
    },
  },
  replay: {
    config: 'MCRangeMoveReplay.cfg',
    protocol: rangePartitioning({
      service,
      servers: ['s1', 's2', 's3'],
      clients: ['alice', 'bob', 'carol'],
      batch: 2,
    }),
    options: { network: 'copies' },
    workload: anything,
    faults: usualFaults,
    clock: { share: 0.25 },
    settings,
    crashesMax: 6,
    histories: 35,
    eventsMax: 120,
    settled,
  },
  refine: {
    ...small,
    config: 'MCRangeMoveRefine.cfg',
    protocol: rangePartitioning({ ...pair, giveUpAfter: never, lookAfter: never }),
    workload: oneMove(['alice']),
  },
  refineAlso: [
    {
      ...small,
      config: 'MCRangeMoveRefineGiveUp.cfg',
      protocol: rangePartitioning(pair),
      workload: oneMove([]),
    },
    {
      ...small,
      config: 'MCRangeMoveRefineLarge.cfg',
      protocol: rangePartitioning(pair),
      workload: oneMove(['alice']),
    },
  ],
  object: kv,
  evidence: {
    operations: 150,
    untaken: {},
    effectiveFaults: {
      loss: 5,
      duplication: 5,
      reordering: 3,
      partition: 3,
      crash: 4,
      'crash in the middle of a step': 8,
    },
  },
  scenarios,
  mutants,
  equivalents,
});
