/** Congestion control: what is checked, what TLC says to it, and how much must have happened to count as evidence. */

import { defineModel, ok, type WorldOptions } from 'lockstep/model';
import { carefulTransfers } from './condition.ts';
import { equivalents } from './equivalents.ts';
import { mapping } from './mapping.ts';
import { mutants } from './mutants.ts';
import { invariantsOf, onlyKnownSenders, stepProperties } from './properties.ts';
import { scenarios } from './scenarios.ts';
import { dropping, marking, replayed, running, setting } from './scopes.ts';
import { settings } from './settings.ts';
import { soak } from './soak.ts';
import { anything, few, load, settled, status } from './workload.ts';

const cable = { order: 'fifo', lossy: false, duplicating: false } as const;
const anyRoute = { order: 'any', lossy: true, duplicating: true } as const;
/** Nothing is lost but in the queue, and nothing overtakes. */
const inOrder: WorldOptions = { link: () => cable };
/** Behind the queue there is a cable. */
const wild: WorldOptions = {
  network: 'copies',
  link: (source) => (source === 'gateway' ? cable : anyRoute),
};

export const model = defineModel({
  name: 'congestion-control',
  topic: 'Reliable links',
  book: ['2.4'],
  sources: [
    'RFC 5681, TCP Congestion Control',
    'RFC 6582, The NewReno Modification to TCP’s Fast Recovery Algorithm',
    'RFC 9438, CUBIC for Fast and Long-Distance Networks',
    'Chiu and Jain, Analysis of the Increase and Decrease Algorithms, 1989',
  ],
  configs: [
    { file: 'MCCongestionControl.cfg', expect: ok(2_178, 4_148, 37) },
    { file: 'MCCongestionControlMark.cfg', expect: ok(1_733, 3_086, 28) },
    { file: 'MCCongestionControlFaults.cfg', expect: ok(3_807, 29_115, 23) },
    { file: 'MCCongestionControlFaultsLarge.cfg', expect: ok(143_530, 1_177_653, 38) },
    {
      file: 'MCCongestionControlDebugTwoLosses.cfg',
      expect: { violation: 'DebugTwoLosses', states: 12 },
    },
    { file: 'MCFairShare.cfg', expect: ok(729, 1_458, 1) },
    { file: 'MCFairShareBrokenSubtract.cfg', expect: { violation: 'FairInTheLimitProp' } },
  ],
  mapping,
  invariants: invariantsOf(setting),
  stepProperties: [...stepProperties, onlyKnownSenders],
  fairness: {},
  soak,
  replay: {
    config: 'MCCongestionControlReplay.cfg',
    protocol: replayed,
    options: wild,
    workload: anything,
    faults: [
      'loss',
      'duplication',
      'reordering',
      'partition',
      'crash',
      'crash in the middle of a step',
    ],
    crashesMax: 2,
    crashable: ['alice', 'bob'],
    histories: 48,
    settings,
    eventsMax: 150,
    settled,
  },
  run: { protocol: () => running, workload: load, status },
  refine: {
    config: 'MCCongestionControlRefineDrop.cfg',
    protocol: dropping,
    options: inOrder,
    workload: few(3),
    faults: [],
    crashesMax: 0,
    worldsMax: 30_000,
  },
  refineAlso: [
    {
      config: 'MCCongestionControlRefineMark.cfg',
      protocol: marking,
      options: inOrder,
      workload: few(2),
      faults: [],
      crashesMax: 0,
      worldsMax: 30_000,
    },
  ],
  condition: carefulTransfers,
  scenarios,
  evidence: {
    operations: 80,
    untaken: { Discard: 'a gap seldom stays open for so long; scenarios and refine take it' },
    effectiveFaults: {
      loss: 5,
      duplication: 5,
      reordering: 8,
      partition: 3,
      crash: 6,
      'crash in the middle of a step': 3,
    },
  },
  mutants,
  equivalents,
});
