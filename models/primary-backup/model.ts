/** Primary and backups: what is checked, what TLC says to it, and how much must have happened to count as evidence. */
import { defineModel, ok, usualFaults } from 'lockstep/model';
import {
  type PrimaryBackupOptions,
  primaryBackup,
} from '../../impl/primary-backup/primary-backup.ts';
import { equivalents } from './equivalents.ts';
import { lossWithinLag } from './loss.ts';
import { mapping } from './mapping.ts';
import { mutants } from './mutants.ts';
import { safeStore } from './object.ts';
import { scenarios } from './scenarios.ts';
import { settings } from './settings.ts';
import { soak } from './soak.ts';
import { anything, ownNames, settled } from './workload.ts';

const replicas = ['n1', 'n2', 'n3'];
const clients = ['alice', 'bob', 'carol'];
/** One write and one failover. Counting silent beats would multiply the worlds. */
const small = (names: readonly string[], options: Partial<PrimaryBackupOptions> = {}) =>
  primaryBackup({
    replicas: names,
    clients: ['alice'],
    epochMax: 2,
    asks: 'everybody',
    checksQuorum: false,
    ...options,
  });
const refined = {
  options: { network: 'set' },
  workload: ownNames,
  faults: [],
  crashesMax: 0,
  worldsMax: 20_000,
} as const;

export const model = defineModel({
  name: 'primary-backup',
  topic: 'Replication',
  book: ['19', '19.1', '25', '25.1'],
  sources: [
    'Alsberg and Day, A principle for resilient sharing of distributed resources, ICSE 1976',
    'Oki and Liskov, Viewstamped replication, PODC 1988',
    'Kafka: KIP-101 and KIP-279',
  ],
  configs: [
    { file: 'MCPrimaryBackup.cfg', expect: ok(1531, 5015, 16) },
    { file: 'MCPrimaryBackupTwice.cfg', expect: ok(6788, 18_229, 23) },
    { file: 'MCPrimaryBackupLarge.cfg', expect: ok(79_073, 289_096, 26) },
    { file: 'MCPrimaryBackupSynchronous.cfg', expect: ok(1352, 3894, 16) },
    { file: 'MCPrimaryBackupAsynchronous.cfg', expect: ok(2179, 8862, 16) },
    { file: 'MCPrimaryBackupLiveness.cfg', expect: ok(463, 1046, 14) },
    { file: 'MCPlacementZones.cfg', expect: ok(138, 876, 5) },
    { file: 'MCPlacementZonesLiveness.cfg', expect: ok(52, 121, 4) },
    {
      file: 'MCPrimaryBackupDebugAsynchronous.cfg',
      expect: { violation: 'NoAckedLossInv', states: 8 },
    },
    {
      file: 'MCPrimaryBackupDebugOnePrimary.cfg',
      expect: { violation: 'DebugOnePrimary', states: 6 },
    },
    {
      file: 'MCPlacementZonesDebugFourZones.cfg',
      expect: { violation: 'SurvivorCapacityInv', states: 5 },
    },
  ],
  mapping,
  replay: {
    config: 'MCPrimaryBackupReplay.cfg',
    protocol: primaryBackup({
      replicas,
      clients,
      epochMax: 8,
      logMax: 3,
      numbersAtOnce: 3,
    }),
    options: { network: 'copies' },
    workload: anything(),
    faults: usualFaults,
    crashesMax: 6,
    histories: 30,
    eventsMax: 120,
    settled,
    settings,
  },
  refine: {
    ...refined,
    config: 'MCPrimaryBackupRefine.cfg',
    protocol: small(['n1', 'n2'], { mode: 'asynchronous', lagMax: 1 }),
  },
  refineAlso: [
    {
      ...refined,
      config: 'MCPrimaryBackupRefineCrashLarge.cfg',
      protocol: small(['n1', 'n2']),
      faults: ['crash', 'crash in the middle of a step'],
      crashesMax: 1,
    },
    {
      ...refined,
      config: 'MCPrimaryBackupRefineThreeLarge.cfg',
      protocol: small(['n1', 'n2', 'n3']),
      worldsMax: 400_000,
    },
  ],
  object: safeStore,
  condition: lossWithinLag,
  scenarios,
  run: {
    protocol: () => primaryBackup({ replicas, clients }),
    workload: anything(Number.POSITIVE_INFINITY),
  },
  evidence: {
    operations: 80,
    untaken: {},
    effectiveFaults: {
      loss: 5,
      duplication: 3,
      reordering: 4,
      partition: 2,
      crash: 4,
      'crash in the middle of a step': 4,
    },
  },
  soak,
  mutants,
  equivalents,
});
