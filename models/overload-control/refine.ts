/**
 * The small scopes in which the code and LoadShedding.tla are compared exhaustively. They have no
 * clock.
 */
import { type Protocol, type RefineScopeDefinition, withoutTimers } from 'lockstep/model';
import { clusterOf, link, type Setup, smallest, stagesWith } from './scopes.ts';
import { oneRequestEach } from './workload.ts';

/** A client's timeout changes nothing at the load shedder, and multiplies the number of worlds. */
const withoutTimeouts = (change: Partial<Setup>): Protocol =>
  withoutTimers(clusterOf({ ...smallest, ...change }, false), (kind) => kind === 'timeout');

const shared = {
  options: { link },
  workload: oneRequestEach,
  worldsMax: 20_000,
  faults: [],
  crashesMax: 0,
} as const;

export const refine: RefineScopeDefinition = {
  ...shared,
  config: 'MCLoadSheddingRefine.cfg',
  protocol: withoutTimeouts({ lineMax: 1, requests: ['u1', 'o1'] }),
  faults: ['reordering'],
};

export const refineAlso: readonly RefineScopeDefinition[] = [
  { ...shared, config: 'MCLoadSheddingRefineAlike.cfg', protocol: withoutTimeouts({}) },
  {
    ...shared,
    config: 'MCLoadSheddingRefineLimit.cfg',
    protocol: withoutTimeouts({
      limit: 2,
      lineMax: 1,
      clients: ['alice', 'bob', 'carol'],
      requests: ['o1', 'o2', 'o3'],
    }),
  },
  {
    ...shared,
    config: 'MCLoadSheddingRefineCrash.cfg',
    protocol: clusterOf({ ...smallest, clients: ['alice'], requests: ['o1'] }, false),
    faults: ['loss', 'crash', 'crash in the middle of a step'],
    crashesMax: 1,
  },
  {
    ...shared,
    config: 'MCLoadSheddingRefineStagesLarge.cfg',
    protocol: withoutTimeouts({ stages: stagesWith([4, 4]) }),
  },
];
