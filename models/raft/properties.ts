/**
 * Requirements that Raft.tla leaves out: the limits of the options, checkpoints, redirects and
 * timeouts.
 */
import {
  type NodeStep,
  nodeInvariant,
  notBefore,
  sameData,
  stepProperty,
  within,
} from 'lockstep/model';
import type { Node, NodeOptions } from '../../impl/raft/node/node-state.ts';
import { electionTicks } from '../../impl/raft/server.ts';
import { entryWeight, pairWeight, totalWeight } from '../../impl/raft/storage/weight.ts';
import { durableOn, durablePart, nodeOf } from './abstraction.ts';
import { lateMessages, lateSnapshots } from './late-messages.ts';
import type { Setup } from './scopes.ts';
import { fires, isReady, isServer, leads, received, sent, sets } from './steps.ts';

export function checks({ setting, options }: Setup) {
  // The implementation supplies only the defaults, so that an ignored option is noticed.
  const given: NodeOptions = { ...options, ...setting };
  return {
    invariants: [
      nodeInvariant<Node>(
        'sessions and waiting clients are bounded',
        isServer,
        ({ server }) =>
          Math.max(
            server.machine.sessions.size,
            server.waitingClients.size,
            server.earlyReads.length,
          ) <= given.sessionsMax,
      ),
    ],
    stepProperties: [
      ...limits(given),
      ...rules,
      ...lateMessages(options),
      ...lateSnapshots(options),
    ],
    timed: timeouts(given),
  };
}

const batches = (step: NodeStep<Node>) =>
  sent(step, 'AppendEntriesRequest').filter(({ entries }) => entries.length > 0);

const chunks = (step: NodeStep<Node>) => sent(step, 'SnapshotChunk', 'InstallSnapshotRequest');

function fits<T>(items: readonly T[], weigh: (item: T) => number, max: number): boolean {
  return items.length <= 1 || totalWeight(items, weigh) <= max;
}

const limits = ({ batchMax, inFlightMax, chunkBytes, pieceBytes, keptEntries }: NodeOptions) => [
  stepProperty<Node>(
    'batches and chunks keep to their limits',
    (step) => batches(step).length + chunks(step).length > 0,
    (step) =>
      batches(step).every(
        ({ entries }) => entries.length <= batchMax && fits(entries, entryWeight, pieceBytes),
      ) &&
      chunks(step).every(
        ({ bytes, pairs = [] }) =>
          bytes.length <= chunkBytes && fits(pairs, pairWeight, pieceBytes),
      ),
  ),
  stepProperty<Node>(
    'a follower whose log matches has at most inFlightMax unacknowledged entries',
    (step) => batches(step).length > 0,
    (step) =>
      batches(step).every(({ dest, prevLogIndex, entries }) => {
        const { progress, matchIndex } = step.after.server;
        const inFlight = prevLogIndex + entries.length - (matchIndex[dest] ?? 0);
        return progress[dest] !== 'Replicating' || inFlight <= inFlightMax;
      }),
  ),
  stepProperty<Node>(
    "a server's own snapshot leaves keptEntries applied entries in the log, or four pieces of data",
    ({ before, after }) =>
      before.checkpoint?.why === 'snapshot' &&
      after.server.snapshot.index > before.server.snapshot.index,
    ({ after: { server } }) => {
      const kept = server.log.slice(0, server.applied - server.snapshot.index);
      return kept.length >= keptEntries || totalWeight(kept, entryWeight) > 4 * pieceBytes;
    },
  ),
];

const rules = [
  stepProperty<Node>(
    'after a checkpoint, the disk alone restores the term, the vote, the snapshot and the log',
    ({ before, after }) =>
      isReady(after) && before.checkpoint !== null && after.checkpoint === null,
    ({ after, node, world }) =>
      sameData(durablePart(durableOn(world, nodeOf(world, node).disk)), durablePart(after.server)),
  ),
  stepProperty<Node>(
    'a follower tells a client which server leads',
    (step) =>
      received(step, 'ClientRequest') !== undefined && isReady(step.before) && !leads(step.before),
    (step) => (sent(step, 'Redirect')[0]?.leader ?? null) === step.before.server.leader,
  ),
  stepProperty<Node>(
    'a leader that transfers leadership logs no further command',
    ({ before, after }) => leads(after) && before.server.transferee !== null,
    ({ before, after }) => after.server.log.length <= before.server.log.length,
  ),
  stepProperty<Node>(
    'a refused candidate or a deposed leader does not postpone an election',
    (step) =>
      sets(step, 'election') &&
      step.event.type === 'deliver' &&
      step.before.server.role === 'Follower',
    (step) => {
      const { currentTerm, votedFor } = step.after.server;
      const candidate = received(step, 'PreVoteRequest', 'RequestVoteRequest');
      if (candidate) return candidate.term === currentTerm && candidate.source === votedFor;
      const leader = received(
        step,
        'AppendEntriesRequest',
        'SnapshotChunk',
        'InstallSnapshotRequest',
      );
      return leader === undefined || leader.term >= currentTerm;
    },
  ),
  stepProperty<Node>(
    'CheckQuorum keeps a leader in office exactly if a majority has answered it',
    (step) => fires(step, 'quorum') && isReady(step.before),
    ({ before: { server }, after }) =>
      leads(after) === 2 * (server.recentActive.length + 1) > server.servers.length,
  ),
];

const timeouts = ({ heartbeatTicks }: NodeOptions) => [
  notBefore<Node>(
    'a server that has heard from the leader, or has voted, does not campaign early',
    {
      appliesTo: isServer,
      opens(step) {
        const { before, after } = step;
        if (before === undefined || after === undefined || !isReady(before)) return false;
        const message = received(step, 'AppendEntriesRequest', 'SnapshotChunk');
        const { currentTerm, votedFor } = after.server;
        return (
          message?.term === currentTerm ||
          (votedFor !== null && votedFor !== before.server.votedFor)
        );
      },
      forbids: (step) => fires(step, 'election'),
      ticks: electionTicks,
    },
  ),
  within<Node>('an election timeout is at most twice the least', {
    appliesTo: isServer,
    pending: (node) => node.mode === 'running' && !leads(node),
    closes: (step) => sets(step, 'election'),
    ticks: 2 * electionTicks,
  }),
  within<Node>('a leader sends heartbeats, whatever its load', {
    pending: leads,
    closes: (step) => fires(step, 'heartbeat'),
    ticks: heartbeatTicks,
  }),
  notBefore<Node>('a quorum has an election timeout to answer, and a successor to take over', {
    appliesTo: isServer,
    opens: (step) =>
      leads(step.after) &&
      (!leads(step.before) ||
        fires(step, 'quorum') ||
        ![null, step.before?.server.transferee].includes(step.after?.server.transferee)),
    forbids: (step) => fires(step, 'quorum'),
    ticks: electionTicks,
  }),
  within<Node>('a leadership transfer succeeds or is aborted', {
    pending: (node) => leads(node) && node.server.transferee !== null,
    // A server with a full write queue postpones its timers.
    closes: (step) => fires(step, 'quorum') && !isReady(step.before as Node),
    ticks: 2 * electionTicks,
  }),
];
