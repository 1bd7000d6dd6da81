/** Scenarios of one replica alone: heartbeats, proposals, catch-up, restarts, and the recovery of a lost disk. */
import { type Scenario, sameData, scenario } from 'lockstep/model';
import { firstLog, joined, type Log, suffixOf } from '../../impl/primary-backup/log.ts';
import type { Ends, Entry, Request } from '../../impl/primary-backup/message.ts';
import type { Replica } from '../../impl/primary-backup/replica.ts';
import { type Input, lastStep, type Options, scripted } from './scripted-node.ts';

const source = 'coordinator';
const three = ['n1', 'n2', 'n3'];
const four = [...three, 'n4'];

/** The first request writes, and all later ones read. */
const requestOf = (number: number): Request => ({
  client: 'alice',
  number,
  operation: number === 1 ? { type: 'put', key: 'x', value: 'v1' } : { type: 'get', key: 'x' },
});
const entryOf = (number: number, epoch = 1): Entry => ({ epoch, request: requestOf(number) });

const times = (count: number, inputs: (number: number) => readonly Input[]): readonly Input[] =>
  Array.from({ length: count }, (_, index) => inputs(index + 1)).flat();
const requests = (count: number): readonly Input[] =>
  times(count, (number) => [{ type: 'Request', source: 'alice', request: requestOf(number) }]);
const beats = (count: number): readonly Input[] => times(count, () => ['beat']);

const have = (backup: string): Input => ({ type: 'Have', source: backup, epoch: 1, length: 1 });
const fence = (epoch: number): Input => ({ type: 'Fence', source, epoch });
const promote = (epoch: number): Input => ({ type: 'Promote', source, epoch });
const parted = (start: number, ends: Ends, epoch = 1): Input => ({
  type: 'Parted',
  source: 'n3',
  epoch,
  start,
  ends,
});
const admit = (recoveryId: string): Input => ({ type: 'Admit', source, recoveryId });
const sendState = (epoch: number): Input => ({
  type: 'SendState',
  source,
  epoch,
  replica: 'n3',
  recoveryId: 'disk 2',
});

/** Entries that follow one of epoch 1. */
function append(epoch: number, position: number, ...entries: readonly Entry[]): Input {
  return { type: 'Append', source: 'n3', epoch, position, after: 1, store: null, entries };
}

function membership(
  version: number,
  assigned: readonly string[],
  inSync: readonly string[],
): Input {
  return { type: 'Membership', source, epoch: 1, membership: { version, assigned, inSync } };
}

function state(recoveryId: string): Input {
  const suffix = suffixOf({ ...firstLog, entries: [entryOf(1), entryOf(2)] }, 0);
  return { type: 'State', source: 'n3', epoch: 1, recoveryId, ...suffix };
}

const twoInSync: Options = { mode: 'synchronous', minInSync: 2 };
const stalledWith = (options: Options) => lastStep('n1', options, 'Stalled');
const unanswered: readonly Input[] = [...requests(1), ...beats(3)];

const heartbeats: readonly Scenario[] = [
  scenario('a primary is stalled when requests wait and too few backups answer three heartbeats')
    .from('the README: a primary that reaches only the coordinator')
    .expect(stalledWith({})(...unanswered), 'Stalled coordinator')
    .expect(stalledWith(twoInSync)(...unanswered), 'Stalled coordinator')
    .expect(stalledWith({})(...requests(1), ...beats(2)), 'nothing')
    .expect(stalledWith({})(...beats(3)), 'nothing')
    .expect(stalledWith({})(...unanswered, have('n2'), 'beat'), 'nothing'),
  scenario(
    'a primary reports no stall if the check is off, or if any primary would need every replica',
  )
    .from('the documentation of the options')
    .expect(stalledWith({ checksQuorum: false })(...unanswered), 'nothing')
    .expect(stalledWith({ ...twoInSync, checksQuorum: false })(...unanswered), 'nothing')
    .expect(stalledWith({ mode: 'synchronous' })(...unanswered), 'nothing'),
  scenario('a backup answers a ping')
    .from('the README: a primary that reaches only the coordinator')
    .expect(lastStep('n2', {})({ type: 'Ping', source, epoch: 1 }), 'Pong coordinator'),
  scenario('the only replica restarts, and acknowledges its entries without a confirmation')
    .from('an in-sync set may have one member')
    .expect(
      lastStep('n1', { replicas: ['n1'] }, 'Reply')(...requests(1), 'restart'),
      'Reply alice',
    ),
  scenario('a replica ignores a promotion and a membership of an earlier epoch')
    .from('messages are delayed')
    .expect(lastStep('n1', {})(fence(3), promote(2)), 'nothing')
    .expect(lastStep('n1', {})(fence(2), membership(1, four, three)), 'nothing'),
];

const proposal = lastStep('n1', {}, 'Propose');
const joining: readonly Input[] = [membership(1, four, three), have('n2'), have('n4')];
const inSyncSet = 'the README: the in-sync set';

/** n3 falls silent, and leaves the in-sync set. */
const shrunk: readonly Input[] = [
  have('n3'),
  ...times(3, () => ['beat', have('n2')]),
  membership(1, three, ['n1', 'n2']),
];

const proposals: readonly Scenario[] = [
  scenario('a primary keeps its membership and its open proposal in a restart and in compaction')
    .from(inSyncSet)
    .expect(proposal(...joining, ...requests(1), 'restart'), 'Propose n1 n2 n3 n4')
    .expect(proposal(...joining, 'compact', 'restart'), 'Propose n1 n2 n3 n4')
    .expect(lastStep('n1', {}, 'Alive')(...joining, 'compact', 'restart'), 'Alive version 1'),
  scenario('a proposal ends with the decision or with its epoch, also on disk')
    .from(inSyncSet)
    .expect(proposal(...joining, membership(2, four, four), 'restart'), 'nothing')
    .expect(proposal(...joining, fence(2), promote(2), 'beat'), 'nothing')
    .expect(proposal(...joining, fence(2), promote(2), 'restart'), 'nothing'),
  scenario('a silent backup does not rejoin the in-sync set, although it has every entry')
    .from(inSyncSet)
    .expect(lastStep('n1', twoInSync, 'Propose')(...shrunk, ...beats(4)), 'nothing'),
  scenario('a replica that is no longer assigned does not replace a silent backup')
    .from(inSyncSet)
    .expect(
      lastStep('n1', twoInSync, 'Propose')(
        membership(1, four, four),
        have('n4'),
        membership(2, three, three),
        ...times(3, () => [have('n2'), 'beat']),
      ),
      'Propose n1 n2',
    ),
];

const lacksAll = parted(1, [[1, 1]]);

/** The heartbeats after which a backup that keeps asking is sent the 33 entries that it lacks. */
function retransmissions(): string {
  const inputs = [...requests(33), lacksAll, ...times(70, () => ['beat', lacksAll])];
  const { steps } = scripted('n1', {}, inputs);
  const answers = steps.filter((_, at) => inputs[at - 1] === lacksAll);
  return answers.flatMap((texts, beat) => (texts.length > 0 ? [beat] : [])).join(', ');
}

const short: Options = { logMax: 2 };
const appends = (count: number): readonly Input[] =>
  times(count, (number) => [append(1, number, entryOf(number))]);
const logOf = (self: string, inputs: readonly Input[]): Log =>
  (scripted(self, short, inputs).state as Replica).log;

const survivesRestart =
  (self: string, ...inputs: readonly Input[]) =>
  (): string | undefined =>
    sameData(logOf(self, inputs), logOf(self, [...inputs, 'restart']))
      ? undefined
      : `${self} restarts with another log`;

const replaced = append(2, 1, { epoch: 2, request: null });
const catchUp = 'the README: catching up';

const logs: readonly Scenario[] = [
  scenario('a backup gets up to 32 entries at each request, and more only with exponential backoff')
    .from(catchUp)
    .expect(lastStep('n1', {})(...requests(32), lacksAll, lacksAll), 'Append n3 after 1')
    .expect(retransmissions, '0, 3, 9, 21, 45, 69'),
  scenario('a backup with a gap reports where each epoch ends in its log')
    .from('Kafka, KIP-101')
    .expect(
      lastStep('n2', short)(
        append(2, 1, entryOf(1), entryOf(2), entryOf(3, 2), entryOf(4, 2)),
        append(2, 7, entryOf(7, 2)),
      ),
      'Parted 1:3 2:5',
    ),
  scenario('a backup whose log diverges inside its snapshot gets the whole log, with the sessions')
    .from(catchUp)
    .expect(
      lastStep('n2', {})(...appends(1), fence(2), promote(2), parted(3, [[1, 3]], 2)),
      'Append n3 snapshot',
    )
    .check(() => {
      const log = logOf('n2', appends(5));
      return sameData(joined(firstLog, suffixOf(log, 0)), log) ? undefined : 'the copy differs';
    }),
  scenario('a backup with a full log writes only the new entry, and restarts with the same log')
    .from('the cost of a write must not depend on the size of the store')
    .expect(lastStep('n2', short)(...appends(5)), 'Have 6, persist 1 of the entries')
    .check(survivesRestart('n2', ...appends(5))),
  scenario('a former primary restarts without the entries that its successor replaced')
    .from('a primary may hold more than logMax entries that are not acknowledged')
    .check(survivesRestart('n1', ...requests(5), replaced))
    .check(survivesRestart('n1', ...requests(5), 'compact', replaced)),
];

const lostDisk = 'the README: a lost disk';
const registers: Options = { startId: 'start' };
const recovers: Options = { recoveryId: 'disk 2' };
const [newDisk, replacement] = [lastStep('n2', registers), lastStep('n1', recovers)];

const byDefault: Options = { registersDisks: true };
const fromBob: Input = {
  type: 'Request',
  source: 'bob',
  request: { ...requestOf(7), client: 'bob' },
};
const issued = (recoveryId: string): Input => ({ type: 'DiskId', source, recoveryId });

const recoveries: readonly Scenario[] = [
  scenario('without startId, an empty disk takes the first ID that the coordinator sends')
    .from(lostDisk)
    .expect(lastStep('n2', byDefault)(), 'RequestId coordinator, set recover 10')
    .expect(
      lastStep('n2', byDefault)(issued('a')),
      'Register a, persist registering, set recover 10',
    )
    .expect(lastStep('n2', byDefault)(issued('a'), issued('b')), 'nothing')
    .expect(newDisk(issued('a')), 'nothing'),
  scenario("only the first primary keeps each client's last request until its admission")
    .from(lostDisk)
    .expect(
      lastStep('n1', registers, 'Request')(fromBob, ...requests(2), admit('start 1')),
      'Request 2 n1, Request 7 n1',
    )
    .expect(lastStep('n2', registers, 'Request')(...requests(2), admit('start 1')), 'nothing'),
  scenario('an empty disk keeps the ID of its first start until it is admitted')
    .from(lostDisk)
    .expect(newDisk(), 'Register start 1, persist registering, set recover 10')
    .expect(newDisk('compact', 'restart'), 'Register start 1, set recover 10')
    .expect(newDisk(admit('start 0')), 'nothing')
    .expect(newDisk(admit('start 1')), 'cancel recover, persist admitted'),
  scenario('the first primary serves once it is admitted, and its records compact to one')
    .from(lostDisk)
    .expect(lastStep('n1', registers, 'Alive')(admit('start 1')), 'Alive version 0')
    .expect(
      () =>
        `${scripted('n1', registers, [admit('start 1'), ...requests(2), 'compact']).records.length} record`,
      '1 record',
    ),
  scenario('a replacement takes only the state for its own disk, and continues as a backup')
    .from(lostDisk)
    .expect(replacement(), 'Recover disk 2, persist registering, set recover 10')
    .expect(replacement(state('disk 1')), 'nothing')
    .expect(replacement(state('disk 2')), 'Have 3, cancel recover, persist recovered')
    .expect(
      replacement(state('disk 2'), append(1, 3, entryOf(3))),
      'Have 4, persist 1 of the entries',
    )
    .expect(replacement(state('disk 2'), 'restart'), 'nothing'),
  scenario('only the primary of the latest epoch sends its state, and one copy at a time')
    .from(lostDisk)
    .expect(lastStep('n1', {})(sendState(1)), 'State n3')
    .expect(lastStep('n1', {})(sendState(2)), 'nothing')
    .expect(lastStep('n1', {})(sendState(1), sendState(1)), 'nothing'),
];

export const replicaScenarios: readonly Scenario[] = [
  ...heartbeats,
  ...proposals,
  ...logs,
  ...recoveries,
];
