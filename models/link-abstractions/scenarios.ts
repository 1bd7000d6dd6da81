/** Scenarios: the ways in which a weaker link would lose, duplicate or invent a message. */

import {
  arrive,
  arriveAndDie,
  copy,
  crash,
  type Event,
  type FinishedRun,
  lose,
  type Move,
  overtake,
  type RunCheck,
  reboot,
  restart,
  type Scenario,
  scenario,
  textIs,
  timer,
} from 'lockstep/model';
import type { Tagged } from '../../impl/link-abstractions/authenticated-link.ts';
import { linkAbstractions } from '../../impl/link-abstractions/link-abstractions.ts';
import type { Setting } from '../../impl/link-abstractions/message.ts';
import { refusedOptions } from '../lib/refused-options.ts';
import { forge, genuineIn, misbehave, repeat, symbolicKeys } from './attacker.ts';
import { settled } from './deliveries.ts';
import { deliveredTo } from './mapping.ts';
import { send } from './workload.ts';

/** An attack with the first message of this type that Mallory has seen. */
function withSeen(type: Tagged['type'], attack: (message: Tagged) => Event): Move {
  return (world) => {
    const seen = genuineIn(world).find((message) => message.type === type);
    return seen === undefined ? [] : [attack(seen)];
  };
}

/** The deliveries of each node in order, such as `bob: a1, a2`, and the reasons of refused calls. */
function summary({ world }: FinishedRun): string {
  const delivered = world.protocol.clients.flatMap((node) => {
    const texts = deliveredTo(world, node).map(({ text }) => text);
    return texts.length === 0 ? [] : [`${node}: ${texts.join(', ')}`];
  });
  const refused = world.history.flatMap(({ outcome }) =>
    outcome?.type === 'fail' ? [outcome.reason] : [],
  );
  return [...delivered, ...refused].join('; ');
}

function settledWith(wanted: string): RunCheck {
  return (run) => textIs(summary, wanted)(run) ?? settled(run.world, run);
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
    .check(settledWith('bob: a1')),
  scenario('a message and an acknowledgement are lost')
    .from(book)
    .play(toBob('a1'), lose('Data bob'), timer('alice', 'bob'), arrive('Data bob'))
    .play(lose('Ack alice'), timer('alice', 'bob'), exchange)
    .check(settledWith('bob: a1')),
  scenario('deduplication survives a crash of the receiver')
    .from(book)
    .play(toBob('a1'), copy('Data bob'), arrive('Data bob'), reboot('bob'))
    .settle()
    .check(settledWith('bob: a1')),
  scenario('the receiver crashes between its record and its acknowledgement')
    .from(book)
    .play(toBob('a1'), arriveAndDie('Data bob', 1), restart('bob'))
    .settle()
    .check(settledWith('bob: a1')),
  scenario('a restarted sender counts from 1 in a new epoch')
    .from(quietTime)
    .play(toBob('a1'), exchange, reboot('alice'), toBob('a2'), exchange)
    .check(settledWith('bob: a1, a2')),
  scenario('an acknowledgement of an old epoch is ignored')
    .from(quietTime)
    .play(toBob('a1'), arrive('Data bob'), reboot('alice'), toBob('a2'), lose('Data bob'))
    .settle()
    .check(settledWith('bob: a1, a2')),
  scenario('messages of an old epoch are dropped after a newer one')
    .from(quietTime)
    .play(toBob('a1', 'a2'), reboot('alice'), toBob('a3'), overtake('Data bob'))
    .settle()
    .check(settledWith('bob: a3')),
  scenario('three messages arrive in reverse order, and twice')
    .from('RFC 4303, section 3.4.3: the anti-replay window')
    .play(toBob('a1', 'a2', 'a3'), overtake('Data bob'), overtake('Data bob'))
    .play(timer('alice', 'bob'), overtake('Data bob'), overtake('Data bob'))
    .settle()
    .check(settledWith('bob: a3, a2, a1')),
  scenario('a receiver that is down fills only its own window')
    .from('backpressure')
    .play(crash('bob'), toBob('a1', 'a2', 'a3', 'a4'), send('alice', 'a5', 'carol'))
    .settle()
    .check(settledWith('bob: a1, a2, a3; carol: a5; the window is full')),
  scenario('an attacker replays a message, and then changes its number')
    .from(book)
    .play(toBob('a1'), exchange, withSeen('Data', repeat), exchange)
    .play(withSeen('Data', (message) => forge(message, { number: 2 })))
    .settle()
    .check(settledWith('bob: a1')),
  scenario('a Byzantine sender uses a number beyond the window')
    .from('RFC 4987: state for untrusted senders must be bounded')
    .play(toBob('a1'), exchange)
    .play(withSeen('Data', (message) => misbehave(message, { number: 5 })))
    .settle()
    .check(settledWith('bob: a1')),
  scenario('an attacker reflects a message to its sender')
    .from(book)
    .play(toBob('a1'))
    .play(withSeen('Data', (message) => forge(message, { source: 'bob', dest: 'alice' })))
    .settle()
    .check(settledWith('bob: a1')),
  scenario('an attacker forges an acknowledgement')
    .from(book)
    .play(toBob('a1'), exchange, toBob('a2'), lose('Data bob'))
    .play(withSeen('Ack', (message) => forge(message, { upTo: 2 })))
    .settle()
    .check(settledWith('bob: a1, a2')),
  refusedOptions<Omit<Setting, 'nodes'>>(
    (options) => linkAbstractions({ nodes: [], ...options }, symbolicKeys),
    [
      [{ window: 0, timeoutTicks: [1, 2] }, 'window must be'],
      [{ window: 1, timeoutTicks: [0, 2] }, 'timeoutTicks[0] must be'],
      [{ window: 1, timeoutTicks: [1, 0] }, 'timeoutTicks[1] must be'],
    ],
  ),
];
