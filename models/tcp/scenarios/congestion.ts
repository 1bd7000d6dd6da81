/** Scenarios: the segments that congestion control admits in fast recovery and after an idle period. */
import { type Scenario, scenario } from 'lockstep/model';
import { type ScriptedPeer, scriptedPeer } from './scripted-peer.ts';

const alphabet = 'abcdefghijklmnopqrstuvwxyz';

function duplicates(peer: ScriptedPeer, acked: number, count: number): string {
  return Array.from({ length: count }, () => peer.ack(acked)).join(', ');
}

/** Of a window of eight segments, `a` and the one at `secondLoss` are lost. The steps up to the partial ACK. */
function twoLosses(secondLoss: number, peer = scriptedPeer({ initialWindow: 8 })): string {
  return [peer.write(alphabet), duplicates(peer, 0, 8), peer.ack(secondLoss)].join('; ');
}

/** Limited transmit sends two segments. The window halves to 4, and each duplicate ACK inflates it by one. */
const recovery = ['a b c d e f g h', 'i, j, a, -, -, -, k, l'];

/** The window grows from 2 to 3 segments, and the host writes again after a pause. The RTO is 1,000 ticks. */
function afterPause(ticks: number, inFlight = ''): string {
  const peer = scriptedPeer({ initialWindow: 2 });
  peer.write('ab');
  peer.ack(2);
  peer.write(inFlight);
  peer.wait(ticks);
  return peer.write('wxyz');
}

/** CUBIC's window, some round trips of one second after it lost a segment of 40. */
function cubicWindowAfter(trips: number): number {
  const timeout = { least: 10_000, most: 10_000 };
  const options = { initialWindow: 40, queueBytes: 1_000, timeout };
  const peer = scriptedPeer({ ...options, congestionControl: 'cubic' });
  peer.write('x'.repeat(1_000));
  duplicates(peer, 0, 3);
  peer.ack(peer.connection()?.next ?? 0);
  for (let trip = 0; trip < trips; trip++) {
    peer.wait(1_000);
    const { acked = 0, next = 0 } = peer.connection() ?? {};
    for (let count = acked + 1; count <= next; count++) peer.ack(count);
  }
  return peer.connection()?.congestion?.window.cwnd ?? 0;
}

export const congestionScenarios: readonly Scenario[] = [
  scenario('a partial ACK repairs the next loss, deflates the window, and admits one new segment')
    .from('RFC 6582, section 3.2')
    .expect(() => twoLosses(1), ...recovery, 'b m')
    .expect(() => twoLosses(3), ...recovery, 'd m'),
  scenario(
    'fast recovery lasts until its last byte is acknowledged, without a second fast retransmit',
  )
    .from('RFC 6582, section 3.2')
    .expect(
      () => {
        const peer = scriptedPeer({ initialWindow: 8 });
        return `${twoLosses(9, peer)}; ${duplicates(peer, 9, 3)}`;
      },
      ...recovery,
      'j m',
      'n, o, p',
    ),
  scenario('a short segment counts as a whole one when the window is halved')
    .from('RFC 5681, section 3.2, with a window in segments')
    .expect(() => {
      const peer = scriptedPeer({ initialWindow: 8, segmentBytes: 2 });
      const steps = [peer.write('abcdefghijk'), duplicates(peer, 0, 3), peer.ack(11)];
      return [...steps, peer.write(alphabet)].join('; ');
    }, 'ab cd ef gh ij k; -, -, ab; -; ab cd ef'),
  scenario('duplicate ACKs also count if the receive window is one byte')
    .from('RFC 5681, section 2')
    .expect(() => {
      const peer = scriptedPeer({}, 1);
      return `${peer.write('ab')}; ${duplicates(peer, 0, 3)}`;
    }, 'a; -, -, a'),
  scenario('the ACK of a fast retransmit gives no RTT sample')
    .from("RFC 6298, section 3: Karn's algorithm")
    .expect(() => {
      const peer = scriptedPeer({});
      peer.write('abcd');
      duplicates(peer, 0, 3);
      peer.wait(999);
      peer.ack(4);
      return `RTO ${peer.connection()?.time.timeout}`;
    }, 'RTO 1000'),
  scenario('after more than an RTO with nothing in flight, the initial window applies again')
    .from('RFC 5681, section 4.1')
    .expect(() => afterPause(1_000), 'w x y')
    .expect(() => afterPause(1_001), 'w x')
    .expect(() => afterPause(1_001, 'c'), 'w x'),
  scenario('CUBIC returns to the window of the last loss in a few seconds, long before Reno would')
    .from('RFC 9438, section 4.2: K is 3.1 seconds here, and Reno needs 23 round trips')
    .check(() => {
      const window = cubicWindowAfter(6);
      return window >= 40 ? undefined : `the window is ${window} after six round trips`;
    }),
];
