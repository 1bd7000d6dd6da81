/** The small scopes in which code and specifications are compared exhaustively. */
import type { LinkAssumption, RefineScopeDefinition } from 'lockstep/model';
import { withStoppedClocks } from '../lib/clocks.ts';
import { chain, chainEvents } from './deadline-chain.ts';
import { deadlinesMapping } from './deadlines-mapping.ts';
import { hedgingMapping } from './hedging-mapping.ts';
import { clusterOf, frontsWith, link, policy, replayed, type Setup, unhedged } from './scopes.ts';
import { everyCall } from './workload.ts';

/** The bucket holds the cost of one retry. */
const fronts = (retryCost: number) =>
  frontsWith({ ...policy, retryCost, budgetMax: retryCost, tryTicks: 60, pauseTicks: 0 });

/** One call, which pays for one retry or hedge. */
const small: Setup = {
  ...unhedged,
  clients: ['alice'],
  servers: ['s1'],
  fronts: fronts(1),
  calls: ['a1'],
};

/** A lost response has the same effect as a late one. */
const losesRequests = (_source: string, _dest: string, type: string): LinkAssumption => ({
  ...link(),
  lossy: type === 'Request',
});

const untimed = (setup: Setup) => withStoppedClocks(clusterOf(setup));

const shared = {
  options: { link: losesRequests },
  protocol: untimed(small),
  faults: ['loss'],
  crashesMax: 0,
  worldsMax: 20_000,
  // Enough time for two attempts, for one, and for none.
  workload: everyCall([100, 64, 8]),
} as const;

export const refine: RefineScopeDefinition = {
  ...shared,
  config: 'MCRetriesRefine.cfg',
};

export const refineAlso: readonly RefineScopeDefinition[] = [
  {
    ...shared,
    config: 'MCRetriesRefineOnce.cfg',
    protocol: untimed({ ...small, calls: ['o1'] }),
  },
  {
    ...shared,
    config: 'MCRetriesRefineTwo.cfg',
    protocol: untimed({ ...small, fronts: fronts(2), calls: ['a1', 'a2'] }),
    workload: everyCall([100]),
    faults: [],
  },
  { ...shared, config: 'MCRetriesRefineLarge.cfg', faults: ['loss', 'reordering'] },
  {
    ...shared,
    config: 'MCHedgingRefine.cfg',
    mapping: hedgingMapping,
    protocol: untimed({ ...replayed, ...small, servers: replayed.servers, hasNoRetries: true }),
    workload: everyCall([64]),
    faults: [],
  },
  {
    ...shared,
    config: 'MCDeadlines.cfg',
    mapping: deadlinesMapping,
    protocol: chain,
    workload: () => chainEvents,
    faults: [],
  },
];
