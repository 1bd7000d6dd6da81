/** Scenarios: the ways in which a weaker link would lose, duplicate or invent a message. */
import {
  arrive,
  copy,
  type Event,
  type FinishedRun,
  lose,
  type Move,
  reboot,
  type Scenario,
  scenario,
  timer,
} from 'lockstep/model';
import type { Tagged } from '../../impl/link-abstractions/authenticated-link.ts';
import { forge, genuineIn, repeat } from './attacker.ts';
import { deliveredTo } from './mapping.ts';
import { send } from './workload.ts';

/** An attack with the first message of this type that Mallory has seen. */
function withSeen(type: Tagged['type'], attack: (message: Tagged) => Event): Move {
  return (world) => {
    const seen = genuineIn(world).find((message) => message.type === type);
    return seen === undefined ? [] : [attack(seen)];
  };
}

/** The deliveries of each node in order, such as `bob: a1, a2`. */
function summary({ world }: FinishedRun): string {
  const delivered = world.protocol.clients.flatMap((node) => {
    const texts = deliveredTo(world, node).map(({ text }) => text);
    return texts.length === 0 ? [] : [`${node}: ${texts.join(', ')}`];
  });
  return delivered.join('; ');
}

const book =
  'Cachin, Guerraoui and Rodrigues, Reliable and Secure Distributed Programming, 2011, section 2.4';
const quietTime = 'RFC 9293, section 3.4.3: the quiet time after a crash';

const toBob = (...texts: readonly string[]) => texts.map((text) => send('alice', text, 'bob'));
const exchange = arrive('Data bob', 'Ack alice');

export const scenarios: readonly Scenario[] = [
  scenario('a message is delivered and acknowledged')
    .from(book)
    .play(toBob('a1'), exchange)
    .expect(summary, 'bob: a1'),
  scenario('a message and an acknowledgement are lost')
    .from(book)
    .play(toBob('a1'), lose('Data bob'), timer('alice', 'bob'), arrive('Data bob'))
    .play(lose('Ack alice'), timer('alice', 'bob'), exchange)
    .expect(summary, 'bob: a1'),
  scenario('deduplication survives a crash of the receiver')
    .from(book)
    .play(toBob('a1'), copy('Data bob'), arrive('Data bob'), reboot('bob'))
    .settle()
    .expect(summary, 'bob: a1'),
  scenario('a restarted sender counts from 1 in a new epoch')
    .from(quietTime)
    .play(toBob('a1'), exchange, reboot('alice'), toBob('a2'), exchange)
    .expect(summary, 'bob: a1, a2'),
  scenario('an attacker replays a message, and then changes its number')
    .from(book)
    .play(toBob('a1'), exchange, withSeen('Data', repeat), exchange)
    .play(withSeen('Data', (message) => forge(message, { number: 2 })))
    .settle()
    .expect(summary, 'bob: a1'),
];
