/** The write-ahead log: the scopes and the minimum evidence. */

import { defineModel } from 'lockstep/model';
import { isIdleTimer } from '../lib/idle-timeout.ts';
import { lesson } from './lesson.ts';
import { mapping } from './mapping.ts';
import { mutants } from './mutants.ts';
import { checks } from './properties.ts';
import { recorded } from './recorded.ts';
import { run } from './run.ts';
import { scenarios } from './scenarios.ts';
import {
  refined,
  refinedPair,
  refinedRing,
  refinedUpdates,
  replayed,
  sectorBytes,
  settings,
} from './scopes.ts';
import { soak } from './soak.ts';
import { atomicMap, owner, sessions, settled } from './workload.ts';

const exhaustive = {
  options: { network: 'set', sectorBytes },
  workload: owner,
  worldsMax: 200_000,
} as const;

const crashing = {
  ...exhaustive,
  faults: ['crash', 'torn write'],
  crashesMax: 1,
  diskFaultsMax: 1,
  survivors: 'all',
} as const;

export const model = defineModel({
  name: 'write-ahead-log',
  topic: 'Transactions',
  book: ['12.1', '12.3'],
  sources: [
    'Mohan, Haderle, Lindsay, Pirahesh and Schwarz, ARIES, ACM TODS 17(1), 1992',
    'Pillai et al., All File Systems Are Not Created Equal, OSDI 2014',
    'Rebello et al., Can Applications Recover from fsync Failures?, ATC 2020',
  ],
  recorded,
  mapping,
  checks,
  messageChecks: {},
  fairness: { retransmits: true },
  replay: {
    config: 'MCWriteAheadLogReplay.cfg',
    protocol: replayed,
    options: { sectorBytes },
    workload: sessions,
    faults: [
      'loss',
      'duplication',
      'reordering',
      'crash',
      'crash in the middle of a step',
      'torn write',
      'failed sync',
    ],
    crashesMax: 4,
    crashable: replayed.nodes,
    diskFaultsMax: 2,
    histories: 48,
    eventsMax: 240,
    settled,
    isRare: isIdleTimer,
    survives: [['b']],
    settings,
  },
  requiredSteps: 'fair',
  refine: { ...crashing, config: 'MCWriteAheadLogRefine.cfg', protocol: refined },
  refineAlso: [
    { ...crashing, config: 'MCWriteAheadLogRefineRing.cfg', protocol: refinedRing },
    // Two transactions, and nothing fails.
    {
      ...exhaustive,
      config: 'MCWriteAheadLogRefinePair.cfg',
      protocol: refinedPair,
      faults: [],
      crashesMax: 0,
    },
    // Both together, and a sync that fails.
    {
      ...crashing,
      config: 'MCWriteAheadLogRefineLarge.cfg',
      protocol: refinedPair,
      faults: ['crash', 'torn write', 'failed sync'],
    },
    // A transaction of two updates, which commits or undoes the second.
    {
      ...exhaustive,
      config: 'MCWriteAheadLogRefineUpdates.cfg',
      protocol: refinedUpdates(3),
      faults: [],
      crashesMax: 0,
    },
    // It may undo both, also in recovery.
    { ...crashing, config: 'MCWriteAheadLogRefineUpdatesLarge.cfg', protocol: refinedUpdates(4) },
  ],
  run,
  object: atomicMap,
  evidence: {
    operations: 200,
    effectiveFaults: {
      loss: 3,
      duplication: 4,
      reordering: 4,
      crash: 6,
      'crash in the middle of a step': 8,
      'torn write': 3,
      'failed sync': 8,
    },
  },
  scenarios,
  soak,
  mutants,
  lesson,
  mutationScore: 'reported',
});
