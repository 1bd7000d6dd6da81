/** Rate limits: what is checked, what TLC says to it, and how much must have happened to count as evidence. */
import { defineModel, ok, usualFaults } from 'lockstep/model';
import type { Setting } from '../../impl/rate-limiter/message.ts';
import { rateLimiter } from '../../impl/rate-limiter/rate-limiter.ts';
import { withinBound } from './bound.ts';
import { equivalents } from './equivalents.ts';
import { listenWith } from './listen.ts';
import { limits, locals, mapping } from './mapping.ts';
import { mutants } from './mutants.ts';
import { scenarios } from './scenarios.ts';
import { soak } from './soak.ts';
import { anything, often, settled } from './workload.ts';

export const setting: Setting = {
  store: 'store',
  limiters: ['l1', 'l2', 'l3'],
  locals,
  ...limits,
  rate: { ...limits.rate, burst: 3 },
  share: 2,
  keysMax: 2,
  reportTicks: 10,
  numbersAtOnce: 2,
};

/** One limiter, whose share is one token. */
const small = (reportsMax: number) =>
  rateLimiter({
    ...setting,
    limiters: ['l1'],
    locals: [],
    share: 1,
    rate: { ...limits.rate, burst: 1 },
    reportsMax,
    numbersAtOnce: 1,
  });
const refined = { options: { network: 'set' }, worldsMax: 60_000 } as const;

export const model = defineModel({
  name: 'rate-limiter',
  topic: 'Upstream resiliency',
  book: ['28.3'],
  sources: [
    'ITU-T I.371, generic cell rate algorithm',
    'Cloudflare, How we built rate limiting capable of scaling to millions of domains, 2017',
  ],
  configs: [
    { file: 'MCTokenBucket.cfg', expect: ok(1869, 2470, 14) },
    { file: 'MCSlidingWindow.cfg', expect: ok(2924, 3461, 16) },
    { file: 'MCSharedLimit.cfg', expect: ok(528, 3433, 18) },
    { file: 'MCSharedLimitInTime.cfg', expect: ok(9594, 41_599, 25) },
    { file: 'MCSharedLimitInTimeAlone.cfg', expect: ok(3204, 13_268, 25) },
    { file: 'MCSharedLimitInTimeLarge.cfg', expect: ok(98_079, 318_782, 29) },
    {
      file: 'MCTokenBucketDebugTwoBursts.cfg',
      expect: { violation: 'DebugTwoBursts', states: 4 },
    },
    { file: 'MCSlidingWindowDebugExact.cfg', expect: { violation: 'DebugExact', states: 9 } },
    {
      file: 'MCSlidingWindowDebugDenyOnlyIfOver.cfg',
      expect: { violation: 'DebugDenyOnlyIfOver', states: 5 },
    },
    { file: 'MCSharedLimitInTimeDebugExact.cfg', expect: { violation: 'DebugExact', states: 6 } },
  ],
  mapping,
  replay: {
    config: 'MCSharedLimitReplay.cfg',
    protocol: rateLimiter(setting),
    options: { network: 'copies' },
    workload: anything,
    faults: usualFaults,
    crashesMax: 6,
    histories: 120,
    eventsMax: 120,
    settled,
  },
  run: { listen: listenWith(setting) },
  refine: {
    ...refined,
    config: 'MCSharedLimitRefine.cfg',
    protocol: small(3),
    workload: often(3),
    faults: [],
    crashesMax: 0,
  },
  refineAlso: [
    {
      ...refined,
      config: 'MCSharedLimitRefineCrash.cfg',
      protocol: small(3),
      workload: often(3),
      faults: ['crash', 'crash in the middle of a step'],
      crashesMax: 1,
      crashable: ['store'],
    },
  ],
  condition: withinBound(setting),
  soak,
  evidence: {
    operations: 600,
    untaken: {},
    // A limiter has one report in flight, so there is hardly anything to reorder.
    effectiveFaults: {
      loss: 3,
      duplication: 5,
      partition: 3,
      crash: 10,
      'crash in the middle of a step': 10,
    },
  },
  scenarios,
  mutants,
  equivalents,
});
