/** Scenarios of the records of the write-ahead log: their fragments, and that each one fits. They call the implementation directly. */
import { type Scenario, scenario } from 'lockstep/model';
import { json } from '../../impl/lib/validation/shape.ts';
import type { Entry } from '../../impl/raft/command.ts';
import {
  appendRecord,
  recordsIn,
  spanningBytesMax,
  syncedRecordEnd,
} from '../../impl/raft/fragments.ts';
import { advance } from '../../impl/raft/node.ts';
import {
  nodeOptions,
  type RaftOptions,
  replicatedStateMachine,
  storeFor,
} from '../../impl/raft/raft.ts';
import { replicate } from '../../impl/raft/sending.ts';
import { follower, nothingDurable, type Server } from '../../impl/raft/server.ts';
import type { StateMachine } from '../../impl/raft/state-machine.ts';
import { encodeChange, logOptions } from '../../impl/raft/storage.ts';
import { type Log, recordBytesMax } from '../../impl/write-ahead-log/log.ts';
import { nodeOf } from './direct-server.ts';
import { sent } from './steps.ts';

const source = 'impl/raft/fragments.ts';
const ring = logOptions({ segments: 1, segmentFrames: 7, frameBytes: 64 });
const emptyLog: Log<string> = { start: 1, entries: [], durable: [], synced: 0, syncing: 0 };
const inFrame = recordBytesMax(ring);

function logOf(...lengths: readonly number[]): Log<string> {
  const appended = (log: Log<string>, length: number) =>
    appendRecord(ring, log, 'r'.repeat(length))?.log ?? log;
  return lengths.reduce(appended, emptyLog);
}

const small: RaftOptions = {
  servers: ['s1', 's2'],
  clients: ['c1'],
  segmentFrames: 8,
  frameBytes: 256,
};
const largest = Number.MAX_SAFE_INTEGER;
const longName = '€'.repeat(100);

function overflow(options: RaftOptions, entries: readonly Entry[]): string | undefined {
  const votedFor = options.servers[0] as string;
  const { length } = encodeChange({ currentTerm: largest, votedFor, from: largest, entries });
  const max = spanningBytesMax(nodeOptions(options).log);
  return length <= max ? undefined : `a record has ${length} bytes, but only ${max} fit`;
}

function entryOf(client: string, operation: unknown): Entry {
  const command = { client, number: largest, opened: largest, operation, valueBytesMax: largest };
  return { term: largest, command };
}

/** The longest operation that a client accepts, with the longest numbers. */
const longestOperation = (names: Partial<RaftOptions>) => (): string | undefined => {
  const options = { ...small, ...names };
  const anyJson = { ...storeFor(options), operations: json() } as StateMachine;
  const { validateOperation } = replicatedStateMachine(anyJson, options);
  const client = options.clients[0] as string;
  let length = spanningBytesMax(nodeOptions(options).log);
  while (length > 0 && validateOperation?.('v'.repeat(length), client) !== undefined) length--;
  if (length < 1_000) return `only ${length} bytes are accepted`;
  return overflow(options, [entryOf(client, 'v'.repeat(length))]);
};

function leaderOf(log: readonly Entry[]): Server {
  const server = follower({ ...small, self: 's1' }, { ...nothingDurable, currentTerm: 1, log });
  const peers = { nextIndex: { s2: 1 }, matchIndex: { s2: 0 } };
  return { ...server, role: 'Leader', ...peers, progress: { s2: 'Replicating' } };
}

/** A follower logs a batch as one record. */
function firstBatch(): string | undefined {
  const options = { ...small, batchMax: 20 };
  const leader = leaderOf(Array(20).fill(entryOf('c1', '€'.repeat(100))));
  const steps = replicate(nodeOptions(options), leader);
  const entries = steps.flatMap((step) => sent(step, 'AppendEntriesRequest'))[0]?.entries ?? [];
  return entries.length > 1 ? overflow(options, entries) : 'the entries are not batched';
}

/** Whether a server with an empty ring logs an operation of this length: a leader from a client, a follower from the leader. */
function logs(role: 'Leader' | 'Follower', length: number): boolean {
  const node = nodeOf({ ...leaderOf([]), role }, small);
  const request = { client: 'c1', number: 1, operation: 'v'.repeat(length) };
  const entries = [{ term: 1, command: { ...request, opened: 0 } }];
  const position = { term: 1, prevLogIndex: 0, prevLogTerm: 0, leaderCommit: 0, round: 0 };
  const message =
    role === 'Leader'
      ? ({ type: 'ClientRequest', source: 'c1', dest: 's1', request, opened: 0 } as const)
      : ({ type: 'AppendEntriesRequest', source: 's2', dest: 's1', ...position, entries } as const);
  return advance(nodeOptions(small), node, { type: 'message', message }) !== undefined;
}

/** The length of an operation whose record, in `logs`, takes exactly half of the ring. */
function halfRing(): number {
  const command = { client: 'c1', number: 1, operation: 'v'.repeat(1_000), opened: 0 };
  const change = { currentTerm: 1, votedFor: null, from: 1, entries: [{ term: 1, command }] };
  return 1_000 + spanningBytesMax(nodeOptions(small).log) - encodeChange(change).length;
}

export const recordScenarios: readonly Scenario[] = [
  scenario('a record is cut into fragments only if it is longer than a frame')
    .from(source)
    .expect(() => `${logOf(inFrame).entries.length} ${logOf(inFrame + 1).entries.length}`, '1 2')
    .expect(() => `${recordsIn(logOf(100, 1, 70)).map(({ length }) => length)}`, '100,1,70'),
  scenario('a record is durable only with its last fragment')
    .from(source)
    .expect(() => {
      const log = logOf(1, 2 * inFrame, 1);
      return `${[1, 2, 3, 4, 5].map((synced) => syncedRecordEnd({ ...log, synced }))}`;
    }, '1,1,1,4,5'),
  scenario('a record takes at most half of a ring with an odd number of frames')
    .from(source)
    .expect(() => `${logOf(spanningBytesMax(ring)).entries.length} of 7`, '3 of 7'),
  scenario('every accepted operation and every batch fits into one record')
    .from('impl/raft/options.ts')
    .check(
      longestOperation({}),
      longestOperation({ servers: [longName] }),
      longestOperation({ clients: [longName] }),
      longestOperation({ servers: [longName], clients: [`${longName}c`] }),
      firstBatch,
    ),
  scenario('a leader ignores a command beyond half of its ring, but a follower logs it')
    .from('impl/raft/node.ts')
    .expect(
      () => `${logs('Leader', 1_000)} ${logs('Leader', 2_000)} ${logs('Follower', 2_000)}`,
      'true false true',
    )
    .expect(() => `${logs('Leader', halfRing())} ${logs('Leader', halfRing() + 1)}`, 'true false'),
];
