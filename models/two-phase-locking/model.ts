/** Two-phase locking: what is checked, what TLC says to it, and how much must have happened to count as evidence. */
import { defineModel, defineSettings, ok, usualFaults } from 'lockstep/model';
import { noStepAcrossRestart } from '../lib/transactions/incarnations.ts';
import { equivalents } from './equivalents.ts';
import { isolation } from './isolation.ts';
import { mapping } from './mapping.ts';
import { mutants } from './mutants.ts';
import { scenarios } from './scenarios.ts';
import { refined, replayed, unordered } from './scopes.ts';
import { soak } from './soak.ts';
import { clients, load, requests, settled } from './workload.ts';

const configs = [
  { file: 'MCTwoPhaseLocking.cfg', expect: ok(892, 8146, 12) },
  { file: 'MCTwoPhaseLockingLiveness.cfg', expect: ok(155, 844, 7) },
  { file: 'MCTwoPhaseLockingLivenessTwoKeys.cfg', expect: ok(453, 2948, 9) },
  { file: 'MCLockingHistory.cfg', expect: ok(750, 2335, 11) },
  { file: 'MCLockingHistoryThreeLarge.cfg', expect: ok(11_393, 41_986, 15) },
  { file: 'MCLockingHistoryRefinement.cfg', expect: ok(2826, 8678, 11) },
  {
    file: 'MCLockingHistoryWriteSkewPossible.cfg',
    expect: { violation: 'NoWriteSkewInv', states: 7 },
  },
  {
    file: 'MCLockingHistoryLostUpdatePossible.cfg',
    expect: { violation: 'NoLostUpdateInv', states: 6 },
  },
  { file: 'MCTwoPhaseLockingDebugCircle.cfg', expect: { violation: 'DebugCircle', states: 3 } },
  {
    file: 'MCTwoPhaseLockingDebugUpgraderFirst.cfg',
    expect: { violation: 'DebugUpgraderFirst', states: 5 },
  },
  {
    file: 'MCTwoPhaseLockingBrokenNoDetection.cfg',
    expect: { violation: 'NoDeadlockInv', states: 4 },
  },
] as const;

export const model = defineModel({
  name: 'two-phase-locking',
  files: { sources: ['../../impl/lib/transactions'] },
  topic: 'Transactions',
  book: ['12.2'],
  sources: [
    'Eswaran, Gray, Lorie and Traiger, The Notions of Consistency and Predicate Locks in a Database System, CACM 19(11), 1976',
    'Gray, Lorie, Putzolu and Traiger, Granularity of Locks and Degrees of Consistency in a Shared Data Base, 1976',
    'Bernstein, Hadzilacos and Goodman, Concurrency Control and Recovery in Database Systems, 1987, chapter 3',
  ],
  configs,
  mapping,
  replay: {
    config: 'MCTwoPhaseLockingCodeReplay.cfg',
    protocol: replayed,
    // Connections: in order, and once; they break, also while both ends are up.
    options: {
      network: 'copies',
      link: () => ({ order: 'fifo', lossy: true, duplicating: false }),
    },
    workload: clients,
    faults: ['loss', 'crash', 'crash in the middle of a step'],
    crashesMax: 3,
    crashable: replayed.nodes,
    histories: 30,
    eventsMax: 200,
    settled,
    // Messages are also reordered and duplicated.
    settings: defineSettings({
      draw: (fc) => fc.record({ clientsCrash: fc.boolean() }),
      scope: ({ clientsCrash }) => ({
        protocol: unordered,
        options: { network: 'copies' },
        faults: usualFaults,
        crashable: clientsCrash ? unordered.nodes : ['store'],
      }),
      histories: 24,
    }),
  },
  refine: {
    config: 'MCTwoPhaseLockingCodeRefine.cfg',
    protocol: refined,
    options: { network: 'set' },
    workload: requests,
    faults: ['crash', 'crash in the middle of a step'],
    crashesMax: 1,
    worldsMax: 10_000,
  },
  run: { protocol: () => unordered, workload: load },
  stepProperties: [noStepAcrossRestart],
  condition: isolation(),
  evidence: {
    operations: 150,
    untaken: {},
    effectiveFaults: { loss: 4, crash: 5, 'crash in the middle of a step': 7 },
  },
  scenarios,
  soak,
  mutants,
  equivalents,
});
