/** Scenarios of a broadcast group, with the expected deliveries. */
import {
  type Event,
  type FinishedRun,
  loseAll,
  type Move,
  reboot,
  restart,
  type Scenario,
  scenario,
} from 'lockstep/model';
import type { Message } from '../../impl/broadcast/message.ts';
import { deliveredTo, eventsByNodeOf } from './deliveries.ts';
import { repliesOf } from './mapping.ts';
import { poll, remove, say } from './workload.ts';

/** The oldest copy of this message arrives at the node. */
const arrive =
  (value: string, node: string): Move =>
  ({ network }) =>
    (network.inFlight as readonly Message[])
      .filter((one) => one.type === 'Copy' && one.post.value === value && one.dest === node)
      .slice(0, 1)
      .map((message) => ({ type: 'deliver', message }));

/** Alice fails permanently, and the operator removes her at the others. */
const aliceIsRemoved = ['alice', 'bob', 'carol'].map((teller) => remove(teller, 'alice'));

/** `alice: one; bob: one; carol: one`: each node's deliveries, in order. */
function summary({ world }: FinishedRun): string {
  const account = eventsByNodeOf(world);
  const valuesOf = (node: string) => deliveredTo(account, node).map(({ value }) => value);
  const given = [...account.keys()].map((node) => `${node}: ${valuesOf(node).join(', ')}`);
  return given.join('; ');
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
    .from(book)
    .play(say('alice', 'hello'))
    .settle()
    .expect(summary, 'alice: hello; bob: hello; carol: hello'),
  scenario('the sender crashes between two copies, and Bob relays its message to Carol')
    .from(`${book}: why best effort is not enough`)
    // The message is on her disk, and one copy is sent.
    .play({ ...say('alice', 'hello'), crashAfter: 2 } as Event, restart('alice'), aliceIsRemoved)
    .settle()
    .expect(summary, 'alice: ; bob: hello; carol: hello'),
  scenario(
    'uniform agreement: Alice fails before a majority has her message, and no node delivers it',
  )
    .from(`${book}: uniform agreement`)
    .play(say('alice', 'hello'), loseAll, aliceIsRemoved)
    .settle()
    .expect(summary, 'alice: ; bob: ; carol: '),
  scenario('the answer arrives before its question, and Carol delivers the question first')
    .from('Birman, Schiper and Stephenson, ACM TOCS 9(3), 1991: causal order')
    .play(say('alice', 'question'), arrive('question', 'bob'), say('bob', 'answer'))
    .play(arrive('answer', 'carol'), arrive('question', 'carol'))
    .expect(summary, 'alice: ; bob: question; carol: question, answer'),
  scenario("Bob's application gets a message again after a crash, until it acknowledges it")
    .from('at-least-once delivery: a consumer commits its offset after processing')
    .play(poll('bob', 0), say('alice', 'one'), 'settle', say('carol', 'two'), 'settle')
    .play(poll('bob', 0), reboot('bob'), poll('bob', 1))
    .play(reboot('bob'), poll('bob', 0), poll('bob', 2))
    .expect(polled, 'none; 1 one, 2 two; 2 two; 2 two; none'),
];
