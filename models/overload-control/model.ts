/** Overload control: what is checked, what TLC says to it, and how much must have happened to count as evidence. */
import { defineModel, ok } from 'lockstep/model';
import { answered } from './condition.ts';
import { equivalents } from './equivalents.ts';
import { mapping } from './mapping.ts';
import { mutants } from './mutants.ts';
import { scenarios } from './scenarios.ts';
import { alike, crashing, crowded, handing, link, replayed, running } from './scopes.ts';
import { soak } from './soak.ts';
import { asking, askingOnce, load, settled } from './workload.ts';

const refined = {
  options: { network: 'copies', link },
  workload: askingOnce,
  worldsMax: 20_000,
} as const;

export const model = defineModel({
  name: 'overload-control',
  topic: 'Upstream resiliency',
  book: ['28', '28.1', '28.2', '24.7'],
  sources: [
    'Maurer, Fail at scale, ACM Queue 2015',
    'Nichols and Jacobson, Controlling queue delay, ACM Queue 2012',
    'Cho et al., Overload control for µs-scale RPCs with Breakwater, OSDI 2020',
  ],
  configs: [
    { file: 'MCLoadShedding.cfg', expect: ok(7156, 36_592, 18) },
    { file: 'MCLoadSheddingLarge.cfg', expect: ok(47_644, 294_145, 22) },
    { file: 'MCLoadSheddingLiveness.cfg', expect: ok(421, 1638, 12) },
    { file: 'MCLoadSheddingCalm.cfg', expect: ok(1032, 3265, 16) },
    { file: 'MCBackpressure.cfg', expect: ok(426, 1537, 15) },
    { file: 'MCBackpressureLarge.cfg', expect: ok(11_819, 67_590, 32) },
    { file: 'MCBackpressureLiveness.cfg', expect: ok(642, 1582, 28) },
    { file: 'MCBackpressureLivenessLarge.cfg', expect: ok(14_910, 48_786, 39) },
    { file: 'MCGoodput.cfg', expect: ok(4664, 13_993, 13) },
    {
      file: 'MCLoadSheddingDebugOldestFirst.cfg',
      expect: { violation: 'DebugOldestFirst', states: 7 },
    },
    { file: 'MCLoadSheddingDebugInVain.cfg', expect: { violation: 'DebugInVain', states: 5 } },
  ],
  mapping,
  replay: {
    config: 'MCLoadSheddingReplay.cfg',
    protocol: replayed.protocol,
    options: { network: 'copies', link },
    workload: asking,
    faults: ['loss', 'reordering', 'partition', 'crash', 'crash in the middle of a step'],
    crashesMax: 4,
    histories: 150,
    eventsMax: 120,
    settled,
  },
  run: { protocol: running, workload: load },
  refine: {
    ...refined,
    config: 'MCLoadSheddingRefine.cfg',
    protocol: crowded.protocol,
    faults: ['reordering'],
    crashesMax: 0,
  },
  refineAlso: [
    {
      ...refined,
      config: 'MCLoadSheddingRefineAlike.cfg',
      protocol: alike.protocol,
      faults: [],
      crashesMax: 0,
    },
    {
      ...refined,
      config: 'MCLoadSheddingRefineCrash.cfg',
      protocol: crashing.protocol,
      faults: ['loss', 'crash', 'crash in the middle of a step'],
      crashesMax: 1,
    },
    {
      ...refined,
      config: 'MCLoadSheddingRefineStagesLarge.cfg',
      protocol: handing.protocol,
      faults: [],
      crashesMax: 0,
    },
  ],
  condition: answered,
  soak,
  evidence: {
    operations: 45,
    untaken: {},
    effectiveFaults: { loss: 5, reordering: 5, crash: 5, 'crash in the middle of a step': 6 },
  },
  scenarios,
  mutants,
  equivalents,
});
