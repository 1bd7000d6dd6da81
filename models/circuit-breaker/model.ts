/** A circuit breaker: what is checked, what TLC says to it, and how much must have happened to count as evidence. */
import { defineModel, type Event, ok, usualFaults } from 'lockstep/model';
import type { Fate } from '../../impl/circuit-breaker/service.ts';
import { honestBreaker } from './condition.ts';
import { equivalents } from './equivalents.ts';
import { mapping } from './mapping.ts';
import { mutants } from './mutants.ts';
import { scenarios } from './scenarios.ts';
import { scene } from './scene.ts';
import { soak } from './soak.ts';
import { anything, fates, link, once, orders, settled } from './workload.ts';

/** One failure opens a circuit, and one probe closes it. Callers wait for ever: the specification has no timeouts. */
const smallest = { window: 1, threshold: 1, probes: 1, shardsMax: 1 };
const refined = {
  options: { network: 'set', link },
  faults: [],
  crashesMax: 0,
  worldsMax: 100_000,
} as const;

/** A shard that is sick stays so. */
const isFailure = (event: Event) => event.type === 'input' && (event.input as Fate).type === 'fail';

export const model = defineModel({
  name: 'circuit-breaker',
  topic: 'Downstream resiliency',
  book: ['27.3'],
  sources: [
    'Nygard, Release It!, Pragmatic Bookshelf, 2007, chapter 5',
    'Brooker, Will circuit breakers solve my problems?, 2022',
  ],
  configs: [
    { file: 'MCCircuitBreaker.cfg', expect: ok(1134, 8149, 28) },
    { file: 'MCCircuitBreakerLarge.cfg', expect: ok(6268, 61_667, 34) },
    { file: 'MCCircuitBreakerForget.cfg', expect: ok(494, 3573, 17) },
    { file: 'MCCircuitBreakerLiveness.cfg', expect: ok(638, 4715, 25) },
    {
      file: 'MCCircuitBreakerDebugCutOffInVain.cfg',
      expect: { violation: 'DebugCutOffInVain', states: 5 },
    },
    { file: 'MCCircuitBreakerDebugLate.cfg', expect: { violation: 'DebugLate', states: 6 } },
  ],
  mapping,
  replay: {
    config: 'MCCircuitBreakerReplay.cfg',
    protocol: scene(
      { window: 4, threshold: 2, probes: 2, shardsMax: 2 },
      ['alice', 'bob', 'carol'],
      ['orders', 'users', 'carts'],
      { patienceTicks: 60 },
    ),
    options: { network: 'copies', link },
    workload: anything(40),
    faults: usualFaults,
    crashesMax: 4,
    histories: 80,
    eventsMax: 120,
    settled,
  },
  run: { workload: anything(Number.POSITIVE_INFINITY), operator: orders },
  refine: {
    ...refined,
    config: 'MCCircuitBreakerRefine.cfg',
    protocol: scene(smallest, ['alice', 'bob'], ['s1']),
    workload: (world) => [...once(world), ...fates(world).filter(isFailure)],
  },
  refineAlso: [
    {
      ...refined,
      config: 'MCCircuitBreakerRefineForget.cfg',
      protocol: scene(smallest, ['alice', 'bob'], ['s1', 's2']),
      workload: once,
    },
    {
      ...refined,
      config: 'MCCircuitBreakerRefineCrashLarge.cfg',
      protocol: scene(smallest, ['alice', 'bob'], ['s1']),
      workload: once,
      faults: ['crash', 'crash in the middle of a step'],
      crashesMax: 1,
      crashable: ['breaker'],
    },
    {
      ...refined,
      config: 'MCCircuitBreakerRefineThreeLarge.cfg',
      protocol: scene(smallest, ['alice', 'bob', 'carol'], ['s1']),
      workload: once,
    },
  ],
  condition: honestBreaker,
  soak,
  evidence: {
    operations: 80,
    untaken: {},
    effectiveFaults: {
      loss: 5,
      duplication: 5,
      reordering: 5,
      partition: 3,
      crash: 5,
      'crash in the middle of a step': 8,
    },
  },
  scenarios,
  mutants,
  equivalents,
});
