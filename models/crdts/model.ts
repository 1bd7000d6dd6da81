/** The model of the CRDTs: configurations with TLC's results, the mapping, scopes and the required evidence. */
import { defineModel, type RefineScopeDefinition, usualFaults } from 'lockstep/model';
import { brokenConfigs } from '../lib/broken-configs.ts';
import { strongEventualConsistency } from './condition.ts';
import { lesson } from './lesson.ts';
import { mapping } from './mapping.ts';
import { mutants } from './mutants.ts';
import { invariants, stepProperties, timed } from './properties.ts';
import { recorded } from './recorded.ts';
import { scenarios } from './scenarios.ts';
import { refined, refinedThree, refinedTypes, replayed } from './scopes.ts';
import { settings } from './settings.ts';
import { soak } from './soak.ts';
import { beginnings, clients, owners, settled } from './workload.ts';

/** Deltas and garbage, each type, old backups, liveness; and what must be reachable. */
const configs = [
  'MCCrdtCore.cfg',
  'MCCrdtCoreGarbage.cfg',
  'MCDeltaBuffer.cfg',
  'MCCrdtCoreGCounter.cfg',
  'MCCrdtCorePnCounter.cfg',
  'MCCrdtCoreLwwRegister.cfg',
  'MCCrdtCoreMvRegister.cfg',
  'MCCrdtCoreMvRegisterLarge.cfg',
  'MCCrdtCoreOrSet.cfg',
  'MCCrdtCoreOrSetLarge.cfg',
  'MCCrdtCoreRga.cfg',
  'MCCrdtCoreBackup.cfg',
  'MCCrdtCoreBackupRgaLarge.cfg',
  'MCCrdtCoreLiveness.cfg',
  'MCCrdtCoreLivenessDelta.cfg',
  'MCCrdtCoreLivenessBackupLarge.cfg',
  { file: 'MCCrdtCoreBrokenLivenessOneWay.cfg', expect: { violation: 'ConvergesProp' } },
  {
    file: 'MCCrdtCoreDebugInterleaving.cfg',
    expect: { violation: 'DebugInterleavingPossible', states: 6 },
  },
  {
    file: 'MCCrdtCoreDebugDeltaRefused.cfg',
    expect: { violation: 'DebugDeltaRefused', states: 7 },
  },
  { file: 'MCCrdtCoreDebugDiscarded.cfg', expect: { violation: 'DebugDiscarded', states: 6 } },
  { file: 'MCCrdtCoreDebugConverged.cfg', expect: { violation: 'DebugConverged', states: 7 } },
  ...brokenConfigs({ 'MCDeltaBufferBrokenGap.cfg': 'GaplessInv' }),
] as const;

export const model = defineModel({
  name: 'crdts',
  topic: 'Coordination avoidance',
  book: ['11.2'],
  sources: [
    'Shapiro, Preguica, Baquero and Zawirski, A comprehensive study of convergent and commutative replicated data types, INRIA RR-7506, 2011',
    'Almeida, Shoker and Baquero, Delta state replicated data types, JPDC 111, 2018',
    'Burckhardt, Gotsman, Yang and Zawirski, Replicated data types: specification, verification, optimality, POPL 2014',
  ],
  revisions: [
    {
      change:
        'the fixed scope pings a silent peer, and messages list the elements of a set in order',
    },
  ],
  recorded,
  configs,
  mapping,
  messageChecks: {},
  fairness: {},
  invariants,
  stepProperties,
  timed,
  replay: {
    config: 'MCCrdtCoreCodeReplay.cfg',
    protocol: replayed,
    options: { network: 'copies' },
    workload: clients,
    faults: [...usualFaults, 'old backup'],
    crashesMax: 4,
    diskFaultsMax: 2,
    histories: 45,
    eventsMax: 120,
    settled,
    settings,
  },
  refine: {
    config: 'MCCrdtCoreCodeRefine.cfg',
    protocol: refined,
    options: { network: 'set' },
    workload: owners,
    faults: ['crash', 'old backup'],
    crashesMax: 1,
    crashable: ['a'],
    diskFaultsMax: 1,
    worldsMax: 20_000,
  },
  refineAlso: [
    {
      config: 'MCCrdtCoreCodeRefineLarge.cfg',
      protocol: refined,
      options: { network: 'set' },
      workload: owners,
      faults: ['crash', 'old backup'],
      crashesMax: 1,
      diskFaultsMax: 1,
      worldsMax: 20_000,
    },
    {
      config: 'MCCrdtCoreThreeRefine.cfg',
      protocol: refinedThree,
      options: { network: 'set' },
      workload: owners,
      faults: [],
      crashesMax: 0,
      worldsMax: 20_000,
      waived: {
        Merge: {
          edges: 36,
          why: 'in the code a message reaches only the peer that it was made for',
        },
      },
    },
    ...['MCCrdtCoreCodeRefineTypes.cfg', 'MCCrdtCoreCodeRefineTypesLarge.cfg'].map(
      (config): RefineScopeDefinition => ({
        config,
        protocol: refinedTypes,
        options: { network: 'set' },
        workload: owners,
        faults: [],
        crashesMax: 0,
        worldsMax: 50_000,
      }),
    ),
  ],
  run: { protocol: () => replayed, operator: beginnings },
  condition: strongEventualConsistency,
  evidence: {
    operations: 500,
    untaken: {},
    effectiveFaults: {
      loss: 2,
      duplication: 5,
      reordering: 2,
      partition: 3,
      crash: 8,
      'crash in the middle of a step': 6,
      'old backup': 5,
    },
  },
  soak,
  scenarios,
  mutants,
  lesson,
  mutationScore: 'reported',
});
