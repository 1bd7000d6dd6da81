/**
 * Known bugs of TCP implementations: old duplicates, lost window updates, wrong timers and wrong
 * reactions to congestion.
 */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const arrival = 'impl/tcp/arrival.ts';
const congestion = 'impl/tcp/congestion.ts';
const connection = 'impl/tcp/connection.ts';
const handshake = 'impl/tcp/handshake.ts';
const receiver = 'impl/tcp/receiver.ts';
const sender = 'impl/tcp/sender.ts';

export const mutants: readonly Mutant[] = [
  {
    name: 'bytes are delivered in the order of their arrival',
    source: 'the naive design: datagrams without sequence numbers',
    harm: 'The reader gets the bytes in the wrong order.',
    code: [
      patch(receiver, 'receive', 'let number = arrived.seq;', 'let number = connection.expected;'),
    ],
    demonstration: 'a segment overtakes another one',
  },
  {
    name: 'a two-way handshake',
    source: 'Tomlinson, Selecting Sequence Numbers, 1975',
    harm: 'An old duplicate SYN gives the server a connection that no client wants.',
    code: [patch(handshake, 'receiveSyn', `'SYN-RECEIVED'`, `'ESTABLISHED'`)],
    spec: brokenSpec('MCTcpConnectionBrokenTwoWay.cfg', 'SynchronizedAgreeInv'),
    demonstration: 'an old duplicate SYN opens no connection',
  },
  {
    name: 'TIME-WAIT is skipped',
    source: 'RFC 1337',
    harm: 'A user reads bytes of an earlier connection, which the peer did not write in this one.',
    code: [
      patch(
        receiver,
        'receive',
        'afterFin[connection.state]',
        `(connection.state === 'FIN-WAIT-2' ? 'CLOSED' : afterFin[connection.state])`,
      ),
    ],
    spec: brokenSpec('MCTcpConnectionBrokenNoTimeWait.cfg', 'NoCrossIncarnationInv'),
  },
  {
    name: 'a reset is accepted with any sequence number',
    source: 'Watson, Slipping in the Window, 2004; RFC 5961',
    harm: 'An old or forged reset ends a healthy connection, and its unread bytes are lost.',
    code: [patch(arrival, 'arrive', 'arrived.seq !== connection.expected', 'false')],
    spec: brokenSpec('MCTcpConnectionBrokenAnyReset.cfg', 'ResetInWindowProp'),
  },
  {
    name: 'a zero window is never probed',
    source: 'RFC 9293, section 3.8.6.1',
    harm: 'One lost window update blocks the writer and the reader for ever.',
    code: [patch(sender, 'expire', 'probe(connection, context)', '{ connection }')],
    spec: brokenSpec('MCTcpStreamBrokenNoProbe.cfg', 'DeliveredProp'),
    demonstration: 'a zero-window probe recovers a lost window update',
  },
  {
    name: 'the highest received byte is acknowledged, despite a gap before it',
    source: 'RFC 9293, section 3.4: acknowledgements are cumulative',
    harm: 'A write succeeds although some of its bytes never arrive, and the reader waits for ever.',
    code: [
      patch(
        connection,
        'segment',
        'const { peer: dest, port, expected: ack } = connection;',
        `const { peer: dest, port, outOfOrder, expected } = connection;
         const ack = [...outOfOrder.keys()].reduce(
           (last, one) => (distance(last, one) >= 0 ? plus(one, 1) : last),
           expected,
         );`,
      ),
    ],
    spec: brokenSpec('MCTcpStreamBrokenHighest.cfg', 'AckedIsReceivedInv'),
    demonstration: 'three duplicate ACKs trigger a fast retransmit',
  },
  {
    name: 'sequence numbers are compared without wrapping around',
    source: 'RFC 9293, section 3.4: all arithmetic is modulo 2^32',
    harm: 'A connection hangs when its sequence numbers pass the largest value.',
    code: [patch('impl/tcp/segment.ts', 'distance', '(to - from) | 0', 'to - from')],
    spec: brokenSpec('MCTcpConnectionBrokenNoWrap.cfg', 'EventuallyClosedProp'),
  },
  {
    name: 'the congestion window grows for every ACK, however few bytes it covers',
    source: 'Savage et al., TCP Congestion Control with a Misbehaving Receiver, 1999',
    harm: 'A receiver that divides its ACKs takes the bandwidth of all other flows.',
    code: [patch(congestion, 'grown', 'bytes < segmentBytes', 'false')],
    spec: brokenSpec('MCTcpCongestionBrokenAckDivision.cfg', 'NoAckDivisionProp'),
  },
];
