/** The model of Raft: its scopes and the minimum of evidence. */
import { defineModel, kv, minoritiesOf, usualFaults } from 'lockstep/model';
import { raftBuffers } from '../lib/revisions.ts';
import { lesson } from './lesson.ts';
import { mapping } from './mapping.ts';
import { messageChecks } from './message-checks.ts';
import { mutants } from './mutants.ts';
import { checks } from './properties.ts';
import { recorded } from './recorded.ts';
import { oneCrash, threeServers, twoTerms } from './refinement.ts';
import { run } from './run.ts';
import { scenarios } from './scenarios.ts';
import { replayed, replayedRaft, sectorBytes } from './scopes.ts';
import { sessionMapping } from './session-mapping.ts';
import { settings } from './settings.ts';
import { soak } from './soak.ts';
import { transferMapping } from './transfer-mapping.ts';
import { anything, settled, transfers, workload } from './workload.ts';

const { servers } = replayedRaft;
const calls = workload(anything, 5);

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
        'the rejection of an AppendEntries of an old term has round 0, a new log is recorded as complete at once, and a new leader queues reads',
      specification: 'changed',
    },
    raftBuffers,
  ],
  recorded,
  mapping,
  mappings: [
    { mapping: transferMapping, config: 'MCSnapshotTransferReplay.cfg' },
    { mapping: sessionMapping, config: 'MCSessionsReplay.cfg' },
  ],
  checks,
  messageChecks,
  fairness: { retransmits: true },
  replay: {
    config: 'MCRaftReplay.cfg',
    protocol: replayed,
    options: { sectorBytes },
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
  requiredSteps: 'fair',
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
