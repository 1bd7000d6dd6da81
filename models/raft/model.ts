/** The model of Raft: its checks, TLC's counts, and the minimum of evidence. */
import { defineModel, kv, minoritiesOf, usualFaults } from 'lockstep/model';
import { lesson } from './lesson.ts';
import { mapping } from './mapping.ts';
import { messageChecks } from './message-checks.ts';
import { mutants } from './mutants.ts';
import { propertiesOf } from './properties.ts';
import { recorded } from './recorded.ts';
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
  'MCReplicatedLog.cfg',
  'MCRaftCore.cfg',
  'MCRaftCoreDuelingLeaders.cfg',
  'MCRaftCoreClientLarge.cfg',
  'MCRaftCoreLive.cfg',
  'MCRaftCoreLiveLarge.cfg',
  'MCRaftCoreLarge.cfg',
  'MCRaft.cfg',
  'MCRaftElection.cfg',
  'MCRaftLarge.cfg',
  'MCRaftTornLarge.cfg',
  'MCRaftRefineService.cfg',
  { file: 'MCRaftRefine.cfg', thoroughOnly: true },
  { file: 'MCRaftRefineTerms.cfg', thoroughOnly: true },
  'MCRaftRefineThreeLarge.cfg',
  'MCRaftFigure8Large.cfg',
  'MCRaftCommits.cfg',
  'MCRaftHistory.cfg',
  'MCRaftHistoryHeartbeatsLarge.cfg',
  'MCRaftHistoryTransfer.cfg',
  'MCRaftHistorySnapshot.cfg',
  'MCRaftHistorySessionsLarge.cfg',
  'MCRaftHistoryClientCrash.cfg',
  'MCRaftHistoryLarge.cfg',
  'MCRaftHistoryReads.cfg',
  'MCRaftHistoryReadsLarge.cfg',
  'MCRaftLeadership.cfg',
  'MCRaftLeadershipPartial.cfg',
  'MCRaftLeadershipOneWay.cfg',
  'MCSessions.cfg',
  'MCSnapshotTransfer.cfg',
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
  recorded,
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
