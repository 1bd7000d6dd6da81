/** Scenarios of one sender: how its window grows, and how it reacts to losses, marks and timeouts. */

import {
  arrive,
  crash,
  giveUp,
  lose,
  type Moves,
  reboot,
  type Scenario,
  scenario,
  timer,
} from 'lockstep/model';
import {
  congestionControl,
  type Setting,
} from '../../impl/congestion-control/congestion-control.ts';
import { afterIdle, initialWindow } from '../../impl/congestion-control/controller.ts';
import { type Flow, idleRestart, newFlow } from '../../impl/congestion-control/sender.ts';
import { refusedOptions } from '../lib/refused-options.ts';
import { keeping, results, sending, timeouts, windows } from './checks.ts';
import { setting } from './scopes.ts';
import { settled, transfer } from './workload.ts';

const times = (count: number, moves: Moves): Moves => Array(count).fill(moves).flat();

/** A packet goes through the queue; its acknowledgement is on the way back. */
const pass = (client = 'alice'): Moves => [
  ...arrive(`Packet ${client} gateway`),
  timer('gateway', 'forward'),
  ...arrive('Packet gateway server'),
];
const answer = (client = 'alice') => arrive(`Ack server ${client}`);
const trip = (client = 'alice'): Moves => [...pass(client), ...answer(client)];
const lost = lose('Packet alice gateway');

/** This many packets of bob make a round trip of one second. */
const round = (count: number): Moves => [
  ...times(count, pass('bob')),
  ...times(5, [timer('bob', 'beat')]),
  ...times(count, answer('bob')),
];

/** The second packet overtakes the first. */
const overtaking: Moves = [
  ({ network }) =>
    network.inFlight
      .filter(({ dest }) => dest === 'gateway')
      .slice(1, 2)
      .map((message) => ({ type: 'deliver', message })),
  timer('gateway', 'forward'),
  ...arrive('Packet gateway server'),
];

const upTo = (last: number) => Array.from({ length: last }, (_, index) => index + 1);
const opened = ['open 2', 'open 3', 'open 4', 'open 5', 'open 6', 'open 7', 'open 8'];

/** 26 packets. */
const text = 'abcdefghijklmnopqrstuvwxyz'.repeat(2);
/** Six packets have arrived, and the window is 8: packets 7 to 14 are in flight. */
const open: Moves = [transfer('alice', text), ...times(6, trip())];

function phaseAfterIdle(phase: Flow['phase']): string {
  const sender = {
    initialWindow: 2,
    windowMax: 8,
    duplicateThreshold: 3,
    timeout: { least: 1, most: 9 },
  };
  return idleRestart({ ...newFlow(sender), phase }, sender).phase;
}

export const scenarios: readonly Scenario[] = [
  scenario('slow start doubles the window in each round trip')
    .from('RFC 5681, section 3.1')
    .play(transfer('alice', text))
    .play(times(2, pass()), times(2, answer()), times(4, pass()), times(4, answer()))
    .check(windows('alice', ...opened), sending('alice', ...upTo(14))),
  scenario('three duplicate ACKs trigger a fast retransmit')
    .from('RFC 5681, section 3.2; RFC 3042')
    .play(transfer('alice', 'abcdefgh'), lost, times(4, trip()))
    .check(sending('alice', 1, 2, 3, 4, 1), results('alice: abcdefgh')),
  scenario('a timeout restarts slow start with one packet')
    .from('Jacobson, Congestion Avoidance and Control, 1988')
    .play(transfer('alice', text), trip(), times(3, lost), timer('alice', 'retry'))
    .check(windows('alice', 'open 2', 'open 3', 'timeout 1'), sending('alice', 1, 2, 3, 4, 2)),
  scenario('fast recovery keeps packets flowing after a loss')
    .from('RFC 5681, section 3.2')
    .play(open, lost, times(7, pass()), times(7, answer()), times(4, trip()))
    .check(windows('alice', ...opened, 'recovery 4', 'open 4'))
    // Limited transmit: each of the first two duplicate ACKs admits a new packet.
    .check(sending('alice', ...upTo(16), 7, 17, 18, 19, 20, 21))
    // Duplicate ACKs do not restart the timer.
    .check(timeouts('alice', ...Array(9).fill(100))),
  scenario('two losses in one window halve it once')
    .from('RFC 6582')
    .play(open, lost, pass(), lost, times(5, pass()), times(6, answer()), times(8, trip()))
    .check(windows('alice', ...opened, 'recovery 4', 'open 4'))
    .check(sending('alice', ...upTo(16), 7, 17, 18, 9, 19, 20, 21, 22, 23, 24)),
  scenario('the loss of the last packet needs a timeout')
    .from('RFC 6298, section 5')
    .play(transfer('alice', 'abcd'), trip(), lost, timer('alice', 'retry'), trip())
    .check(
      windows('alice', 'open 2', 'open 3', 'timeout 1', 'timeout 2'),
      sending('alice', 1, 2, 2),
    )
    .check(results('alice: abcd')),
  scenario('during an outage, one packet is retransmitted with exponential backoff')
    .from('Jacobson, Congestion Avoidance and Control, 1988')
    .play(open, times(8, lost), times(2, [timer('alice', 'retry'), ...lost]))
    .play(timer('alice', 'retry'), times(12, trip()))
    .check(
      windows(
        'alice',
        ...opened,
        'timeout 1',
        'timeout 2',
        'timeout 3',
        'timeout 4',
        'timeout 5',
        'open 5',
        'open 6',
      ),
    )
    .check(sending('alice', ...upTo(14), 7, 7, ...upTo(24).slice(6)))
    .check(
      timeouts(
        'alice',
        ...Array(7).fill(100),
        200,
        400,
        ...Array(9).fill(800),
        ...Array(4).fill(100),
      ),
    ),
  scenario('an ECN mark halves the window without a loss')
    .from('RFC 3168')
    .play(open, times(4, arrive('Packet alice gateway')))
    .play(times(4, [timer('gateway', 'forward'), ...arrive('Packet gateway server')]))
    .play(times(4, answer()), times(10, trip()))
    .check(windows('alice', ...opened, 'open 9', 'open 10', 'open 11', 'reduced 5', 'open 5'))
    .check(sending('alice', ...upTo(25))),
  scenario('four dropped packets are retransmitted, one in each round trip')
    .from('RFC 6582')
    .play(open, times(8, arrive('Packet alice gateway')))
    .play(times(4, [timer('gateway', 'forward'), ...arrive('Packet gateway server')]))
    .play(times(4, answer()), times(16, trip()))
    .check(
      windows(
        'alice',
        ...opened,
        'open 9',
        'open 10',
        'open 11',
        'reduced 5',
        'recovery 5',
        'open 5',
      ),
    )
    .check(sending('alice', ...upTo(20), 11, 21, 12, 22, 23, 13, 24, 25, 26, 14)),
  scenario('two duplicate ACKs from reordering cause no retransmission')
    .from('RFC 5681, section 3.2')
    .play(open, times(2, overtaking), times(2, answer()), times(1, trip()))
    .check(windows('alice', ...opened, 'open 9'), sending('alice', ...upTo(18))),
  scenario('duplicate ACKs after a spurious timeout show no loss')
    .from('RFC 6582, section 4')
    .play(open, times(8, pass()), timer('alice', 'retry'), times(8, answer()), times(6, trip()))
    .check(
      windows('alice', ...opened, 'timeout 1', 'timeout 2', 'timeout 3', 'timeout 4', 'timeout 5'),
    )
    .check(sending('alice', ...upTo(14), ...upTo(25).slice(6))),
  scenario('an idle sender returns to the initial window')
    .from('RFC 5681, section 4.1')
    .play(transfer('alice', 'abcd'), times(2, trip()), timer('alice', 'idle'))
    .check(windows('alice', 'open 2', 'open 3', 'open 2')),
  scenario('short transfers do not open the window')
    .from('RFC 9002, section 7.8')
    .play(times(3, [transfer('alice', 'a'), ...trip()]))
    .check(windows('alice', 'open 2'), sending('alice', 1, 2, 3)),
  scenario('a new connection takes no packets of an abandoned one')
    .from('RFC 9293, section 3.4')
    .play(transfer('alice', 'abcd'), giveUp('alice'), transfer('alice', 'efg'), times(4, trip()))
    .check(sending('alice', 1, 2, 1, 2), results('alice gave up', 'alice: efg')),
  scenario('a late packet of an earlier connection is dropped')
    .from('RFC 9293, section 3.4')
    .play(transfer('alice', 'ab'), giveUp('alice'), transfer('alice', 'cdef'))
    .play(overtaking, answer(), pass(), trip())
    .check(results('alice gave up', 'alice: cdef')),
  scenario('out-of-order packets of a crashed sender expire')
    .from('RFC 1122, section 3.3.2')
    .play(transfer('alice', 'abcd'), lost, pass(), crash('alice'))
    .settle()
    .check(({ world }) => settled(world)),
  scenario('a sender retransmits the packets that the server has discarded')
    .from('RFC 2018, section 8')
    .play(transfer('alice', 'abcdef'), lost, pass(), timer('server', 'discard alice'))
    .play(timer('alice', 'retry'))
    .settle()
    .check(sending('alice', 1, 2, 1, 2, 3), results('alice: abcdef')),
  scenario('a restarted server buffers at most a window')
    .from('RFC 9293, section 3.10.7.4')
    .play(transfer('bob', text), times(8, trip('bob')), reboot('server'), times(10, pass('bob')))
    .check(keeping('bob', 9, 10, 11, 12, 13, 14, 15, 16)),
  scenario('CUBIC returns to the window of the last loss, and then exceeds it')
    .from('RFC 9438, section 4.2')
    .play(transfer('bob', text.repeat(2)), round(2), round(4), lose('Packet bob gateway'))
    .play(round(7), round(4), trip('bob'), round(4), round(5), round(2))
    // The curve is at 8 after 1.8 seconds. The first two steps are those of a NewReno sender.
    .check(
      windows(
        'bob',
        ...opened,
        'recovery 5.6',
        'open 5.6',
        'open 5.6945',
        'open 5.7875',
        'open 6.1702',
        'open 6.4672',
        'open 6.7046',
        'open 6.8981',
        'open 7.1538',
        'open 7.3647',
        'open 7.5408',
        'open 7.6895',
        'open 7.816',
        'open 8.316',
        'open 8.816',
      ),
    )
    .check(sending('bob', ...upTo(16), 7, ...upTo(37).slice(16))),
  scenario('CUBIC lowers its peak if it did not reach the last one')
    .from('RFC 9438, section 4.7')
    .play(transfer('bob', text.repeat(2)), round(2), round(4), lose('Packet bob gateway'))
    .play(round(7), round(4), lose('Packet bob gateway'), round(4), round(3))
    .play(round(3), round(4), round(2))
    // The second loss is at 5.6945, and the curve aims at 4.8403.
    .check(
      windows(
        'bob',
        ...opened,
        'recovery 5.6',
        'open 5.6',
        'open 5.6945',
        'recovery 3.9862',
        'open 3.9862',
        'open 4.119',
        'open 4.2475',
        'open 4.3722',
        'open 4.5123',
        'open 4.617',
        'open 4.6967',
        'open 4.838',
        'open 5.2535',
      ),
    ),
  scenario('CUBIC starts a new curve after a timeout')
    .from('RFC 9438, section 4.8')
    .play(transfer('bob', text), times(2, lose('Packet bob gateway')), timer('bob', 'retry'))
    .play(round(1), round(2), round(2), round(2))
    .check(
      windows(
        'bob',
        'open 2',
        'timeout 1',
        'timeout 2',
        'timeout 2.5',
        'open 2.9',
        'open 3.2448',
        'open 3.553',
        'open 4.053',
        'open 4.553',
      ),
    ),
  scenario(
    'the initial window depends on the packet size, and an idle restart never enlarges a window',
  )
    .from('RFC 6928, section 2; RFC 5681, section 4.1')
    .expect(() => [536, 1_460, 1_461, 2_000, 9_000].map(initialWindow).join(), '10,10,9,7,2')
    .expect(
      () => [1, 4, 5].map((cwnd) => afterIdle({ cwnd, ssthresh: 9, credit: 0 }, 4).cwnd).join(),
      '1,4,4',
    ),
  scenario('an idle restart ends a reduction, so that the next congestion signal counts')
    .from('RFC 5681, section 4.1')
    .expect(() => phaseAfterIdle('reduced'), 'open')
    .expect(() => phaseAfterIdle('timeout'), 'timeout'),
  refusedOptions<Partial<Setting>>(
    (options) => congestionControl({ ...setting, ...options }),
    [
      [{ queueMax: 0 }, 'queueMax must be a whole number'],
      [{ timeout: { least: 0, most: 1 } }, 'timeout.least must be a whole number'],
      [{ timeout: { least: 1, most: 1.5 } }, 'timeout.most must be a whole number'],
      [{ dropPolicy: 'head' as never }, 'dropPolicy must be'],
      [{ markThreshold: -1 }, 'must not be negative'],
      [{ clockTicks: -1 }, 'must not be negative'],
      [{ initialWindow: 17 }, 'initialWindow must be at most windowMax'],
      [{ timeout: { least: 2, most: 1 } }, 'timeout.least must be at most timeout.most'],
    ],
  ),
];
