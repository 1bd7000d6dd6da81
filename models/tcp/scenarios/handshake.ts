/** Scenarios: the three-way handshake with old duplicates, crashes and simultaneous opens. */
import {
  arrive,
  copy,
  crash,
  giveUp,
  lose,
  restart,
  type Scenario,
  scenario,
  work,
} from 'lockstep/model';
import type { Segment } from '../../../impl/tcp/segment.ts';
import { abort, close, connect, listen, read, write } from '../workload.ts';
import { both, results, sending } from './checks.ts';
import {
  aliceConnects,
  bobListens,
  connectedAgain,
  exchange,
  handshake,
  rtoExpires,
} from './moves.ts';

export const handshakeScenarios: readonly Scenario[] = [
  scenario('a restarted server uses a new ISN')
    .from('RFC 9293, section 3.4.3')
    .play(bobListens, aliceConnects, arrive('Syn alice'), crash('bob'), lose('SynAck bob'))
    .play(restart('bob'), bobListens, rtoExpires('alice', 'bob', 2), arrive('Syn alice'))
    .check(({ world }) => {
      const firsts = (world.network.everSent as readonly Segment[])
        .filter(({ type, source }) => type === 'SynAck' && source === 'bob')
        .map(({ seq }) => seq);
      return new Set(firsts).size === 2 ? undefined : `Bob has begun with ${firsts.join()}`;
    }),
  scenario('an old duplicate SYN opens no connection')
    .from('RFC 9293, figure 8')
    .play(aliceConnects, copy('Syn alice'), arrive('Syn alice', 'Reset bob'))
    .play(bobListens, arrive('Syn alice', 'SynAck bob', 'Reset alice'), aliceConnects, handshake)
    .check(results('alice connect: reset', ...both)),
  scenario('an old SYN arrives just before the new one')
    .from('RFC 9293, figure 8')
    .play(aliceConnects, giveUp('alice'), lose('Reset alice'), bobListens, aliceConnects)
    .play(arrive('Syn alice', 'SynAck bob', 'Reset alice'), handshake)
    .check(results('alice connect: gave up', ...both)),
  scenario('a simultaneous open with one old SYN is reset')
    .from('RFC 9293, section 3.10.7.4')
    .play(connect('bob', 'alice', 2), giveUp('bob'), lose('Reset bob'))
    .play(connect('bob', 'alice', 2), aliceConnects, arrive('Syn bob', 'Syn alice'))
    .settle()
    .check(results('bob connect: gave up', 'bob connect: reset', 'alice connect: reset')),
  scenario('a simultaneous open with two old SYNs is reset')
    .from('RFC 9293, section 3.10.7.4')
    .play(connect('bob', 'alice', 2), copy('Syn bob'), connect('alice', 'bob', 2))
    .play(copy('Syn alice'), giveUp('bob'), giveUp('alice'), lose('Reset', 'Reset'))
    .play(connect('bob', 'alice', 2), connect('alice', 'bob', 2), arrive('Syn alice', 'Syn bob'))
    .settle()
    .check(
      results(
        'bob connect: gave up',
        'alice connect: gave up',
        'bob connect: reset',
        'alice connect: reset',
      ),
    ),
  scenario('a simultaneous open gives one connection')
    .from('RFC 9293, figure 7')
    .play(connect('alice', 'bob'), connect('bob', 'alice'), arrive('Syn alice', 'Syn bob'))
    .play(arrive('SynAck alice', 'SynAck bob'), write('alice', 'bob', 'a'), read('bob', 'alice'))
    .settle()
    .check(results('alice connect', 'bob connect', 'alice write', 'bob read a')),
  scenario('data on a half-open connection causes a reset')
    .from('RFC 9293, figure 10')
    .play(connectedAgain, crash('bob'), restart('bob'), bobListens)
    .play(write('alice', 'bob', 'a', 2), arrive('Data alice', 'Reset bob'))
    .check(results(...both, 'bob waits for listen', 'alice write: reset'))
    .check(({ world }) =>
      world.nodes.get('bob')?.timers.size === 0 ? undefined : 'Bob has a timer',
    ),
  scenario('a SYN discovers a half-open connection')
    .from('RFC 9293, figure 9')
    .play(connectedAgain, crash('alice'), restart('alice'), read('bob', 'alice', 2))
    .play(aliceConnects, arrive('Syn alice', 'Ack bob', 'Reset alice'))
    .play(bobListens, rtoExpires('alice', 'bob', 2), handshake)
    .check(results(...both, 'bob read: reset', 'alice connect', 'bob listen')),
  scenario('a SYN for a closed port is refused')
    .from('RFC 9293, section 3.10.7.1')
    .play(listen('bob', 'alice'), giveUp('bob'), connect('alice', 'bob'))
    .play(arrive('Syn alice', 'Reset bob'))
    .check(
      results('bob listen: gave up', 'alice connect: reset'),
      sending('Syn alice', 'Reset bob'),
    ),
  scenario('an ACK that overtakes the SYN-ACK is ignored')
    .from('RFC 9293, section 3.10.7.3')
    .play(listen('bob', 'alice'), connect('alice', 'bob'), copy('Syn alice'))
    .play(arrive('Syn alice', 'Syn alice', 'Ack bob', 'SynAck bob', 'Ack alice'))
    .play(write('alice', 'bob', 'a'), exchange, read('bob', 'alice'))
    .check(results(...both, 'alice write', 'bob read a')),
  scenario('no ISN is reused after a crash in the middle of a connect')
    .from('RFC 9293, section 3.4.3')
    .play({ ...aliceConnects, crashAfter: 1 }, restart('alice'))
    .play(Array.from({ length: 3 }, () => [aliceConnects, giveUp('alice')]).flat())
    .play(crash('alice'), restart('alice'), aliceConnects)
    .check(({ steps }) => {
      const numbers = steps.flatMap(({ effects }) =>
        effects.flatMap((effect) => {
          const message = effect.kind === 'send' ? (effect.message as Segment) : undefined;
          return message?.type === 'Syn' ? [message.seq] : [];
        }),
      );
      // ISNs are `isnStep` apart, so that short connections share no numbers.
      const isRight = numbers.every((one, at) => at === 0 || one - (numbers[at - 1] ?? 0) >= 40);
      return isRight && numbers.length === 4
        ? undefined
        : `Alice has sent SYNs with ${numbers.join(' and ')}`;
    }),
  scenario('an old reset does not end a new handshake')
    .from('RFC 9293, section 3.10.7.3')
    .play(aliceConnects, arrive('Syn alice'), giveUp('alice'), lose('Reset alice'))
    .play(bobListens, aliceConnects, arrive('Reset bob'), handshake)
    .check(results('alice connect: gave up', ...both)),
  scenario('invalid calls are refused')
    .from('RFC 9293, section 3.10')
    .play(connect('alice', 'alice', 2), connect('alice', 'dave', 2), read('alice', 'bob', 2))
    .play(connectedAgain, aliceConnects, write('alice', 'bob', 'Zoë ✓', 2))
    .play(write('alice', 'bob', 'a'.repeat(101), 2), close('alice', 'bob', 2), exchange)
    .play(write('alice', 'bob', 'a', 2), write('bob', 'alice', 'Zoë', 2), exchange)
    .play(read('alice', 'bob', 2), listen('carol', 'alice', 2), connect('alice', 'carol', 2))
    .play(work('alice', 'carol'), connect('alice', 'carol', 3))
    .check(
      results(
        'alice connect: there is no such host',
        'alice connect: there is no such host',
        'alice read: there is no connection',
        ...both,
        'alice connect: the port is in use',
        'alice write: these are not bytes',
        'alice write: the send buffer is full',
        'alice close',
        'alice write: the connection is closed',
        'bob write',
        'alice read Zoë',
        'carol listen',
        'alice connect',
        'alice connect: there are too many connections',
      ),
    ),
  scenario('an old SYN and an old ACK together make no handshake')
    .from('RFC 9293, section 3.10.7.4')
    .play(bobListens, aliceConnects, copy('Syn alice'), arrive('Syn alice', 'SynAck bob'))
    .play(copy('Ack alice bob'), arrive('Ack alice bob'), abort('alice', 'bob', 2))
    .play(arrive('Reset alice'), bobListens, arrive('Syn alice', 'Ack alice bob'), exchange)
    .check(results(...both, 'alice abort', 'bob waits for listen')),
  scenario('a late copy of the SYN is challenged')
    .from('RFC 5961, section 4')
    .play(bobListens, aliceConnects, copy('Syn alice'), handshake)
    .play(write('bob', 'alice', 'ABC', 2), lose('Data bob'), arrive('Syn alice'))
    .play(rtoExpires('bob', 'alice', 2), exchange, read('alice', 'bob', 2))
    .check(results(...both, 'bob write', 'alice read ABC')),
];
