/** Scenarios of the key-value state machine and its options: limits, and malformed operations in old logs. They call it directly. */
import { type Scenario, scenario } from 'lockstep/model';
import { json, nameBytesMax, textBytesMax } from '../../impl/lib/validation/shape.ts';
import { dataOfEntry, entryOfData } from '../../impl/raft/codec.ts';
import type { Entry, Operation } from '../../impl/raft/command.ts';
import { applyOperation, keyValueMachine } from '../../impl/raft/key-value.ts';
import { operationRoom } from '../../impl/raft/options.ts';
import {
  nodeOptions,
  type RaftOptions,
  raft,
  replicatedStateMachine,
  storeFor,
} from '../../impl/raft/raft.ts';
import { react } from '../../impl/raft/reaction.ts';
import { follower, nothingDurable, type Server } from '../../impl/raft/server.ts';
import type { StateMachine } from '../../impl/raft/state-machine.ts';
import { documentedDefaults } from '../lib/documented-defaults.ts';
import { refusedOptions } from '../lib/refused-options.ts';

const source = 'impl/raft/key-value.ts';
const cluster = { servers: ['s1', 's2', 's3'], clients: ['c1'] };

/** The answers to these operations, which begin with an empty store, and the store after them. */
const after = (operations: readonly unknown[], valueBytesMax?: number) => (): string => {
  let store: Parameters<typeof applyOperation>[0] = new Map();
  const answers = operations.map((operation, index) => {
    const { state, output } = applyOperation(store, operation as Operation, {
      client: 'c1',
      index,
      valueBytesMax,
    });
    store = state;
    return output;
  });
  return `${JSON.stringify(answers)} ${JSON.stringify([...store])}`;
};

const append = (value: unknown) => ({ type: 'append', key: 'x', value }) as Operation;
const put = (value: unknown, key: unknown = 'x') => ({ type: 'put', key, value }) as Operation;
const shortPuts = ['u', 'v', 'w', 'y', 'z'].map((key) => put('a', key));
const entryOf = (operation: Operation, limit = {}): Entry => ({
  term: 1,
  command: { client: 'c1', number: 1, opened: 0, operation, ...limit },
});

/** The limit that a leader logs with the last of the pending operations. */
function loggedLimit(stored: string, ...pending: readonly Operation[]): string {
  const last = pending.at(-1) as Operation;
  return `${keyValueMachine(300).valueLimit?.(
    new Map([['x', stored]]),
    last,
    pending.map((one) => entryOf(one)),
  )}`;
}

/** The limit that a leader logs with an append of `value`, after these operations that are logged but not applied. */
function limitAfter(pending: readonly Operation[], value: string, valueBytesMax = 300): string {
  const options = { ...nodeOptions(cluster), stateMachine: keyValueMachine(valueBytesMax) };
  const log = pending.map((operation) => entryOf(operation));
  const before = follower({ self: 's1', ...cluster }, { ...nothingDurable, currentTerm: 1, log });
  const leader: Server = { ...before, role: 'Leader' };
  const request = { client: 'c1', number: 2, operation: append(value) };
  const [step] = react(options, leader, {
    type: 'ClientRequest',
    source: 'c1',
    dest: 's1',
    request,
    opened: 0,
  });
  const command = step?.state.log.at(-1)?.command;
  return `${typeof command === 'object' && command.valueBytesMax}`;
}

/** The greatest length of ASCII text that the store accepts in an operation. */
function longest(options: RaftOptions, operationOf: (text: string) => Operation): number {
  const { operations } = storeFor(options);
  let [accepted, refused] = [0, 2 * textBytesMax];
  while (refused - accepted > 1) {
    const length = Math.floor((accepted + refused) / 2);
    if (operations.check(operationOf('k'.repeat(length)), '') === undefined) accepted = length;
    else refused = length;
  }
  return accepted;
}

/** A compare-and-set with the longest key and values must fit into the log, and leave at most two bytes unused. */
function unfitting(segmentFrames: number): string | undefined {
  const options = { ...cluster, segmentFrames };
  const bytes = longest(options, (key) => put('', key)) + 2 * longest(options, put);
  const unused = operationRoom(options) - bytes;
  return unused >= 0 && unused <= 2 ? undefined : `${unused} bytes are left in a log record`;
}

const smallLog = { ...cluster, segmentFrames: 4 };
const anyJson = () =>
  replicatedStateMachine({ ...storeFor(smallLog), operations: json() } as StateMachine, smallLog);

/** Whether a client accepts each operation, for the store and for a state machine that takes any JSON value. */
function accepted(...operations: readonly unknown[]): string {
  return [raft(smallLog), anyJson()]
    .map((protocol) =>
      operations.map((one) => protocol.validateOperation?.(one, 'c1') === undefined).join(' '),
    )
    .join('; ');
}

function defaults() {
  const options = nodeOptions(cluster);
  return { ...options, ...options.log };
}

export const keyValueScenarios: readonly Scenario[] = [
  scenario('an append may fill a value up to the limit, which counts bytes of UTF-8')
    .from(source)
    .expect(
      after([append('abc'), append('€'), append('d'), append('e')], 4),
      '[null,false,null,false] [["x","abcd"]]',
    )
    .expect(() => keyValueMachine(4).outcome?.(append('e'), false).type ?? '', 'fail')
    .expect(() => keyValueMachine(4).outcome?.(append('e'), null).type ?? '', 'ok'),
  scenario('the limit is logged only with an append that could reach it')
    .from(source)
    .expect(() => loggedLimit('a', append('b')), 'undefined')
    .expect(() => loggedLimit('€'.repeat(100), append('b')), '300')
    .expect(() => loggedLimit('a', put('€'.repeat(100)), append('b')), '300')
    .expect(() => loggedLimit('a', put('€'.repeat(100))), 'undefined')
    .expect(() => limitAfter([put('€'.repeat(100)), put('a', 'y')], 'b'), '300')
    .expect(() => {
      const { command } = entryOfData(dataOfEntry(entryOf(append('b'), { valueBytesMax: 300 })));
      return `${command !== 'NoOp' && command.valueBytesMax}`;
    }, '300'),
  scenario('a long append is logged with the limit, even for an empty store')
    .from(source)
    .expect(() => limitAfter([], '€'.repeat(100)), '300'),
  scenario('the oldest of many unapplied entries counts towards the limit of an append')
    .from('impl/raft/service.ts')
    .expect(() => limitAfter(shortPuts, 'b', 3_000), 'undefined')
    .expect(() => limitAfter([put('€'.repeat(1_000)), ...shortPuts], 'b', 3_000), '3000'),
  scenario('malformed operations in an old log keep their meaning, or change nothing')
    .from(source)
    .expect(after([put('a', 5), { type: 'append', key: 5, value: 1 }]), '[null,null] [["5","a1"]]')
    .expect(after([put('a'), { type: 'put', key: 'x' }]), '[null,null] []')
    .expect(after([put('a'), { type: 'cas', key: 'x', from: 'a' }]), '[null,true] []')
    .expect(
      after([
        null,
        { type: 'put', value: 'a' },
        put('a', []),
        { type: 'delete', key: 'x' },
        append([]),
      ]),
      '[false,false,false,false,false] []',
    )
    .expect(after([put('a', null), append(null)]), '[null,null] [["null","a"],["x","null"]]')
    .expect(after([put([]), append('a')]), '[null,false] [["x",[]]]'),
  scenario('the largest operation fits into a log record')
    .from('the documentation of the options')
    .check(
      () => unfitting(4),
      () => unfitting(64),
    )
    .expect(
      () => `${longest(cluster, put)} ${longest(cluster, (key) => put('', key))}`,
      `${textBytesMax} ${nameBytesMax}`,
    ),
  scenario('a client refuses an operation that is malformed, or too large for the log')
    .from('impl/raft/replicated-state-machine.ts')
    .expect(
      () => accepted(put('a'), put([]), 'v'.repeat(15_000), 'v'.repeat(17_000)),
      'true false false false',
      'true true true false',
    )
    .expect(() => accepted(put(7), put(-1)), 'true false', 'true true'),
  scenario('a client accepts the largest compare-and-set, and names the limit of the log')
    .from('impl/raft/replicated-state-machine.ts')
    .expect(
      () => {
        const text = 'v'.repeat(longest(smallLog, put));
        return accepted({ type: 'cas', key: text, from: text, to: text });
      },
      'true',
      'true',
    )
    .expect(() => {
      const problem = anyJson().validateOperation?.('v'.repeat(17_000), 'c1');
      return `${problem?.replace(/\d+/, 'n')}`;
    }, 'operation is larger than the n bytes that fit into the log'),
  scenario('a value that is too long for the log is refused with the limit of a value')
    .from('impl/raft/replicated-state-machine.ts')
    .check(() => {
      const problem = raft(smallLog).validateOperation?.(put('v'.repeat(17_000)), 'c1');
      return problem?.includes(`${longest(smallLog, put)}`) ? undefined : `it says: ${problem}`;
    }),
  documentedDefaults(defaults(), {
    segments: 2,
    segmentFrames: 640,
    frameBytes: 4_096,
    snapshotEntries: 1_000,
    keptEntries: 100,
    pieceBytes: 2 ** 20,
    chunkBytes: 262_144,
    batchMax: 4,
    inFlightMax: 256,
    heartbeatTicks: 2,
    waitingMax: 1_000,
    sessionsMax: 1_000,
  }),
  refusedOptions<Partial<RaftOptions>>(
    (options) => raft({ ...cluster, ...options }),
    [
      [{ pieceBytes: 0 }, 'pieceBytes'],
      [{ pieceBytes: 2 ** 20 + 1 }, 'pieceBytes'],
      [{ servers: [] }, 'no servers'],
      [{ voters: [] }, 'voters'],
      [{ voters: ['s1', 's1'] }, 'voters'],
      [{ voters: ['s4'] }, 'voters'],
      [{ segmentFrames: 1, frameBytes: 128 }, 'no entry fits'],
    ],
    [{ pieceBytes: 1 }, { pieceBytes: 2 ** 20 }, { voters: ['s1'] }, { servers: ['s1'] }],
  ),
];
