/** Retry budgets: what is checked, the expected results, and how much must happen to count as evidence. */
import { defineModel, ok } from 'lockstep/model';
import { timeoutTimerRenamed } from '../lib/revisions.ts';
import { accurateWithinBudget } from './condition.ts';
import { hedgingMapping } from './hedging-mapping.ts';
import { lesson } from './lesson.ts';
import { mapping } from './mapping.ts';
import { mutants } from './mutants.ts';
import { invariants, stepProperties } from './properties.ts';
import { refine, refineAlso } from './refine.ts';
import { scenarios } from './scenarios.ts';
import { clusterOf, frontsWith, link, policy, replayed } from './scopes.ts';
import { settings } from './settings.ts';
import { soak } from './soak.ts';
import { timedOf } from './timed.ts';
import { asks, load, settled } from './workload.ts';

/** A real cluster has longer timeouts, since its machine may be busy. */
const real = {
  ...replayed,
  fronts: frontsWith({ ...policy, tryTicks: 60, wayTicks: 10 }),
  hedging: { delayTicks: 20, replicaGroups: [replayed.servers] },
};

export const model = defineModel({
  name: 'retry-budget',
  topic: 'Downstream resiliency',
  book: ['27', '27.1', '27.2', '24.8'],
  sources: [
    'Bronson, Aghayev, Charapko and Zhu, Metastable Failures in Distributed Systems, HotOS 2021',
    'Brooker, Timeouts, retries and backoff with jitter, Amazon Builders’ Library',
    'Beyer, Jones, Petoff and Murphy (editors), Site Reliability Engineering, chapters 21 and 22, 2016',
    'Dean and Barroso, The Tail at Scale, CACM 2013',
  ],
  revisions: [timeoutTimerRenamed],
  configs: [
    { file: 'MCRetries.cfg', expect: ok(3680, 20_957, 15) },
    { file: 'MCRetriesLarge.cfg', expect: ok(17_040, 120_675, 18) },
    { file: 'MCRetriesLiveness.cfg', expect: ok(101, 371, 10) },
    { file: 'MCHedging.cfg', expect: ok(2654, 15_606, 10) },
    { file: 'MCHedgingLiveness.cfg', expect: ok(413, 1207, 9) },
    {
      file: 'MCHedgingDebugBothExecuted.cfg',
      expect: { violation: 'DebugBothExecuted', states: 5 },
    },
    { file: 'MCDeadlines.cfg', expect: ok(694, 1584, 35) },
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
  mappings: [{ mapping: hedgingMapping, config: 'MCHedgingReplay.cfg' }],
  replay: {
    config: 'MCRetriesReplay.cfg',
    protocol: clusterOf(replayed),
    options: { network: 'copies', link },
    workload: asks([100, 100, 40]),
    faults: ['loss', 'reordering', 'partition', 'crash', 'crash in the middle of a step'],
    crashesMax: 6,
    clock: { share: 0.3 },
    settings,
    survives: [['s1'], ['front']],
    histories: 35,
    eventsMax: 100,
    settled,
  },
  run: { protocol: () => clusterOf(real), workload: load },
  refine,
  refineAlso,
  condition: accurateWithinBudget,
  invariants,
  timed: timedOf(replayed),
  messageChecks: {},
  fairness: {},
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
  mutationScore: 'reported',
  lesson,
});
