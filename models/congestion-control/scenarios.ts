/** Scenarios of one sender: how its window grows, and how it reacts to losses and timeouts. */
import {
  arrive,
  type FinishedRun,
  lose,
  type Move,
  type Moves,
  type Scenario,
  scenario,
  timer,
} from 'lockstep/model';
import { clientOf } from './mapping.ts';
import { transfer } from './workload.ts';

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

/** The packets in flight reach the queue before it forwards any. */
const burst: Move = ({ network }) =>
  network.inFlight.map((message) => ({ type: 'deliver', message }));

/** 26 packets. */
const text = 'abcdefghijklmnopqrstuvwxyz'.repeat(2);

const windowOf = ({ world }: FinishedRun): string => `${clientOf(world, 'alice').flow.window.cwnd}`;
const outcomeOf = ({ world }: FinishedRun): string => world.history[0]?.outcome?.type ?? 'open';

export const scenarios: readonly Scenario[] = [
  scenario('slow start doubles the window in each round trip')
    .from('RFC 5681, section 3.1')
    .play(transfer('alice', text))
    .play(times(2, pass()), times(2, answer()), times(4, pass()), times(4, answer()))
    .expect(windowOf, '8'),
  scenario('three duplicate ACKs trigger a fast retransmit')
    .from('RFC 5681, section 3.2; RFC 3042')
    .play(transfer('alice', 'abcdefgh'), lost, times(4, trip()))
    .expect(outcomeOf, 'ok'),
  scenario('a timeout restarts slow start with one packet')
    .from('Jacobson, Congestion Avoidance and Control, 1988')
    .play(transfer('alice', text), trip(), times(3, lost), timer('alice', 'retry'))
    .play(burst, transfer('bob', 'abcd'), burst)
    .expect(windowOf, '1'),
  scenario('the loss of the last packet needs a timeout')
    .from('RFC 6298, section 5')
    .play(transfer('alice', 'abcd'), trip(), times(2, [...lost, timer('alice', 'retry')]), trip())
    .expect(outcomeOf, 'ok'),
  scenario('short transfers do not open the window')
    .from('RFC 9002, section 7.8')
    .play(times(3, [transfer('alice', 'a'), ...trip()]), transfer('alice', text), burst)
    .expect(windowOf, '2'),
];
