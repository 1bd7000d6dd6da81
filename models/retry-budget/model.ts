/** Retries with a budget: what is checked, what TLC says to it, and how much must have happened to count as evidence. */
import { defineModel, type LinkAssumption, ok } from 'lockstep/model';
import { answered } from './condition.ts';
import { equivalents } from './equivalents.ts';
import { mapping } from './mapping.ts';
import { mutants } from './mutants.ts';
import { scenarios } from './scenarios.ts';
import { real, repeated, replayed, single } from './scopes.ts';
import { soak } from './soak.ts';
import { stepProperties } from './step-properties.ts';
import { asks, load, settled } from './workload.ts';

/** Each call has a connection: it may break, and calls overtake each other, but nothing comes twice. */
const link = (): LinkAssumption => ({ order: 'any', lossy: true, duplicating: false });

/** An answer that is lost is as one that comes too late. */
const requestsAreLost = (_source: string, _dest: string, type: string): LinkAssumption => ({
  ...link(),
  lossy: type === 'Request',
});

const refined = {
  options: { network: 'copies', link: requestsAreLost },
  faults: ['loss'],
  crashesMax: 0,
  worldsMax: 20_000,
  // Enough for two tries, for one, and for none.
  workload: asks(100, 64, 8),
} as const;

export const model = defineModel({
  name: 'retry-budget',
  topic: 'Downstream resiliency',
  book: ['27', '27.1', '27.2', '24.8'],
  sources: [
    'Bronson, Aghayev, Charapko and Zhu, Metastable Failures in Distributed Systems, HotOS 2021',
    'Brooker, Timeouts, retries and backoff with jitter, Amazon Builders’ Library',
    'Beyer, Jones, Petoff and Murphy (editors), Site Reliability Engineering, chapters 21 and 22, 2016',
  ],
  configs: [
    { file: 'MCRetries.cfg', expect: ok(3680, 20_957, 15) },
    { file: 'MCRetriesLarge.cfg', expect: ok(17_040, 120_675, 18) },
    { file: 'MCRetriesLiveness.cfg', expect: ok(101, 371, 10) },
    { file: 'MCDeadlines.cfg', expect: ok(58, 74, 10) },
    { file: 'MCMetastableQueue.cfg', expect: ok(35, 51, 14) },
    { file: 'MCMetastableQueueBudget.cfg', expect: ok(36, 55, 10) },
    { file: 'MCMetastableQueueShort.cfg', expect: ok(24, 39, 9) },
    {
      file: 'MCMetastableQueueDebugOverload.cfg',
      expect: { violation: 'DebugOverload', states: 4 },
    },
    { file: 'MCRetriesDebugDoneTwice.cfg', expect: { violation: 'DebugDoneTwice', states: 8 } },
    { file: 'MCRetriesDebugWorksLate.cfg', expect: { violation: 'DebugWorksLate', states: 5 } },
  ],
  mapping,
  replay: {
    config: 'MCRetriesReplay.cfg',
    protocol: replayed.protocol,
    options: { network: 'copies', link },
    workload: asks(100, 100, 40),
    faults: ['loss', 'reordering', 'partition', 'crash', 'crash in the middle of a step'],
    crashesMax: 6,
    histories: 80,
    eventsMax: 120,
    settled,
  },
  run: { protocol: () => real.protocol, workload: load },
  refine: {
    ...refined,
    config: 'MCRetriesRefine.cfg',
    protocol: repeated.protocol,
    waived: {
      Accept: { edges: 8, why: 'the cancellation of the first try comes before the second one' },
    },
  },
  refineAlso: [
    { ...refined, config: 'MCRetriesRefineOnce.cfg', protocol: single.protocol },
    {
      ...refined,
      faults: ['loss', 'reordering'],
      config: 'MCRetriesRefineLarge.cfg',
      protocol: repeated.protocol,
    },
  ],
  condition: answered,
  stepProperties,
  soak,
  evidence: {
    operations: 65,
    untaken: {},
    effectiveFaults: {
      loss: 8,
      reordering: 7,
      partition: 1,
      crash: 2,
      'crash in the middle of a step': 7,
    },
  },
  scenarios,
  mutants,
  equivalents,
});
