/** The small scopes in which code and specifications are compared exhaustively. */
import { input, type RefineScopeDefinition } from 'lockstep/model';
import { reliable } from '../lib/refine-faults.ts';
import { slidingWindowScope, tokenBucketScope } from './one-node-mapping.ts';
import { clusterOf, replayed, type Setup } from './scopes.ts';
import { singleTokens } from './workload.ts';

/** One limiter, with a share and a burst of one token. */
const small: Setup = {
  ...replayed,
  limiters: ['l1'],
  locals: [],
  share: 1,
  rate: { ...replayed.rate, burst: 1 },
  reportsMax: 3,
  numbersAtOnce: 1,
};

/** Nodes that are given no time count their timers, so that worlds repeat. */
const byTimers = (setup: Setup) => ({ ...clusterOf(setup), readsClock: false });

const shared = { ...reliable } as const;
const oneNode = { ...shared, workload: () => [1, 2, 3, 4].map((n) => input('service', n)) };

export const refine: RefineScopeDefinition = {
  ...shared,
  config: 'MCSharedLimitRefine.cfg',
  protocol: byTimers(small),
  workload: singleTokens(3),
};

export const refineAlso: readonly RefineScopeDefinition[] = [
  {
    ...refine,
    config: 'MCSharedLimitRefineCrash.cfg',
    faults: ['crash', 'crash in the middle of a step'],
    crashesMax: 2,
    crashable: ['store'],
  },
  {
    ...refine,
    config: 'MCSharedLimitRefineRestart.cfg',
    protocol: byTimers({ ...small, numbersAtOnce: 2 }),
    workload: singleTokens(2),
    faults: ['crash'],
    crashesMax: 1,
    crashable: ['l1'],
  },
  {
    ...refine,
    config: 'MCSharedLimitRefineShare.cfg',
    protocol: byTimers({ ...small, share: 2, alone: 2, rate: { ...small.rate, burst: 2 } }),
  },
  {
    ...shared,
    config: 'MCSharedLimitRefineTwoLarge.cfg',
    protocol: byTimers({
      ...small,
      limiters: ['l1', 'l2'],
      alone: 0,
      rate: { tokens: 1, ticks: 1, burst: 1 },
      reportsMax: 2,
    }),
    workload: singleTokens(2),
  },
  { ...oneNode, ...tokenBucketScope },
  { ...oneNode, ...slidingWindowScope },
];
