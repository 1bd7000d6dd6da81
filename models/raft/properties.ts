/** Properties of what Raft.tla leaves out: flow control, chunks, checkpoints, session expiry, redirects and timers. */
import { type NodeStep, nodeInvariant, sameData, stepProperty } from 'lockstep/model';
import { heldLength } from '../../impl/raft/chunks.ts';
import type { Client } from '../../impl/raft/client.ts';
import type { Node } from '../../impl/raft/node-state.ts';
import { type Durable, entryAt, lastIndex, others } from '../../impl/raft/server.ts';
import { entryWeight, pairWeight, totalWeight } from '../../impl/raft/weight.ts';
import { durableOn, nodeOf } from './abstraction.ts';
import { lateMessages } from './late-messages.ts';
import type { Setting } from './scopes.ts';
import { fires, isReady, isServer, leads, received, sent, sets } from './steps.ts';

type Step = NodeStep<Node>;
type Limits = Required<Pick<Setting, keyof typeof defaults>>;

const defaults = {
  batchMax: 4,
  inFlightMax: 256,
  chunkBytes: 262_144,
  pieceBytes: 2 ** 20,
  keptEntries: 100,
  sessionsMax: 1_000,
};

export function propertiesOf(setting: Setting) {
  const limits: Limits = { ...defaults, ...setting };
  return {
    invariants: invariants(limits),
    stepProperties: [
      ...flowControl(limits),
      ...checkpoints(limits),
      ...service(limits),
      ...elections,
      ...lateMessages,
    ],
  };
}

const invariants = ({ sessionsMax }: Limits) => [
  nodeInvariant<Node>(
    'all that is committed is applied, and lies between the snapshot and the end of the log',
    isServer,
    ({ server }) =>
      server.applied === server.commitIndex &&
      server.snapshot.index <= server.applied &&
      server.applied <= lastIndex(server),
  ),
  nodeInvariant<Node>(
    'sessions and waiting callers are bounded, and no caller waits while the leader is known',
    isServer,
    ({ server: { machine, waitingClients, leader, transferee } }) =>
      machine.sessions.size <= sessionsMax &&
      waitingClients.size <= (leader === null || transferee !== null ? sessionsMax : 0),
  ),
];

const batches = (step: Step) =>
  sent(step, 'AppendEntriesRequest').filter(({ entries }) => entries.length > 0);

const chunks = (step: Step) => sent(step, 'SnapshotChunk', 'InstallSnapshotRequest');

function fits<T>(items: readonly T[], weigh: (item: T) => number, max: number): boolean {
  return items.length <= 1 || totalWeight(items, weigh) <= max;
}

const flowControl = ({ batchMax, inFlightMax, chunkBytes, pieceBytes }: Limits) => [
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
    'a leader keeps to the window of a follower, and probes with one batch at a time',
    (step) => batches(step).length > 0,
    (step) =>
      batches(step).every(({ dest, prevLogIndex, entries }, _, all) => {
        const { progress, matchIndex } = step.after.server;
        if (progress[dest] === 'Replicating')
          return prevLogIndex + entries.length <= (matchIndex[dest] ?? 0) + inFlightMax;
        const isDue = step.before.server.progress[dest] !== 'Waiting' || hearsFrom(step) === dest;
        return isDue && all.filter((other) => other.dest === dest).length === 1;
      }),
  ),
  stepProperty<Node>(
    'a leader whose disk is idle has sent all that the windows allow',
    ({ after }) => leads(after) && isReady(after),
    ({ after: { server } }) =>
      others(server).every((peer) => {
        const next = server.nextIndex[peer] as number;
        if (next > lastIndex(server) || server.progress[peer] === 'Waiting') return true;
        return server.progress[peer] === 'Replicating' && next > (server.matchIndex[peer] ?? 0) + 1;
      }),
  ),
  stepProperty<Node>(
    'a heartbeat goes to every peer, and carries no data',
    (step) => fires(step, 'heartbeat') && isReady(step.before),
    (step) => {
      const all = [...sent(step, 'AppendEntriesRequest'), ...chunks(step)];
      const empty = all.filter((one) =>
        'entries' in one ? one.entries.length === 0 : !one.bytes && !one.pairs,
      );
      return others(step.after.server).every((peer) => empty.some(({ dest }) => dest === peer));
    },
  ),
  stepProperty<Node>(
    'a follower appends a chunk only to the earlier chunks of the same snapshot',
    (step) =>
      received(step, 'SnapshotChunk') !== undefined &&
      step.after.server.receiving !== step.before.server.receiving,
    (step) => {
      const {
        lastIncludedIndex: index,
        offset,
        bytes,
        pairs = [],
      } = received(step, 'SnapshotChunk')!;
      const [before, after] = [step.before.server.receiving, step.after.server.receiving];
      const held = before?.index === index ? heldLength(before) : 0;
      const added = offset === held ? bytes.length + pairs.length : 0;
      return after?.index === index && heldLength(after) === held + added;
    },
  ),
];

/** The peer whose answer to the leader this step handles. */
function hearsFrom(step: Step): string | undefined {
  const types = [
    'AppendEntriesResponse',
    'InstallSnapshotResponse',
    'SnapshotChunkResponse',
  ] as const;
  const message = received(step, ...types);
  return message?.term === step.before.server.currentTerm ? message.source : undefined;
}

function durablePart({ currentTerm, votedFor, log, snapshot }: Durable): Durable {
  return { currentTerm, votedFor, log, snapshot };
}

const beginsCheckpoint = ({ before, after }: Step): boolean =>
  isServer(after) &&
  after.checkpoint !== null &&
  after.checkpoint.control !== before.checkpoint?.control;

const checkpoints = ({ keptEntries, pieceBytes }: Limits) => [
  stepProperty<Node>(
    'a checkpoint keeps the term, the vote, and the entries that follow its snapshot',
    beginsCheckpoint,
    ({ after: { checkpoint, stable } }) => {
      const { why, control } = checkpoint!;
      const { currentTerm, votedFor, log, snapshot } = control.durable;
      const term = typeof why === 'object' ? why.term : stable.currentTerm;
      const vote = term === stable.currentTerm ? stable.votedFor : null;
      const isKept =
        snapshot.index === stable.snapshot.index ||
        entryAt(stable, snapshot.index)?.term === snapshot.term;
      const rest = isKept ? stable.log.slice(snapshot.index - stable.snapshot.index) : [];
      return currentTerm === term && votedFor === vote && sameData(log, rest);
    },
  ),
  stepProperty<Node>(
    'after a checkpoint, the disk alone restores the term, the vote, the snapshot and the log',
    ({ before, after }) =>
      isReady(after) && before.checkpoint !== null && after.checkpoint === null,
    ({ after, node, world }) =>
      sameData(durablePart(durableOn(world, nodeOf(world, node).disk)), durablePart(after.server)),
  ),
  stepProperty<Node>(
    'a snapshot leaves keptEntries applied entries in the log, or four pieces of data',
    (step) => beginsCheckpoint(step) && step.after.checkpoint?.why === 'snapshot',
    ({ after: { checkpoint, stable } }) => {
      const { log, snapshot } = checkpoint!.control.durable;
      if (snapshot.index === stable.snapshot.index) return true;
      const kept = log.slice(0, stable.applied - snapshot.index);
      return kept.length >= keptEntries || totalWeight(kept, entryWeight) > 4 * pieceBytes;
    },
  ),
];

const appliesOne = ({ before, after }: Step): boolean =>
  isServer(after) &&
  after.server.applied === before.server.applied + 1 &&
  after.server.snapshot === before.server.snapshot;

const service = ({ sessionsMax }: Limits) => [
  stepProperty<Node>(
    'only the least recently used session ends, and an older request cannot reopen one',
    appliesOne,
    ({ before: { server: before }, after: { server: after } }) => {
      const { sessions, ended } = before.machine;
      const { command } = entryAt(after, after.applied)!;
      const isUnchanged = () => sameData(after.machine, before.machine);
      if (command === 'NoOp') return isUnchanged();
      const own = sessions.get(command.client);
      if (own ? command.number <= own.number : command.opened < ended) return isUnchanged();
      const uses = [...sessions.values()].filter((other) => other !== own).map(({ used }) => used);
      const evicted = uses.length < sessionsMax ? 0 : Math.min(...uses);
      const kept = [...after.machine.sessions.values()].map(({ used }) => used);
      return (
        after.machine.ended === Math.max(ended, evicted) &&
        after.machine.sessions.get(command.client)?.used === after.applied &&
        kept.length === Math.min(uses.length + 1, sessionsMax) &&
        !kept.includes(evicted)
      );
    },
  ),
  stepProperty<Node>(
    'a follower, or a leader that transfers leadership, redirects a request',
    (step) =>
      received(step, 'ClientRequest') !== undefined &&
      isReady(step.before) &&
      (!leads(step.before) || step.before.server.transferee !== null),
    (step) => {
      const { client, number } = received(step, 'ClientRequest')!.request;
      const { leader, transferee, log } = step.before.server;
      const [redirect] = sent(step, 'Redirect');
      return (
        step.after.server.log === log &&
        redirect?.dest === client &&
        redirect.number === number &&
        redirect.leader === (transferee === null ? leader : null)
      );
    },
  ),
  stepProperty<Client>(
    'a client retries the same request at another server',
    (step) => fires(step, 'retry') && step.after.open !== undefined,
    (step) => {
      const [message] = sent(step, 'ClientRequest');
      const { number, leader, opened } = step.before;
      return (
        message?.request.number === number && message.opened === opened && message.dest !== leader
      );
    },
  ),
];

const elections = [
  stepProperty<Node>(
    'a follower restarts its election timer only for the leader or for its own vote',
    (step) =>
      step.event.type === 'deliver' &&
      sets(step, 'election') &&
      step.before.server.role === 'Follower',
    (step) => {
      const { currentTerm, leader, votedFor } = step.after.server;
      const { type, source, term } = (step.event as { message: object }).message as Record<
        string,
        unknown
      >;
      if (type === 'TimeoutNowRequest') return votedFor === step.node;
      if (type === 'SnapshotChunk') return (term as number) >= currentTerm;
      if (term !== currentTerm) return false;
      if (type === 'RequestVoteRequest') return votedFor === source;
      return leader === source;
    },
  ),
  stepProperty<Node>(
    'a leader counts exactly the peers that have answered in its term',
    (step) =>
      leads(step.after) && leads(step.before) && isReady(step.before) && !fires(step, 'quorum'),
    (step) => {
      const [before, after] = [step.before.server.recentActive, step.after.server.recentActive];
      const peer = hearsFrom(step);
      const isMissed =
        peer !== undefined && !after.includes(peer) && !received(step, 'SnapshotChunkResponse');
      return !isMissed && after.every((name) => name === peer || before.includes(name));
    },
  ),
  stepProperty<Node>(
    'CheckQuorum deposes a leader without a majority, and ends a transfer',
    (step) => fires(step, 'quorum') && isReady(step.before),
    ({ before, after }) =>
      leads(after) === 2 * (before.server.recentActive.length + 1) > before.server.servers.length &&
      after.server.recentActive.length === 0 &&
      after.server.transferee === null,
  ),
];
