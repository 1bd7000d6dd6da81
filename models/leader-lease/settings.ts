/**
 * The drawn settings of random histories. The clients read their clocks, and a third of the stores
 * are replicated by Raft.
 */
import {
  type Condition,
  defineSettings,
  openOperations,
  type SettingScope,
  similarNames,
  usualFaults,
  type World,
} from 'lockstep/model';
import { leaderLease } from '../../impl/leader-lease/leader-lease.ts';
import { jobs } from './mapping.ts';
import { anything, sessionPauses } from './workload.ts';

export const nodes = { store: 'store', storage: 'storage' };
export const clients = ['alice', 'bob', 'carol'];
export const replicas = ['store2', 'store3'];
/** A small log on disk, frequent snapshots, and fewer heartbeats. */
export const smallRaft = {
  segmentFrames: 16,
  frameBytes: 512,
  snapshotEntries: 4,
  keptEntries: 2,
  heartbeatTicks: 8,
};

/** On a clock the timed properties check mutual exclusion, also during pauses. */
const byTimedProperties: Condition = { name: 'one leader', judge: () => ({ verdict: 'ok' }) };

function allAnswered(world: World): string | undefined {
  const [open] = openOperations(world);
  return open && `${open.process} waits for an answer`;
}

export const settings = defineSettings({
  histories: 36,
  draw: (fc) =>
    fc.record({
      replicated: fc.constantFrom(false, false, true),
      beats: fc.constantFrom(2, 3, 5),
      renewalsMax: fc.constantFrom(0, 1, 4),
      waitingMax: fc.constantFrom(1_000, 1),
      pausesSessions: fc.constantFrom(false, false, true),
      other: fc.oneof(
        fc.constantFrom('election', 'jobs jobs'),
        similarNames(fc, 2).map(([one = '', other = '']) => other.replace(one, jobs)),
      ),
    }),
  scope({ replicated, waitingMax, pausesSessions, other, ...options }): SettingScope {
    const calls = anything(clients, { other });
    const group = replicated ? { replicas, raft: { ...smallRaft, waitingMax } } : {};
    return {
      protocol: leaderLease({ ...nodes, clients, ...group, ...options }),
      workload: pausesSessions ? (world) => [...calls(world), ...sessionPauses(world)] : calls,
      constants: { Length: options.beats + 1 },
      faults: [...usualFaults, 'clock drift', 'clock jump', 'pause'],
      // The margin of one beat covers this drift for leases of up to five beats.
      clock: { share: 1, delay: 2, drift: 0.05, jump: 100, pause: 70 },
      condition: byTimedProperties,
      ...(replicated && {
        eventsMax: 600,
        settled: allAnswered,
        survives: [['store2'], ['store3']],
      }),
    };
  },
});
