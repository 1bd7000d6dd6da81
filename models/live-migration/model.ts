/** A table that moves to another store: what is checked, what TLC says to it, and how much must have happened to count as evidence. */
import { defineModel, kv, ok, usualFaults } from 'lockstep/model';
import { equivalents } from './equivalents.ts';
import { mapping } from './mapping.ts';
import { mutants } from './mutants.ts';
import { stepProperties, timed } from './properties.ts';
import { scenarios } from './scenarios.ts';
import { bounded, replayed } from './scopes.ts';
import { soak } from './soak.ts';
import { anything, calls, restless, settled, small } from './workload.ts';

const refine = {
  options: { network: 'set' },
  faults: [],
  crashesMax: 0,
  worldsMax: 60_000,
} as const;

export const model = defineModel({
  name: 'live-migration',
  topic: 'Data storage',
  book: ['19.2', '29.4'],
  sources: [
    'Andreakis and Papapanagiotou, DBLog: A Watermark Based Change-Data-Capture Framework, 2020',
    'Shopify, Ghostferry: Technical Overview',
  ],
  configs: [
    { file: 'MCOrderedMigration.cfg', expect: ok(1_528, 5_791, 23) },
    { file: 'MCOrderedMigrationBack.cfg', expect: ok(5_684, 27_517, 30) },
    { file: 'MCOrderedMigrationBackLarge.cfg', expect: ok(40_784, 210_237, 32) },
    { file: 'MCOrderedMigrationKeysLarge.cfg', expect: ok(78_328, 605_721, 29) },
    { file: 'MCOrderedMigrationLiveness.cfg', expect: ok(1_528, 5_791, 23) },
    { file: 'MCDualWrite.cfg', expect: ok(3, 3, 3) },
    {
      file: 'MCOrderedMigrationDebugClosed.cfg',
      expect: { violation: 'DebugAlwaysServed', states: 14 },
    },
    {
      file: 'MCOrderedMigrationDebugReturn.cfg',
      expect: { violation: 'DebugNoReturn', states: 19 },
    },
  ],
  mapping,
  stepProperties,
  timed,
  soak,
  replay: {
    config: 'MCOrderedMigrationReplay.cfg',
    protocol: replayed,
    options: { network: 'copies' },
    workload: anything,
    faults: usualFaults,
    clock: { share: 0.25 },
    crashesMax: 6,
    histories: 60,
    eventsMax: 200,
    settled,
  },
  run: { workload: calls, operator: restless },
  refine: {
    ...refine,
    config: 'MCOrderedMigrationRefine.cfg',
    protocol: bounded('off', 2, ['i1']),
    workload: small(['copy'], 'x'),
  },
  refineAlso: [
    {
      ...refine,
      config: 'MCOrderedMigrationRefineVerify.cfg',
      protocol: bounded('off', 4, []),
      workload: small(['copy']),
    },
    {
      ...refine,
      config: 'MCOrderedMigrationRefineSwitch.cfg',
      protocol: bounded('ready', 4, []),
      workload: small(['cutover', 'rollback', 'done']),
    },
    {
      ...refine,
      config: 'MCOrderedMigrationRefineReverse.cfg',
      protocol: bounded('ready', 3, ['i1']),
      workload: small(['cutover'], 'y'),
    },
  ],
  object: kv,
  evidence: {
    operations: 150,
    untaken: {},
    effectiveFaults: {
      loss: 5,
      duplication: 5,
      reordering: 5,
      partition: 2,
      crash: 4,
      'crash in the middle of a step': 7,
    },
  },
  scenarios,
  mutants,
  equivalents,
});
