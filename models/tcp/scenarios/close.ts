/** Scenarios: half-close, TIME-WAIT and aborts. */
import { arrive, giveUp, lose, type Scenario, scenario } from 'lockstep/model';
import { abort, close, connect, read, write } from '../workload.ts';
import { both, nothingLeft, results, sending } from './checks.ts';
import {
  aliceConnects,
  connected,
  connectedAgain,
  exchange,
  rtoExpires,
  timeWaitEnds,
} from './moves.ts';

export const closeScenarios: readonly Scenario[] = [
  scenario('a close waits for the acknowledgement of its FIN')
    .from('RFC 9293, section 3.9.1')
    .play(connected, close('alice', 'bob'))
    .check(results(...both, 'alice waits for close')),
  scenario('after a half-close, the other direction still carries data')
    .from('RFC 9293, figure 12')
    .play(connected, write('alice', 'bob', 'ab'), exchange, close('alice', 'bob'), exchange)
    .play(
      read('bob', 'alice'),
      write('bob', 'alice', 'c'),
      exchange,
      close('bob', 'alice'),
      exchange,
    )
    .play(read('alice', 'bob'), timeWaitEnds('alice', 'bob'))
    .check(
      results(
        ...both,
        'alice write',
        'alice close',
        'bob read ab and the end',
        'bob write',
        'bob close',
        'alice read c and the end',
      ),
    )
    .check(
      sending(
        'Syn alice',
        'SynAck bob',
        'Ack alice',
        'Data alice',
        'Ack bob',
        'Fin alice',
        // After the FIN, a read needs no window update.
        'Ack bob',
        'Data bob',
        'Ack alice',
        'Fin bob',
        'Ack alice',
      ),
    )
    .check(nothingLeft),
  scenario('both ends close at once')
    .from('RFC 9293, figure 13')
    .play(connected, close('alice', 'bob'), close('bob', 'alice'), arrive('Fin alice'))
    .play(arrive('Fin bob'), exchange, read('alice', 'bob'), read('bob', 'alice'))
    .settle()
    .check(results(...both, 'alice close', 'bob close', 'alice read the end', 'bob read the end'))
    .check(nothingLeft),
  scenario('TIME-WAIT answers a retransmitted FIN')
    .from('RFC 9293, section 3.6')
    .play(connected, close('alice', 'bob'), exchange, close('bob', 'alice'), arrive('Fin bob'))
    .play(lose('Ack alice'), rtoExpires('bob', 'alice'), exchange)
    .check(results(...both, 'alice close', 'bob close')),
  scenario('a reset with an inexact sequence number is challenged first')
    .from('RFC 5961, section 3')
    .play(connected, read('bob', 'alice'), write('alice', 'bob', 'a'), giveUp('alice'))
    .play(lose('Data alice'), abort('alice', 'bob'), exchange)
    .check(results(...both, 'bob read: reset', 'alice write: gave up', 'alice abort'))
    .check(
      sending(
        'Syn alice',
        'SynAck bob',
        'Ack alice',
        'Data alice',
        'Reset alice',
        'Ack bob',
        'Reset alice',
      ),
    ),
  scenario('an abort in TIME-WAIT frees the port')
    .from('RFC 9293, section 3.10.5')
    .play(connectedAgain, close('alice', 'bob', 2), exchange, close('bob', 'alice', 2), exchange)
    .play(read('bob', 'alice', 2), aliceConnects, abort('alice', 'bob', 2), exchange)
    .check(
      results(
        ...both,
        'alice close',
        'bob close',
        'bob read the end',
        'alice connect: the port is in use',
        'alice abort',
      ),
    )
    .check(nothingLeft),
  scenario('a SYN does not restart TIME-WAIT')
    .from('RFC 9293, section 3.10.7.4')
    .play(connectedAgain, close('alice', 'bob', 2), exchange, close('bob', 'alice', 2), exchange)
    .play(read('bob', 'alice', 2), read('alice', 'bob', 2), connect('bob', 'alice', 2), exchange)
    .play(timeWaitEnds('alice', 'bob', 2), rtoExpires('bob', 'alice', 2), exchange)
    .check(
      results(
        ...both,
        'alice close',
        'bob close',
        'bob read the end',
        'alice read the end',
        'bob connect: reset',
      ),
    )
    .check(({ steps }) => {
      const begun = steps.flatMap(({ effects }) =>
        effects.filter((one) => one.kind === 'setTimer' && one.timer.startsWith('wait')),
      );
      return begun.length === 1 ? undefined : `TIME-WAIT has begun ${begun.length} times`;
    }),
];
