/** Scenarios: loss, retransmission and flow control. */
import { arrive, giveUp, lose, restart, type Scenario, scenario } from 'lockstep/model';
import { clock, connect, controlled, listen, read, write } from '../workload.ts';
import { both, lastResults, results, sending, timeouts } from './checks.ts';
import { connected, exchange, handshake, rtoExpires } from './moves.ts';

const withNewReno = [listen('bob', 'alice'), controlled(connect('alice', 'bob')), ...handshake];
const fourSegments = [
  ...[...'abc'].flatMap((byte) => [write('alice', 'bob', byte), giveUp('alice')]),
  write('alice', 'bob', 'd'),
];

export const transferScenarios: readonly Scenario[] = [
  scenario('a handshake, and a write that is larger than the receive window')
    .from('RFC 9293, sections 3.5 and 3.8.6')
    .play(connected, write('alice', 'bob', 'abcdef'), exchange, read('bob', 'alice'), exchange)
    .play(read('bob', 'alice'))
    .check(results(...both, 'alice write', 'bob read abcd', 'bob read ef')),
  scenario('three duplicate ACKs trigger a fast retransmit')
    .from('RFC 5681, section 3.2')
    .play(withNewReno, fourSegments, lose('Data alice'), exchange, read('bob', 'alice'))
    .check(lastResults('alice write', 'bob read abcd'), timeouts('alice', 1_000, 1_000)),
  scenario('duplicate ACKs after a timeout cause no fast retransmit')
    .from('RFC 6582, section 4')
    .play(withNewReno, fourSegments, lose('Data alice'), rtoExpires('alice', 'bob'), exchange)
    .check(lastResults('alice write')),
  scenario('a window update is not a duplicate ACK, and one byte does not grow the window')
    .from('RFC 5681, section 2; RFC 3465')
    .play(withNewReno, write('alice', 'bob', 'a'), exchange, write('alice', 'bob', 'b'))
    .play(lose('Data alice'), read('bob', 'alice'), exchange, rtoExpires('alice', 'bob'), exchange)
    .check(lastResults('alice write', 'bob read a')),
  scenario('one timeout repairs two losses')
    .from('RFC 6582, section 3.2')
    .play(connected, write('alice', 'bob', 'abcd'), lose('Data alice', 'Data alice'))
    .play(rtoExpires('alice', 'bob'), exchange)
    .check(results(...both, 'alice write')),
  scenario('only the lost segment is retransmitted')
    .from('RFC 9293, section 3.8')
    .play(connected, read('bob', 'alice'), write('alice', 'bob', 'abcd'), lose('Data alice'))
    .play(
      arrive('Data alice', 'Ack bob'),
      rtoExpires('alice', 'bob'),
      arrive('Data alice', 'Ack bob'),
    )
    .check(results(...both, 'bob read abcd', 'alice write'))
    .check(
      sending(
        'Syn alice',
        'SynAck bob',
        'Ack alice',
        'Data alice',
        'Data alice',
        'Ack bob',
        'Data alice',
        'Ack bob',
      ),
    )
    // The duplicate ACK does not restart the timer.
    .check(timeouts('alice', 1_000, 1_000, 2_000)),
  scenario('a zero-window probe recovers a lost window update')
    .from('RFC 9293, section 3.8.6.1')
    .play(connected, write('alice', 'bob', 'abcdef'), exchange, read('bob', 'alice'))
    .play(lose('Ack bob'), rtoExpires('alice', 'bob'), exchange, read('bob', 'alice'))
    .check(results(...both, 'alice write', 'bob read abcd', 'bob read ef')),
  scenario('a discarded probe is retransmitted when the window opens')
    .from('RFC 9293, section 3.8.6.1')
    .play(
      connected,
      write('alice', 'bob', 'abcdefgh'),
      exchange,
      rtoExpires('alice', 'bob'),
      exchange,
    )
    .play(read('bob', 'alice'), exchange, read('bob', 'alice'))
    .check(results(...both, 'alice write', 'bob read abcd', 'bob read efgh')),
  scenario('both ends probe a zero window')
    .from('RFC 9293, section 3.10.7.4')
    .play(connected, write('alice', 'bob', 'abcdef'), write('bob', 'alice', 'ABCDEF'), exchange)
    .play(
      rtoExpires('alice', 'bob'),
      rtoExpires('bob', 'alice'),
      exchange,
      giveUp('alice'),
      giveUp('bob'),
    )
    .play(read('alice', 'bob'), read('bob', 'alice'), exchange)
    .play(read('alice', 'bob'), read('bob', 'alice'))
    .check(
      results(
        ...both,
        'alice write: gave up',
        'bob write: gave up',
        'alice read ABCD',
        'bob read abcd',
        'alice read EF',
        'bob read ef',
      ),
    ),
  scenario('a retransmitted segment gives no RTT sample')
    .from('Karn and Partridge, SIGCOMM 1987; RFC 6298, section 3')
    .play(clock('alice', 0), connected, clock('alice', 1_000))
    // Two segments: the second is acknowledged after 800 ms. So SRTT is 800, and RTTVAR 400.
    .play(write('alice', 'bob', 'abcd'), arrive('Data alice'), clock('alice', 1_300))
    .play(arrive('Ack bob'), clock('alice', 1_800), exchange, read('bob', 'alice'))
    // The ACK after the timeout may be for either copy.
    .play(
      exchange,
      write('alice', 'bob', 'e'),
      clock('alice', 4_200),
      rtoExpires('alice', 'bob'),
      exchange,
    )
    .play(write('alice', 'bob', 'f'), clock('alice', 5_000), exchange, write('alice', 'bob', 'g'))
    .check(timeouts('alice', 1_000, 1_000, 1_000, 2_400, 4_800, 4_800, 2_000)),
  scenario('acknowledgements pass although both windows are zero')
    .from('RFC 9293, section 3.10.7.4')
    .play(connected, write('alice', 'bob', 'abcd'), write('bob', 'alice', 'ABCD'), exchange)
    .check(results(...both, 'alice write', 'bob write')),
  scenario('a refused write has no effect, even if a crash hides the refusal')
    .from('RFC 9293, section 3.10.2')
    .play({ ...write('alice', 'bob', 'x'), crashAfter: 0 }, restart('alice'), connected)
    .play(write('alice', 'bob', 'a'), exchange, { ...write('alice', 'bob', '✓'), crashAfter: 0 })
    .play(read('bob', 'alice'))
    .check(lastResults('bob read a')),
];
