/** Scenarios: bytes that are lost, and windows that close and open. */
import { arrive, giveUp, lose, restart, type Scenario, scenario } from 'lockstep/model';
import { both, sending, telling, tellingLast, waiting } from './checks.ts';
import { again, connected, talk } from './moves.ts';
import { clock, read, write } from './workload.ts';

export const transferScenarios: readonly Scenario[] = [
  scenario('a segment is lost: those behind it wait, and it alone is sent again')
    .from('RFC 9293, section 3.8: retransmission')
    .play(connected, read('bob', 'alice'), write('alice', 'bob', 'abcd'), lose('Data alice'))
    .play(arrive('Data alice', 'Ack bob'), again('alice', 'bob'), arrive('Data alice', 'Ack bob'))
    .check(telling(...both, 'bob read abcd', 'alice write'))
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
    // The acknowledgement of what stands behind the gap does not make her wait longer.
    .check(waiting('alice', 1_000, 1_000, 2_000)),
  scenario('the window closes, the news that it is open is lost, and a probe asks for it')
    .from('RFC 9293, section 3.8.6.1: zero-window probing')
    .play(connected, write('alice', 'bob', 'abcdef'), talk, read('bob', 'alice'))
    .play(lose('Ack bob'), again('alice', 'bob'), talk, read('bob', 'alice'))
    .check(telling(...both, 'alice write', 'bob read abcd', 'bob read ef')),
  scenario('a probe finds the window closed, and its byte goes first when the window opens')
    .from('RFC 9293, section 3.8.6.1: the probe is a byte of the stream')
    .play(connected, write('alice', 'bob', 'abcdefgh'), talk, again('alice', 'bob'), talk)
    .play(read('bob', 'alice'), talk, read('bob', 'alice'))
    .check(telling(...both, 'alice write', 'bob read abcd', 'bob read efgh')),
  scenario('both windows are closed, and both ends probe: neither takes the other for a stranger')
    .from('acknowledgements with a number that the peer has no room for are not believed')
    .play(connected, write('alice', 'bob', 'abcdef'), write('bob', 'alice', 'ABCDEF'), talk)
    .play(again('alice', 'bob'), again('bob', 'alice'), talk, giveUp('alice'), giveUp('bob'))
    .play(read('alice', 'bob'), read('bob', 'alice'), talk)
    .play(read('alice', 'bob'), read('bob', 'alice'))
    .check(
      telling(
        ...both,
        'alice write: gave up',
        'bob write: gave up',
        'alice read ABCD',
        'bob read abcd',
        'alice read EF',
        'bob read ef',
      ),
    ),
  scenario('waits follow the round trips, and a segment that was sent twice measures none')
    .from('Karn and Partridge, SIGCOMM 1987; RFC 6298, section 3')
    .play(clock('alice', 0), connected, clock('alice', 1_000))
    // Two segments: the second is acknowledged after 800 ms. So the average is 800, and the variation 400.
    .play(write('alice', 'bob', 'abcd'), arrive('Data alice'), clock('alice', 1_300))
    .play(arrive('Ack bob'), clock('alice', 1_800), talk, read('bob', 'alice'))
    // The first acknowledgement is slow. Taken for one of the second copy, it would measure nothing.
    .play(talk, write('alice', 'bob', 'e'), clock('alice', 4_200), again('alice', 'bob'), talk)
    .play(write('alice', 'bob', 'f'), clock('alice', 5_000), talk, write('alice', 'bob', 'g'))
    .check(waiting('alice', 1_000, 1_000, 1_000, 2_400, 4_800, 4_800, 2_000)),
  scenario('both windows are full, and both ends are told what has arrived')
    .from('RFC 9293, section 3.10.7.4: acknowledgements count also where there is no room')
    .play(connected, write('alice', 'bob', 'abcd'), write('bob', 'alice', 'ABCD'), talk)
    .check(telling(...both, 'alice write', 'bob write')),
  scenario('a crash prevents the answer to a refused write, which has written nothing')
    .from('RFC 9293, section 3.10.2: SEND without a connection is an error')
    .play({ ...write('alice', 'bob', 'x'), crashAfter: 0 }, restart('alice'), connected)
    .play(write('alice', 'bob', 'a'), talk, { ...write('alice', 'bob', '✓'), crashAfter: 0 })
    .play(read('bob', 'alice'))
    .check(tellingLast('bob read a')),
];
