/** Metrics, error budgets and alerts: what is checked, what TLC says to it, and how much must have happened to count as evidence. */
import { defineModel, ok, usualFaults } from 'lockstep/model';
import { counted } from './condition.ts';
import { equivalents } from './equivalents.ts';
import { invariants } from './invariants.ts';
import { mapping } from './mapping.ts';
import { mutants } from './mutants.ts';
import { scenarios } from './scenarios.ts';
import { pair, replayed, single } from './scopes.ts';
import { soak } from './soak.ts';
import { anything, counting, load, settled } from './workload.ts';

export const model = defineModel({
  name: 'slo-alerting',
  topic: 'Monitoring',
  book: ['31', '31.1', '31.2', '31.3', '31.4'],
  sources: [
    'Beyer, Murphy, Rensin, Kawahara and Thorne (editors), The Site Reliability Workbook, chapters 2 and 5, 2018',
    'Masson, Rim and Lee, DDSketch: a fast and fully-mergeable quantile sketch with relative-error guarantees, VLDB 2019',
  ],
  configs: [
    { file: 'MCMetricsPipeline.cfg', expect: ok(1_377, 3_445, 19) },
    { file: 'MCMetricsPipelineLarge.cfg', expect: ok(14_286, 37_790, 27) },
    { file: 'MCMetricsPipelineLiveness.cfg', expect: ok(225, 481, 17) },
    { file: 'MCBurnRate.cfg', expect: ok(3_370, 22_005, 8) },
    { file: 'MCBurnRateLiveness.cfg', expect: ok(3_370, 22_005, 8) },
    { file: 'MCMetricsPipelineDebugLost.cfg', expect: { violation: 'DebugLost', states: 3 } },
    {
      file: 'MCMetricsPipelineDebugFromBefore.cfg',
      expect: { violation: 'DebugFromBefore', states: 5 },
    },
    { file: 'MCBurnRateDebugBlip.cfg', expect: { violation: 'DebugBlip', states: 2 } },
  ],
  mapping,
  replay: {
    config: 'MCMetricsPipelineReplay.cfg',
    protocol: replayed,
    options: { network: 'copies' },
    workload: anything,
    faults: usualFaults,
    crashesMax: 5,
    histories: 80,
    eventsMax: 120,
    settled,
  },
  run: { workload: load },
  refine: {
    config: 'MCMetricsPipelineRefine.cfg',
    protocol: single,
    options: { network: 'set' },
    workload: counting(2),
    faults: ['crash'],
    crashable: ['h1'],
    crashesMax: 1,
    worldsMax: 20_000,
  },
  refineAlso: [
    {
      config: 'MCMetricsPipelineRefineTwo.cfg',
      protocol: pair,
      options: { network: 'set' },
      workload: counting(1),
      faults: [],
      crashesMax: 0,
      worldsMax: 20_000,
    },
  ],
  condition: counted,
  invariants,
  soak,
  evidence: {
    operations: 300,
    untaken: {},
    effectiveFaults: {
      loss: 4,
      duplication: 3,
      reordering: 2,
      partition: 3,
      crash: 5,
      'crash in the middle of a step': 5,
    },
  },
  scenarios,
  mutants,
  equivalents,
});
