/** Scripted runs of a broadcast group, with the expected deliveries and the number of messages. */
import {
  type Event,
  type FinishedRun,
  type Move,
  type Moves,
  type RunCheck,
  type Scenario,
  scenario,
  textIs,
  type World,
} from 'lockstep/model';
import type { Message } from '../../impl/broadcast/message.ts';
import { deliveredTo, eventsByNodeOf, settled } from './deliveries.ts';
import { postsOf, repliesOf } from './mapping.ts';
import { poll, remove, say } from './workload.ts';

/** `question to carol`: the oldest copy of it that goes there. `Ack to carol`: the oldest message of this type. */
function inFlight({ network }: World, text: string): Message {
  const [what = '', dest = ''] = text.split(' to ');
  const found = (network.inFlight as readonly Message[]).find(
    (one) => one.dest === dest && (one.type === 'Copy' ? one.post.value : one.type) === what,
  );
  return found ?? { type: 'Ack', source: 'nobody', dest, have: [], stable: [] };
}

const to =
  (type: 'deliver' | 'drop' | 'duplicate') =>
  (...texts: readonly string[]): readonly Move[] =>
    texts.map((text) => (world) => [{ type, message: inFlight(world, text) }]);
const arrive = to('deliver');
const lose = to('drop');
const copy = to('duplicate');

/** The message arrives, and its receiver crashes after this many effects. */
const cut =
  (text: string, crashAfter: number): Move =>
  (world) => [{ type: 'deliver', message: inFlight(world, text), crashAfter }];

const loseAll: Move = ({ network }) =>
  network.inFlight.map((message): Event => ({ type: 'drop', message }));

const crash = (node: string): Event => ({ type: 'crash', node });
const restart = (node: string): Event => ({ type: 'restart', node });
const gossip = (node: string): Event => ({ type: 'timer', node, timer: 'gossip' });

/** Alice fails permanently, and the operator removes her at the others. */
const aliceIsRemoved = ['alice', 'bob', 'carol'].map((teller) => remove(teller, 'alice'));

const cutOff = (node: string, ...others: readonly string[]): readonly Event[] => [
  { type: 'partition', from: [node], to: others },
  { type: 'partition', from: others, to: [node] },
];

/** `alice: one; bob: one; carol: one; 8 messages, 0 timers`: each node's deliveries, in order, and the cost. */
function summary({ world, steps }: FinishedRun): string {
  const account = eventsByNodeOf(world);
  const valuesOf = (node: string) => deliveredTo(account, node).map(({ value }) => value);
  const given = [...account.keys()].map((node) => `${node}: ${valuesOf(node).join(', ')}`);
  const sent = steps.flatMap(({ effects }) => effects).filter(({ kind }) => kind === 'send');
  const timers = steps.filter(({ event }) => event.type === 'timer');
  return `${given.join('; ')}; ${sent.length} messages, ${timers.length} timers`;
}

/** The guarantees are checked first, and then the cost. */
function settledWith(wanted: string): RunCheck {
  return (run) => settled(run.world, run) ?? textIs(summary, wanted)(run);
}

/** The results of the clients' calls: the number of their message, or why there is none. */
function answering(answers: string, wrong: RunCheck): RunCheck {
  return (run) => {
    const outcomes = run.world.history.map(({ outcome }) =>
      outcome?.type === 'ok' ? outcome.output : outcome?.reason,
    );
    return outcomes.join('; ') === answers
      ? wrong(run)
      : `the answers are '${outcomes.join('; ')}'; wanted: '${answers}'`;
  };
}

/** `1 one, 2 two; 2 two`: the positions and values in each reply to Bob's polls. */
function polled({ world }: FinishedRun): string {
  return repliesOf(world, 'bob')
    .map((reply) => reply.map(({ position, value }) => `${position} ${value}`).join(', ') || 'none')
    .join('; ');
}

const book =
  'Cachin, Guerraoui and Rodrigues, Reliable and Secure Distributed Programming, 2011, chapter 3';

export const scenarios: readonly Scenario[] = [
  scenario('Alice broadcasts a message, and every node delivers it once')
    .from(`${book}`)
    .play(say('alice', 'hello'))
    .settle()
    .check(settledWith('alice: hello; bob: hello; carol: hello; 8 messages, 0 timers')),
  scenario('the sender crashes between two copies, and Bob relays its message to Carol')
    .from(`${book}: why best effort is not enough`)
    // The message is on her disk, and one copy is sent.
    .play({ ...say('alice', 'hello'), crashAfter: 2 } as Event, restart('alice'), aliceIsRemoved)
    .settle()
    .check(settledWith('alice: ; bob: hello; carol: hello; 4 messages, 0 timers')),
  scenario('Alice dies before the first copy is sent, and sends it when she is back')
    .from('a message counts as sent when it is on the disk of its sender')
    .play({ ...say('alice', 'hello'), crashAfter: 1 } as Event, restart('alice'))
    .settle()
    .check(settledWith('alice: hello; bob: hello; carol: hello; 12 messages, 1 timers')),
  scenario(
    'uniform agreement: Alice fails before a majority has her message, and no node delivers it',
  )
    .from(`${book}: uniform agreement`)
    .play(say('alice', 'hello'), loseAll, aliceIsRemoved)
    .settle()
    .check(settledWith('alice: ; bob: ; carol: ; 2 messages, 0 timers')),
  scenario('the answer arrives before its question, and Carol delivers the question first')
    .from('Birman, Schiper and Stephenson, ACM TOCS 9(3), 1991: causal order')
    .play(say('alice', 'question'), arrive('question to bob'), say('bob', 'answer'))
    .play(arrive('answer to carol', 'question to carol'))
    .expect(summary, 'alice: ; bob: question; carol: question, answer; 9 messages, 0 timers'),
  scenario('a node that was cut off receives everything when the partition heals')
    .from('Demers et al., PODC 1987, section 1.3: anti-entropy')
    .play(cutOff('carol', 'alice', 'bob'))
    .play(say('alice', 'one'), arrive('one to bob', 'Ack to alice'))
    .play(say('bob', 'two'), arrive('two to alice', 'Ack to bob'))
    .play(say('alice', 'three'), arrive('three to bob', 'Ack to alice'))
    .play(say('bob', 'four'), arrive('four to alice', 'Ack to bob'), loseAll)
    .settle()
    .check(
      settledWith(
        'alice: one, two, three, four; bob: one, two, three, four; carol: one, two, three, four; 34 messages, 3 timers',
      ),
    ),
  scenario('a message is lost, the repair is lost too, and the next repair succeeds')
    .from('a repair that is not retried leaves a hole')
    .play(say('alice', 'hello'), loseAll, gossip('alice'), loseAll)
    .settle()
    .check(settledWith('alice: hello; bob: hello; carol: hello; 16 messages, 2 timers')),
  scenario('Carol misses a message and receives the next one, and delivers both in order')
    .from(`${book}: FIFO order`)
    .play(say('alice', 'one'), arrive('one to bob', 'Ack to alice'))
    .play(lose('one to carol', 'one to carol'), say('alice', 'two'), arrive('two to carol'))
    .settle()
    .check(settledWith('alice: one, two; bob: one, two; carol: one, two; 18 messages, 2 timers')),
  scenario('two nodes have one message each, and find out that it is not the same one')
    .from('a digest that only counts: Alice and Bob both have one')
    .play(say('alice', 'one'), say('bob', 'two'), loseAll, gossip('alice'))
    .settle()
    .check(settledWith('alice: two, one; bob: two, one; carol: two, one; 22 messages, 1 timers')),
  scenario('Bob crashes between storing and delivering a message, and delivers it once')
    .from('a restarted node recovers everything on its disk')
    .play(say('alice', 'hello'), cut('hello to bob', 1), restart('bob'))
    .settle()
    .check(settledWith('alice: hello; bob: hello; carol: hello; 7 messages, 1 timers')),
  scenario('Bob crashes while he stores a message, and Alice counts only durable copies')
    .from('an acknowledgement must follow the write')
    .play(say('alice', 'hello'), cut('hello to bob', 2), lose('hello to carol', 'hello to carol'))
    .settle()
    .check(settledWith('alice: hello; bob: hello; carol: hello; 11 messages, 1 timers')),
  scenario('a copy arrives after all nodes have forgotten the message, and is not delivered again')
    .from('a table of what was delivered that is cut too short')
    .play(say('alice', 'hello'), copy('hello to bob'), arrive('hello to bob'))
    .play(arrive('hello to carol', 'hello to bob', 'hello to carol'))
    .settle()
    .check(settledWith('alice: hello; bob: hello; carol: hello; 9 messages, 0 timers')),
  scenario('Carol is down, and Alice stops when her window is full')
    .from('memory is bounded: a node that is down must at some time stop the others, or be removed')
    .play(crash('carol'))
    .play(
      ['one', 'two', 'three'].flatMap((value) => [
        say('alice', value),
        ...arrive(`${value} to bob`, 'Ack to alice'),
      ]),
    )
    .play(say('alice', 'four'))
    .settle()
    .check(
      answering(
        '1; 2; 3; others have to catch up first',
        settledWith(
          'alice: one, two, three; bob: one, two, three; carol: one, two, three; 24 messages, 0 timers',
        ),
      ),
    ),
  scenario('an operator removes a failed node, and no message is kept for it')
    .from('a message is stable when all remaining nodes have it')
    .play(say('bob', 'one'), lose('one to alice'), say('alice', 'lost'), loseAll)
    .play(aliceIsRemoved, say('alice', 'late'), say('carol', 'two'))
    .settle()
    .check(
      answering(
        '1; removed; removed; 1',
        settledWith('alice: ; bob: two, one; carol: two, one; 10 messages, 1 timers'),
      ),
    ),
  scenario("Bob's application gets a message again after a crash, until it acknowledges it")
    .from('at-least-once delivery: a consumer commits its offset after processing')
    .play(poll('bob', 0), say('alice', 'one'), 'settle', say('carol', 'two'), 'settle')
    .play(poll('bob', 0), crash('bob'), restart('bob'), poll('bob', 1))
    .play(crash('bob'), restart('bob'), poll('bob', 0), poll('bob', 2))
    .expect(polled, 'none; 1 one, 2 two; 2 two; 2 two; none'),
  scenario('Bob is removed while his full inbox holds back a copy, and a poll does not store it')
    .from('a removed node takes no further part, but its application may empty the inbox')
    .play(poll('bob', 0))
    .play([...'abcd'].flatMap((value): Moves => [say('alice', value), 'settle']))
    .play([...'efgh'].flatMap((value): Moves => [say('carol', value), 'settle']))
    .play(say('alice', 'i'), arrive('i to bob'), remove('bob', 'bob'), poll('bob', 7))
    .expect(polled, 'none; 8 h')
    .expect(({ world }) => `${postsOf(world, 'bob').length} stored`, '8 stored'),
  scenario(
    'Carol is removed while she is alive, and still stores a message that Alice calls stable',
  )
    .from('a digest calls a message stable without regard to the nodes that its sender has removed')
    .play(say('carol', 'question'), lose('question to alice'), arrive('question to bob'))
    .play(say('bob', 'answer'), arrive('answer to alice'), loseAll)
    // Alice cannot deliver the answer yet, so she keeps it although it is stable for her.
    .play(remove('alice', 'carol'), gossip('carol'), arrive('Compare to alice'))
    .play(arrive('Compared to carol', 'answer to carol'))
    .settle()
    .check(
      settledWith(
        'alice: question, answer; bob: question, answer; carol: question, answer; 18 messages, 1 timers',
      ),
    ),
  scenario('two concurrent messages are delivered in two orders')
    .from('total order needs consensus: raft')
    .play(say('alice', 'one'), say('bob', 'two'), arrive('one to bob', 'two to alice'))
    .settle()
    .check(settledWith('alice: two, one; bob: one, two; carol: one, two; 16 messages, 0 timers')),
];
