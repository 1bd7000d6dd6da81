/** Scenarios of one sender: how its window opens, and what it makes of losses, marks and silence. */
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
import { keeping, sending, telling, waiting, windows } from './checks.ts';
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

/** So many packets of Bob take a second there and back. */
const round = (count: number): Moves => [
  ...times(count, pass('bob')),
  ...times(5, [timer('bob', 'beat')]),
  ...times(count, answer('bob')),
];

/** The second packet is quicker than the first. */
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
/** Six packets have arrived, and the window is as large as it can be: packets 7 to 14 are in flight. */
const open: Moves = [transfer('alice', text), ...times(6, trip())];

export const scenarios: readonly Scenario[] = [
  scenario('slow start: with each round trip the window doubles')
    .from('RFC 5681, section 3.1')
    .play(transfer('alice', text))
    .play(times(2, pass()), times(2, answer()), times(4, pass()), times(4, answer()))
    .check(windows('alice', ...opened), sending('alice', ...upTo(14))),
  scenario('a packet is lost: three duplicates bring it back before the timer fires')
    .from('RFC 5681, section 3.2: fast retransmit and fast recovery')
    .play(open, lost, times(7, pass()), times(7, answer()), times(4, trip()))
    .check(windows('alice', ...opened, 'recovery 4', 'open 4'))
    // The first duplicates say that two packets have left, and two more may go.
    .check(sending('alice', ...upTo(16), 7, 17, 18, 19, 20, 21))
    // Duplicates do not put off the timer.
    .check(waiting('alice', ...Array(9).fill(100))),
  scenario('two packets of one window are lost: the window is halved once')
    .from('RFC 6582: Reno halved it twice, and often ended in a timeout')
    .play(open, lost, pass(), lost, times(5, pass()), times(6, answer()), times(8, trip()))
    .check(windows('alice', ...opened, 'recovery 4', 'open 4'))
    .check(sending('alice', ...upTo(16), 7, 17, 18, 9, 19, 20, 21, 22, 23, 24)),
  scenario('the last packet is lost: no duplicate tells of it, and the timer has to')
    .from('RFC 6298, section 5')
    .play(transfer('alice', 'abcd'), trip(), lost, timer('alice', 'retry'), trip())
    .check(
      windows('alice', 'open 2', 'open 3', 'timeout 1', 'timeout 2'),
      sending('alice', 1, 2, 2),
    )
    .check(telling('alice: abcd')),
  scenario('the link is down for a while: one packet asks again and again whether it is back')
    .from('Jacobson, Congestion Avoidance and Control, 1988: the collapse of 1986')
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
      waiting(
        'alice',
        ...Array(7).fill(100),
        200,
        400,
        ...Array(9).fill(800),
        ...Array(4).fill(100),
      ),
    ),
  scenario('the queue is long: a mark halves the window before anything is lost')
    .from('RFC 3168')
    .play(open, times(4, arrive('Packet alice gateway')))
    .play(times(4, [timer('gateway', 'forward'), ...arrive('Packet gateway server')]))
    .play(times(4, answer()), times(10, trip()))
    .check(windows('alice', ...opened, 'open 9', 'open 10', 'open 11', 'reduced 5', 'open 5'))
    .check(sending('alice', ...upTo(25))),
  scenario('the queue is full: four packets are dropped, and come back one with each round trip')
    .from('drop tail')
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
  scenario('a packet is overtaken by two others, and nothing is sent again')
    .from('RFC 5681, section 3.2: why it takes three duplicates')
    .play(open, times(2, overtaking), times(2, answer()), times(1, trip()))
    .check(windows('alice', ...opened, 'open 9'), sending('alice', ...upTo(18))),
  scenario(
    'the timer fires too early: what is sent twice is answered with duplicates, and these tell of no loss',
  )
    .from('RFC 6582, section 4: duplicates after a timeout')
    .play(open, times(8, pass()), timer('alice', 'retry'), times(8, answer()), times(6, trip()))
    .check(
      windows('alice', ...opened, 'timeout 1', 'timeout 2', 'timeout 3', 'timeout 4', 'timeout 5'),
    )
    .check(sending('alice', ...upTo(14), ...upTo(25).slice(6))),
  scenario('short transfers do not open the window')
    .from('RFC 9002, section 7.8: a window that is not used up')
    .play(times(3, [transfer('alice', 'a'), ...trip()]))
    .check(windows('alice', 'open 2'), sending('alice', 1, 2, 3)),
  scenario('Alice gives up: the server takes nothing of it for her next transfer')
    .from('packets of an earlier connection')
    .play(transfer('alice', 'abcd'), giveUp('alice'), transfer('alice', 'efg'), times(4, trip()))
    .check(sending('alice', 1, 2, 1, 2), telling('alice gave up', 'alice: efg')),
  scenario('a packet of an earlier connection comes late: the server goes on with the later one')
    .from('packets of an earlier connection')
    .play(transfer('alice', 'ab'), giveUp('alice'), transfer('alice', 'cdef'))
    .play(overtaking, answer(), pass(), trip())
    .check(telling('alice gave up', 'alice: cdef')),
  scenario('Alice crashes, and a packet is missing: the server does not wait for it for ever')
    .from('RFC 1122, section 3.3.2: whatever waits for a missing part needs a timeout')
    .play(transfer('alice', 'abcd'), lost, pass(), crash('alice'))
    .settle()
    .check((run) => settled(run.world, run)),
  scenario('the server waits no longer for a packet: Alice sends again what was behind it')
    .from('RFC 2018, section 8: a receiver may discard what it has not acknowledged')
    .play(transfer('alice', 'abcdef'), lost, pass(), timer('server', 'discard alice'))
    .play(timer('alice', 'retry'))
    .settle()
    .check(sending('alice', 1, 2, 1, 2, 3), telling('alice: abcdef')),
  scenario(
    'the server restarts: of packets that it cannot place it keeps no more than fit in the window',
  )
    .from('RFC 9293, section 3.10.7.4: segments outside the window are dropped')
    .play(transfer('bob', text), times(8, trip('bob')), reboot('server'), times(10, pass('bob')))
    .check(keeping('bob', 9, 10, 11, 12, 13, 14, 15, 16)),
  scenario('CUBIC: the window comes back to where the loss was, and then goes beyond it')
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
  scenario('CUBIC: a window that does not come back to its peak leaves room for others')
    .from('RFC 9438, section 4.7: fast convergence')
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
  scenario('CUBIC: after a timeout there is no loss to come back to, and a curve of its own begins')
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
];
