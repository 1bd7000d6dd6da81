/** The model of Raft: its checks, TLC's counts, and the minimum of evidence. */
import { defineModel, kv, minoritiesOf, ok, usualFaults } from 'lockstep/model';
import { lesson } from './lesson.ts';
import { mapping } from './mapping.ts';
import { messageChecks } from './message-checks.ts';
import { mutants } from './mutants.ts';
import { propertiesOf } from './properties.ts';
import { oneCrash, threeServers, twoTerms } from './refinement.ts';
import { run } from './run.ts';
import { scenarios } from './scenarios.ts';
import { replayed, replayedRaft, sectorBytes } from './scopes.ts';
import { sessionMapping } from './session-mapping.ts';
import { settings } from './settings.ts';
import { soak } from './soak.ts';
import { timedOf } from './timed.ts';
import { transferMapping } from './transfer-mapping.ts';
import { anything, settled, transfers, workload } from './workload.ts';

const servers = ['s1', 's2', 's3'];
const calls = workload(anything, 5);

const holding = [
  { file: 'MCReplicatedLog.cfg', expect: ok(15, 15, 4) },
  { file: 'MCRaftCore.cfg', expect: ok(1633, 16_047, 14) },
  { file: 'MCRaftCoreDuelingLeaders.cfg', expect: ok(1576, 23_858, 18) },
  { file: 'MCRaftCoreClientLarge.cfg', expect: ok(6_739, 74_106, 15) },
  { file: 'MCRaftCoreLive.cfg', expect: ok(3_727, 39_400, 15) },
  { file: 'MCRaftCoreLiveLarge.cfg', expect: ok(32_502, 397_120, 20) },
  { file: 'MCRaftCoreLarge.cfg', expect: ok(122_882, 1_843_972, 24) },
  { file: 'MCRaft.cfg', expect: ok(752, 4806, 22) },
  { file: 'MCRaftElection.cfg', expect: ok(466, 4021, 17) },
  { file: 'MCRaftLarge.cfg', expect: ok(9_081, 61_031, 28) },
  { file: 'MCRaftTornLarge.cfg', expect: ok(2_144, 15_662, 24) },
  { file: 'MCRaftRefineService.cfg', expect: ok(2_092, 7_762, 19) },
  { file: 'MCRaftRefine.cfg', expect: ok(1_396, 10_000, 23), thoroughOnly: true },
  { file: 'MCRaftRefineTerms.cfg', expect: ok(238, 2_692, 38), thoroughOnly: true },
  { file: 'MCRaftRefineThreeLarge.cfg', expect: ok(412, 10_159, 57) },
  { file: 'MCRaftFigure8Large.cfg', expect: ok(55_665, 1_247_376, 39) },
  { file: 'MCRaftCommits.cfg', expect: ok(96, 1767, 26) },
  { file: 'MCRaftHistory.cfg', expect: ok(886, 11_407, 22) },
  { file: 'MCRaftHistoryHeartbeatsLarge.cfg', expect: ok(7_384, 122_900, 31) },
  { file: 'MCRaftHistoryTransfer.cfg', expect: ok(662, 5697, 22) },
  { file: 'MCRaftHistorySnapshot.cfg', expect: ok(406, 3_987, 11) },
  { file: 'MCRaftHistorySessionsLarge.cfg', expect: ok(3_673, 8_799, 19) },
  { file: 'MCRaftHistoryClientCrash.cfg', expect: ok(5_453, 13_321, 19) },
  { file: 'MCRaftHistoryLarge.cfg', expect: ok(11_583, 237_153, 35) },
  { file: 'MCRaftHistoryReads.cfg', expect: ok(71, 1182, 19) },
  { file: 'MCRaftHistoryReadsLarge.cfg', expect: ok(47_308, 1_073_267, 33) },
  { file: 'MCRaftLeadership.cfg', expect: ok(264, 936, 3) },
  { file: 'MCRaftLeadershipPartial.cfg', expect: ok(260, 760, 3) },
  { file: 'MCRaftLeadershipOneWay.cfg', expect: ok(256, 666, 3) },
  { file: 'MCSessions.cfg', expect: ok(426, 2_266, 14) },
  { file: 'MCSnapshotTransfer.cfg', expect: ok(272, 2_841, 10) },
] as const;

/** CI, `check` and `verify --thorough` run these. No planted bug breaks some of their properties, such as LogMatchingInv. */
const failing = [
  { file: 'MCReplicatedLogBrokenForgets.cfg', expect: { violation: 'RefinesConsensus' } },
  { file: 'MCRaftCoreLiveBrokenWithoutNoOp.cfg', expect: { violation: 'RequestsCommitProp' } },
  { file: 'MCRaftCoreLiveBrokenNoPreVote.cfg', expect: { violation: 'EventuallyLeaderProp' } },
  { file: 'MCRaftCoreLiveBrokenMinority.cfg', expect: { violation: 'EventuallyLeaderProp' } },
  { file: 'MCRaftCoreDebugFigure8.cfg', expect: { violation: 'DebugFigure8', states: 8 } },
  { file: 'MCRaftCoreDebugOverwritten.cfg', expect: { violation: 'DebugOverwritten', states: 7 } },
  { file: 'MCRaftCoreBrokenHalf.cfg', expect: { violation: 'ElectionSafetyInv', states: 5 } },
  {
    file: 'MCRaftCoreBrokenHalfAppends.cfg',
    expect: { violation: 'LeaderAppendOnlyProp', states: 8 },
  },
  { file: 'MCRaftCoreBrokenHalfLogs.cfg', expect: { violation: 'LogMatchingInv', states: 9 } },
  {
    file: 'MCRaftCoreBrokenHalfMachines.cfg',
    expect: { violation: 'StateMachineSafetyInv', states: 7 },
  },
  { file: 'MCRaftDebugReadAnswered.cfg', expect: { violation: 'DebugReadAnswered', states: 17 } },
  {
    file: 'MCRaftBrokenForgetsVoteLarge.cfg',
    expect: { violation: 'ElectionSafetyInv', states: 13 },
  },
  { file: 'MCRaftBrokenForgetsTerm.cfg', expect: { violation: 'ElectionSafetyInv', states: 13 } },
  {
    file: 'MCRaftBrokenForgetsLogLarge.cfg',
    expect: { violation: 'LeaderCompletenessInv', states: 19 },
  },
  {
    file: 'MCRaftBrokenAnyLogLarge.cfg',
    expect: { violation: 'LeaderCompletenessInv', states: 18 },
  },
  {
    file: 'MCRaftCommitsBrokenLeader.cfg',
    expect: { violation: 'LeaderCompletenessInv', states: 26 },
  },
  {
    file: 'MCRaftCommitsBrokenMachines.cfg',
    expect: { violation: 'StateMachineSafetyInv', states: 33 },
  },
  { file: 'MCRaftDebugFigure8Large.cfg', expect: { violation: 'DebugFigure8', states: 16 } },
  {
    file: 'MCRaftBrokenFigure8Large.cfg',
    expect: { violation: 'LeaderCompletenessInv', states: 25 },
  },
  {
    file: 'MCRaftBrokenSnapshotTooSoon.cfg',
    expect: { violation: 'SnapshotPrefixInv', states: 11 },
  },
  {
    file: 'MCRaftHistoryDebugTransferred.cfg',
    expect: { violation: 'DebugTransferred', states: 6 },
  },
  {
    file: 'MCRaftBrokenTransferTooSoon.cfg',
    expect: { violation: 'TransferCanSucceedProp', states: 7 },
  },
  { file: 'MCRaftHistoryDebugInstalled.cfg', expect: { violation: 'DebugInstalled', states: 4 } },
  {
    file: 'MCRaftHistoryBrokenTruncates.cfg',
    expect: { violation: 'RefinesRaftCore', states: 10 },
  },
  { file: 'MCRaftHistoryBrokenOldAck.cfg', expect: { violation: 'ReadsAreFreshProp', states: 18 } },
  {
    file: 'MCRaftLeadershipBrokenNoCheckQuorum.cfg',
    expect: { violation: 'EventuallyLeaderProp' },
  },
] as const;

export const model = defineModel({
  name: 'raft',
  topic: 'Replication',
  book: ['9.1', '10.1'],
  sources: [
    'Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm, USENIX ATC 2014',
    'Ongaro, Consensus: Bridging Theory and Practice, Stanford 2014',
  ],
  revisions: [
    {
      change:
        'the rejection of an AppendEntries of an old term has round 0, and a new log is recorded as complete at once',
      specification: 'changed',
    },
  ],
  configs: [...holding, ...failing.map((config) => ({ ...config, thoroughOnly: true }))],
  mapping,
  mappings: [
    { mapping: transferMapping, config: 'MCSnapshotTransferReplay.cfg' },
    { mapping: sessionMapping, config: 'MCSessionsReplay.cfg' },
  ],
  ...propertiesOf(replayedRaft),
  timed: timedOf(replayedRaft),
  messageChecks,
  fairness: { retransmits: true },
  replay: {
    config: 'MCRaftReplay.cfg',
    protocol: replayed,
    options: { network: 'copies', sectorBytes },
    workload: (world) => [...calls(world), ...transfers(world)],
    faults: [...usualFaults, 'torn write', 'failed sync'],
    settings,
    survives: minoritiesOf(servers),
    crashesMax: 4,
    crashable: [...servers, ...replayed.clients],
    diskFaultsMax: 2,
    histories: 14,
    eventsMax: 300,
    settled,
  },
  refine: oneCrash,
  refineAlso: [twoTerms, threeServers],
  run,
  soak,
  object: kv,
  evidence: {
    operations: 120,
    effectiveFaults: {
      loss: 3,
      duplication: 5,
      reordering: 5,
      partition: 1,
      crash: 5,
      'crash in the middle of a step': 8,
      'torn write': 2,
      'failed sync': 5,
    },
  },
  scenarios,
  mutants,
  lesson,
  mutationScore: 'reported',
});
