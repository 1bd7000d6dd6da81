/** Scenarios of a leader with large entries or a large store: what it sends, and when it takes a snapshot. They call it directly. */
import { type Scenario, scenario } from 'lockstep/model';
import { sortedMap } from '../../impl/lib/collections/sorted-map.ts';
import { checkpointIfDue, endCheckpoint } from '../../impl/raft/checkpoint.ts';
import type { Entry } from '../../impl/raft/command.ts';
import { firstMachine } from '../../impl/raft/machine.ts';
import type { Node } from '../../impl/raft/node-state.ts';
import { nodeOptions, type RaftOptions, raft } from '../../impl/raft/raft.ts';
import { heartbeat, replicate } from '../../impl/raft/sending.ts';
import { follower, type Server, type Snapshot } from '../../impl/raft/server.ts';
import { aged, candidatesOf } from '../../impl/raft/snapshot-candidates.ts';
import type { Saved } from '../../impl/raft/snapshot-files.ts';
import { sent } from './steps.ts';

/** Two entries of `entryOf(100)` weigh as much as a piece, and the ring has eight frames. */
const cluster: RaftOptions = {
  servers: ['s1', 's2'],
  clients: ['c'],
  segmentFrames: 4,
  frameBytes: 256,
  pieceBytes: 200,
  snapshotEntries: 2,
  keptEntries: 20,
};

const entryOf = (weight: number): Entry => ({
  term: 1,
  command: { client: 'c', number: 1, opened: 0, operation: 'v'.repeat(weight - 33) },
});

function snapshotOf(index: number, keys: number): Snapshot {
  const pairs = Array.from({ length: keys }, (_, key) => [`${key}`, 'v'.repeat(90)] as const);
  return { index, term: 1, machine: { ...firstMachine, store: sortedMap(pairs) } };
}

/** A leader with a snapshot at index 1, which has applied its log. Its peer has the entries up to `matched`. */
function leaderOf(weights: readonly number[], matched: number, keys = 0): Server {
  const durable = {
    currentTerm: 1,
    votedFor: 's1',
    log: weights.map(entryOf),
    snapshot: snapshotOf(1, keys),
  };
  const last = 1 + weights.length;
  return {
    ...follower({ self: 's1', ...cluster }, durable),
    role: 'Leader',
    commitIndex: last,
    applied: last,
    nextIndex: { s2: matched + 1 },
    matchIndex: { s2: matched },
    progress: { s2: 'Replicating' },
  };
}

/** The number of entries in each message, until the window is full. */
const batches =
  (...weights: readonly number[]) =>
  (): string =>
    replicate(nodeOptions(cluster), leaderOf(weights, 1))
      .flatMap((step) => sent(step, 'AppendEntriesRequest'))
      .map(({ entries }) => entries.length)
      .join(' ');

function heartbeatChunk(): string {
  const steps = heartbeat(nodeOptions(cluster), leaderOf([], 0, 10));
  const chunks = steps.flatMap((step) => sent(step, 'SnapshotChunk'));
  return chunks
    .map(({ bytes, pairs = [] }) => `${bytes.length} bytes, ${pairs.length} pairs`)
    .join('; ');
}

function nextCandidate(weights: readonly number[]): string {
  const server = leaderOf(weights, 1);
  return `${aged(candidatesOf(server.snapshot), server, nodeOptions(cluster)).newer.index}`;
}

const freshNode = () => raft(cluster).program('s1').start('s1', [], new Map()).state as Node;

/** The checkpoint that a server begins, if a snapshot at index 3 is due and this many frames of the ring are used. */
const checkpointOf =
  (stable: Server, frames: number, synced = frames) =>
  (): string => {
    const fresh = freshNode();
    const log = {
      ...fresh.log,
      start: 1,
      entries: Array<string>(frames).fill('record'),
      synced,
    };
    const manifest = { files: [], next: 1, weight: 0 };
    const isLarge = stable.snapshot.machine.store.size > 0;
    const saved: Saved | null = isLarge ? { manifest, durable: stable, storeWeight: 0 } : null;
    const candidates = candidatesOf({ ...stable.snapshot, index: 3 });
    const node: Node = {
      ...fresh,
      server: stable,
      stable,
      log,
      saved,
      candidates,
      checkpoint: null,
    };
    const { checkpoint } = checkpointIfDue(nodeOptions(cluster), node).node;
    return checkpoint === null
      ? 'none'
      : `snapshot at ${checkpoint.control.durable.snapshot.index}`;
  };

/** The files that are removed when a checkpoint ends. A start has found the files 2 and 4 on the disk. */
function removed(before: readonly number[], after: readonly number[]): string {
  const manifestOf = (numbers: readonly number[]) => ({
    files: numbers.map((number) => [number, 1] as const),
    next: 5,
    weight: 0,
  });
  const durable = leaderOf([], 1);
  const writing = { manifest: manifestOf(after), items: [], written: 0, storeWeight: 0 };
  const { effects } = endCheckpoint({
    ...freshNode(),
    saved: { manifest: manifestOf(before), durable, storeWeight: 0 },
    stale: ['snapshot.2', 'snapshot.4'],
    checkpoint: { control: { start: 1, durable }, why: 'snapshot', writing },
  });
  return `${effects.flatMap((effect) => (effect.kind === 'remove' ? [effect.file] : [])).sort()}`;
}

const light = [40, 40, 40];
const lagging = leaderOf(light, 2, 10);
const servers = ['s1', 's2', 's3'];
const withThirdServer = { servers, configuration: { ...lagging.configuration, voters: servers } };

export const largeLeaderScenarios: readonly Scenario[] = [
  scenario('a batch weighs at most one piece, and the window at most two')
    .from('etcd-io/raft: MaxSizePerMsg and MaxInflightBytes')
    .expect(batches(100, 100, 100, 100, 100), '2 2')
    .expect(batches(500, 100), '1'),
  scenario('a heartbeat to a peer that needs a snapshot carries none of it')
    .from('impl/raft/sending.ts')
    .expect(heartbeatChunk, '0 bytes, 0 pairs'),
  scenario('fewer entries are kept after a snapshot if they are large')
    .from('impl/raft/snapshot-candidates.ts')
    .expect(() => nextCandidate([400, 400]), '1')
    .expect(() => nextCandidate([400, 401]), '3'),
  scenario('only a leader with a large store delays its snapshot for a lagging peer')
    .from('impl/raft/checkpoint.ts')
    .expect(checkpointOf(lagging, 3), 'none')
    .expect(checkpointOf(leaderOf(light, 3, 10), 3), 'snapshot at 3')
    .expect(checkpointOf(leaderOf(light, 2), 3), 'snapshot at 3')
    .expect(checkpointOf({ ...lagging, role: 'Follower' }, 3), 'snapshot at 3'),
  scenario('a leader with a half full ring keeps its snapshot until the log outweighs it')
    .from('impl/raft/checkpoint.ts')
    .expect(checkpointOf(lagging, 4), 'snapshot at 1')
    .expect(checkpointOf(leaderOf(light, 2, 5), 4), 'snapshot at 3')
    .expect(checkpointOf(leaderOf([40, 40, 900], 2, 10), 4), 'snapshot at 3'),
  scenario('one lagging peer delays a snapshot, even if it has never answered')
    .from('impl/raft/checkpoint.ts')
    .expect(checkpointOf({ ...lagging, ...withThirdServer, matchIndex: { s2: 4 } }, 3), 'none'),
  scenario('no checkpoint begins while it could free nothing, or would save replaced entries')
    .from('impl/raft/checkpoint.ts')
    .expect(checkpointOf(lagging, 4, 0), 'none')
    .expect(checkpointOf({ ...lagging, role: 'Follower', applied: 2 }, 4), 'none')
    .expect(checkpointOf({ ...lagging, role: 'Follower', applied: 3 }, 4), 'snapshot at 3'),
  scenario('a checkpoint removes the snapshot files that its control file does not list')
    .from('impl/raft/checkpoint.ts')
    .expect(() => removed([1, 2], [3, 4]), 'snapshot.1,snapshot.2')
    .expect(() => removed([1, 2], [1, 2, 3]), 'snapshot.4'),
];
