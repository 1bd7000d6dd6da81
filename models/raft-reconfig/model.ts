/**
 * Raft with membership changes: what is checked, and how much must have happened to count as
 * evidence.
 */
import { defineModel } from 'lockstep/model';
import { raftBuffers } from '../lib/revisions.ts';
import { messageChecks } from '../raft/message-checks.ts';
import { lesson } from './lesson.ts';
import { mapping } from './mapping.ts';
import { mutants } from './mutants.ts';
import { storeWithMembers } from './object.ts';
import { checks } from './properties.ts';
import { recorded } from './recorded.ts';
import { everyChange, replacement, shrinking } from './refinement.ts';
import { run } from './run.ts';
import { scenarios } from './scenarios.ts';
import { configured, replayedSetting, sectorBytes } from './scopes.ts';
import { settings } from './settings.ts';
import { soak } from './soak.ts';
import { settled, workload } from './workload.ts';

const { clients, voters } = replayedSetting;

export const model = defineModel({
  name: 'raft-reconfig',
  topic: 'Replication',
  book: ['10.1'],
  sources: [
    'Ongaro, Consensus: Bridging Theory and Practice, Stanford 2014, chapter 4',
    'Ongaro, bug in single-server membership changes, raft-dev, 10 July 2015',
  ],
  files: { sources: ['../../impl/raft/membership'] },
  revisions: [
    { change: 'a new log is recorded as complete at once, and a new leader queues reads' },
    raftBuffers,
  ],
  recorded,
  mapping,
  checks,
  messageChecks,
  fairness: { retransmits: true },
  replay: {
    config: 'MCRaftReconfigReplay.cfg',
    protocol: configured(replayedSetting),
    options: { sectorBytes },
    workload: workload(8),
    // Raft's own model has torn writes and crashes within a step, and so has the soak.
    faults: ['loss', 'duplication', 'reordering', 'partition', 'crash'],
    settings,
    crashesMax: 3,
    // Servers crash in the histories with a setting. Drive uses this scope, and cannot enumerate
    // `Survive`.
    crashable: clients,
    histories: 8,
    eventsMax: 450,
    settled,
  },
  requiredSteps: 'fair',
  refine: everyChange,
  refineAlso: [shrinking, replacement],
  run,
  soak,
  object: storeWithMembers(voters),
  evidence: {
    operations: 60,
    effectiveFaults: { loss: 2, duplication: 2, reordering: 2, partition: 1, crash: 2 },
  },
  scenarios,
  mutants,
  lesson,
  mutationScore: 'reported',
});
