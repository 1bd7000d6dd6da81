/** Five levels of reading: what is checked, what TLC says to it, and how much must have happened to count as evidence. */
import { defineModel, nodeNames, ok, usualFaults } from 'lockstep/model';
import type { Client } from '../../impl/read-consistency/client.ts';
import { endOf, epochAt, type Log } from '../../impl/read-consistency/log.ts';
import type { Piece } from '../../impl/read-consistency/message.ts';
import { readConsistency } from '../../impl/read-consistency/read-consistency.ts';
import { leads, type Replica } from '../../impl/read-consistency/replica.ts';
import { boundTicks, levels } from './condition.ts';
import { equivalents } from './equivalents.ts';
import { mapping } from './mapping.ts';
import { mutants } from './mutants.ts';
import { stepProperties, timed } from './properties.ts';
import { scenarios } from './scenarios.ts';
import { settings } from './settings.ts';
import { soak } from './soak.ts';
import { anything, failOver, few, put, read, settled } from './workload.ts';

const replicas = ['r1', 'r2', 'r3'];

function withoutCommitted(log: Log): Log {
  const { start, commit, entries } = log;
  return {
    ...log,
    start: commit,
    startEpoch: epochAt(log, commit),
    entries: entries.slice(commit - start),
  };
}

/** Two replicas without clocks, and clients that ask once. */
const pair = {
  replicas: ['r1', 'r2'],
  leaseTicks: 0,
  epochMax: 2,
  retryTicks: Number.POSITIVE_INFINITY,
};
const refined = {
  options: { network: 'set' },
  faults: [],
  crashesMax: 0,
  worldsMax: 20_000,
} as const;

export const model = defineModel({
  name: 'read-consistency',
  topic: 'Replication',
  book: ['10.3'],
  sources: [
    'Terry et al., Session Guarantees for Weakly Consistent Replicated Data, PDIS 1994',
    'Ongaro, Consensus: Bridging Theory and Practice, 2014, section 6.4',
    'Abadi, Consistency Tradeoffs in Modern Distributed Database System Design, IEEE Computer 45(2), 2012',
  ],
  configs: [
    { file: 'MCReadConsistency.cfg', expect: ok(1_189, 4_276, 14) },
    { file: 'MCReadConsistencyLiveness.cfg', expect: ok(494, 1_389, 17) },
    { file: 'MCReadConsistencyLivenessLarge.cfg', expect: ok(909, 5_633, 15) },
    { file: 'MCReadHistory.cfg', expect: ok(2_601, 12_172, 15) },
    { file: 'MCReadHistoryLarge.cfg', expect: ok(62_406, 390_884, 20) },
    { file: 'MCReadHistorySession.cfg', expect: ok(264, 1_663, 10) },
    { file: 'MCReadHistorySessionLarge.cfg', expect: ok(22_580, 352_659, 17) },
    { file: 'MCReadClocksLease.cfg', expect: ok(744, 2_375, 15) },
    { file: 'MCReadClocksBound.cfg', expect: ok(400, 1_201, 11) },
    {
      file: 'MCReadConsistencyDebugAny.cfg',
      expect: { violation: 'DebugAnyGoesOn', states: 8 },
    },
    {
      file: 'MCReadClocksDebugMissed.cfg',
      expect: { violation: 'DebugBoundedIsFresh', states: 6 },
    },
    {
      file: 'MCReadConsistencyBrokenNoFairness.cfg',
      expect: { violation: 'StrongReadsEndProp' },
    },
  ],
  mapping,
  compaction: {
    normalise: (replica: Replica) => ({ ...replica, log: withoutCommitted(replica.log) }),
    normaliseEffect: (effect) =>
      effect.kind === 'send' && 'piece' in effect.message
        ? { ...effect.message, piece: endOf(effect.message.piece as Piece) }
        : effect,
    why: 'compaction drops the committed entries that a replica keeps for slow followers, which then get a snapshot',
  },
  replay: {
    config: 'MCReadConsistencyReplay.cfg',
    // Followers soon lack entries that are dropped, the store soon forgets a client, and clients soon give up.
    protocol: readConsistency({
      replicas,
      clients: ['alice', 'bob', 'carol'],
      boundTicks,
      keptMax: 2,
      sessionsMax: 2,
      readsMax: 2,
      epochMax: 7,
      attemptsMax: 5,
    }),
    options: { network: 'copies' },
    workload: anything,
    faults: usualFaults,
    crashesMax: 6,
    histories: 25,
    eventsMax: 180,
    settled,
    settings,
  },
  // Who leads, and what is in the log.
  refine: {
    ...refined,
    config: 'MCReadConsistencyRefine.cfg',
    protocol: readConsistency({ ...pair, clients: ['alice'] }),
    workload: few([[put('alice', 'a')]], ['r2']),
  },
  refineAlso: [
    {
      ...refined,
      config: 'MCReadConsistencyRefineStrong.cfg',
      protocol: readConsistency({ ...pair, clients: ['bob'] }),
      workload: few([[read('bob', 'strong'), read('bob', 'lease')]], ['r2']),
    },
    {
      ...refined,
      config: 'MCReadConsistencyRefineSession.cfg',
      protocol: readConsistency({ ...pair, clients: ['alice'] }),
      workload: few([
        [put('alice', 'a')],
        [read('alice', 'session', 'r1'), read('alice', 'session', 'r2')],
      ]),
    },
  ],
  run: {
    protocol: (count?: number) =>
      readConsistency({ replicas: nodeNames('r', count ?? 3), clients: ['alice', 'bob', 'carol'] }),
    operator: failOver,
    status: (state: Replica | Client) => ('log' in state ? tellReplica(state) : 'is a client'),
  },
  condition: levels,
  evidence: {
    operations: 120,
    untaken: {},
    effectiveFaults: {
      loss: 3,
      duplication: 5,
      reordering: 3,
      partition: 3,
      crash: 4,
      'crash in the middle of a step': 6,
    },
  },
  stepProperties,
  timed,
  soak,
  scenarios,
  mutants,
  equivalents,
});

function tellReplica(state: Replica): string {
  const does = leads(state) ? 'leads' : 'follows';
  return `${does} in epoch ${state.epoch}, ${state.log.commit} entries committed`;
}
