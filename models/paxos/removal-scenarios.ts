/** Scenarios of the removal of an empty register by the client that has left it empty. */
import {
  arrive,
  arriveAndDie,
  copy,
  type FinishedRun,
  lose,
  type Moves,
  type Scenario,
  scenario,
  type TimedEvent,
  timedRun,
  timer,
  tryInput,
} from 'lockstep/model';
import type { Client } from '../../impl/paxos/client.ts';
import type { Message } from '../../impl/paxos/message.ts';
import { paxos } from '../../impl/paxos/paxos.ts';
import { messageReaders } from '../lib/step-io.ts';
import {
  accept,
  begin,
  complete,
  deliverReplies,
  deliverRequests,
  loseDisk,
  prepare,
  put,
  registersIn,
  removeAll,
  restart,
} from './moves.ts';
import { noCollectors } from './settings.ts';
import { format, otherKey } from './workload.ts';

const { sent } = messageReaders<Message>();

const source = 'the README: garbage collection of deleted registers';
const all = ['a1', 'a2', 'a3'];

const registers = ({ world }: FinishedRun): string => registersIn(world);

/** Alice proposes a deletion. Bob removes another register in a higher ballot, so a3, which has no cell, will refuse hers. */
const overtaken: Moves = [
  ...begin,
  put('alice', null, otherKey),
  ...prepare('alice', 'a1', 'a2'),
  ...complete(put('bob', null, 'y'), ...all),
  removeAll,
];

const formats: readonly TimedEvent[] = all.map((node) => ({ at: 0, event: format(node) }));

/** The keys of the first retransmission, after Alice has deleted k1 to k258 while a3 was unreachable. */
function retransmittedKeys(): string {
  const deletions = Array.from({ length: 258 }, (_, index) => ({
    at: 5 * index,
    event: put('alice', null, `k${index + 1}`),
  }));
  const { steps } = timedRun(
    paxos({ acceptors: all, clients: ['alice'], removalTicks: 1_300, ...noCollectors }),
    {
      events: [...formats, ...deletions],
      until: 1_310,
      delay: ({ dest }) => (dest === 'a3' ? 'lost' : 1),
    },
  );
  const keys = steps.flatMap((step) => sent(step, 'Confirm')).map(({ key }) => key);
  return `${keys.length} keys, ${keys[0]} to ${keys.at(-1)}`;
}

/** What remains of a deletion whose acknowledgements are lost, if removals are not retransmitted. */
function withoutRetransmission(): string {
  const removalTicks = Number.POSITIVE_INFINITY;
  const { world } = timedRun(paxos({ acceptors: all, clients: ['alice'], removalTicks }), {
    events: [...formats, { at: 0, event: put('alice', null) }],
    until: 10,
    delay: ({ type }) => (type === 'Removed' ? 'lost' : 1),
  });
  const alice = world.nodes.get('alice')?.state as Client;
  return `${registersIn(world)}, ${alice.removals.length} removals`;
}

export const removalScenarios: readonly Scenario[] = [
  scenario('an acceptor answers Absent before the quorum accepts, and the register is removed')
    .from(source)
    .play(overtaken, deliverRequests('alice', 'Accept', 'a3'), arrive('Absent'))
    .play(accept('alice', 'a1', 'a2'), removeAll)
    .expect(registers, '0 registers'),
  scenario('an acceptor answers Absent after the quorum accepts, and the register is removed')
    .from(source)
    .play(overtaken, accept('alice', 'a1', 'a2'))
    .play(deliverRequests('alice', 'Accept', 'a3'), arrive('Absent'), removeAll)
    .expect(registers, '0 registers'),
  scenario('an acceptor misses the proposal and answers Confirm with Absent')
    .from(source)
    .play(overtaken, accept('alice', 'a1', 'a2'), lose('Accept alice a3'))
    .play(timer('alice', 'removal'), arrive('Confirm', 'Absent'), removeAll)
    .expect(registers, '0 registers'),
  scenario('an acceptor refuses the proposal of a value, and does not answer Absent')
    .from(source)
    .play(begin, put('alice', 'a', otherKey), prepare('alice', 'a1', 'a2'))
    .play(complete(put('bob', null, 'y'), ...all), removeAll)
    .play(deliverRequests('alice', 'Accept', 'a3'))
    .expect(({ steps }) => `${steps.flatMap((step) => sent(step, 'Absent')).length}`, '0'),
  scenario('a late Confirm neither restores a removed register nor is answered')
    .from(source)
    .play(begin, put('alice', null, otherKey), prepare('alice', ...all))
    .play(accept('alice', 'a1', 'a2'), timer('alice', 'removal'), accept('alice', 'a3'))
    .play(removeAll, arrive('Confirm'))
    .expect(registers, '0 registers')
    .expect(({ steps }) => `${steps.at(-1)?.effects.length} effects`, '0 effects'),
  scenario('a lost Remove is retransmitted, although a copy of Accepted arrives meanwhile')
    .from(source)
    .play(begin, put('alice', null, otherKey), prepare('alice', ...all))
    .play(deliverRequests('alice', 'Accept', ...all), copy('Accepted a3'))
    .play(deliverReplies('alice', 'Accepted', ...all), lose('Remove a3'), removeAll)
    .play(arrive('Accepted a3', 'Removed a1', 'Removed a2'))
    .play(timer('alice', 'removal'), removeAll, arrive('Removed a3'))
    .expect(registers, '0 registers')
    .expect(({ world }) => `${world.nodes.get('alice')?.timers.size} timers`, '0 timers'),
  scenario('an acceptor is formatted again, and still refuses a proposal from before a removal')
    .from('an operator may repeat a command')
    .play(begin, put('alice', 'a', otherKey), prepare('alice', 'a1', 'a2'))
    .play(complete(put('bob', null, otherKey), ...all), removeAll)
    .play(tryInput('a1', { type: 'format' }), deliverRequests('alice', 'Accept', 'a1'))
    .expect(registers, '0 registers'),
  scenario('an acceptor loses its disk before its first reply, and joins as a new one')
    .from('no other node depends on a promise that was never sent')
    .play(begin, put('alice', null, otherKey), arriveAndDie('Prepare a2', 1), restart('a2'))
    .play(loseDisk('a2'), restart('a2'), format('a2'))
    .settle()
    .expect(registers, '0 registers'),
  scenario('an acceptor crashes before each of its replies, and confirms the deletion later')
    .from(source)
    .play(begin, put('alice', null, otherKey), arriveAndDie('Prepare a3', 1), restart('a3'))
    .play(prepare('alice', 'a1', 'a2'), arriveAndDie('Accept a3', 1))
    .settle()
    .expect(registers, '0 registers'),
  scenario('a client keeps its newest 256 removals, and retransmits the oldest 16 of them')
    .from('the README: how to use it')
    .expect(retransmittedKeys, '16 keys, k3 to k18'),
  scenario('a client that does not retransmit forgets a removal once it has sent Remove')
    .from('the documentation of the options')
    .expect(withoutRetransmission, '0 registers, 0 removals'),
];
