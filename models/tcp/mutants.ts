/** Known bugs of TCP implementations: old duplicates, lost window updates, wrong timers and wrong reactions to congestion. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const arrival = 'impl/tcp/arrival.ts';
const congestion = 'impl/tcp/congestion.ts';
const connection = 'impl/tcp/connection.ts';
const handshake = 'impl/tcp/handshake.ts';
const receiver = 'impl/tcp/receiver.ts';
const sender = 'impl/tcp/sender.ts';

export const mutants: readonly Mutant[] = [
  {
    name: 'a two-way handshake',
    source: 'Tomlinson, Selecting Sequence Numbers, 1975',
    harm: 'An old duplicate SYN gives the server a connection that no client wants.',
    code: [patch(handshake, 'receiveSyn', `'SYN-RECEIVED'`, `'ESTABLISHED'`)],
    shownBy: 'an old duplicate SYN opens no connection',
    spec: brokenSpec('MCTcpConnectionBrokenTwoWay.cfg', 'SynchronizedAgreeInv'),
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
    shownBy: 'TIME-WAIT keeps old data out of the next connection',
    spec: brokenSpec('MCTcpConnectionBrokenNoTimeWait.cfg', 'NoCrossIncarnationInv'),
  },
  {
    name: 'a reset is accepted with any sequence number',
    source: 'Watson, Slipping in the Window, 2004; RFC 5961',
    harm: 'An old or forged reset ends a healthy connection, and its unread bytes are lost.',
    code: [patch(arrival, 'arrive', 'arrived.seq !== connection.expected', 'false')],
    shownBy: 'a reset with an inexact sequence number is challenged first',
    spec: brokenSpec('MCTcpConnectionBrokenAnyReset.cfg', 'ResetInWindowProp'),
  },
  {
    name: 'SYN-RECEIVED answers a wrong ACK with an ACK instead of a reset',
    source: 'RFC 9293, section 3.10.7.4, which checks the sequence number first',
    harm: 'Two hosts exchange ACKs for ever, and neither connect returns.',
    code: [
      patch(
        arrival,
        'arrive',
        'arrived.ack !== connection.next)',
        'arrived.ack !== connection.next && isAcceptable(connection, arrived, context.setting))',
      ),
    ],
    shownBy: 'a simultaneous open with two old SYNs is reset',
  },
  {
    name: 'a zero window is never probed',
    source: 'RFC 9293, section 3.8.6.1',
    harm: 'One lost window update blocks the writer and the reader for ever.',
    code: [patch(sender, 'expire', 'probe(connection, context)', '{ connection }')],
    shownBy: 'a zero-window probe recovers a lost window update',
    spec: brokenSpec('MCTcpStreamBrokenNoProbe.cfg', 'DeliveredProp'),
  },
  {
    name: 'the window is taken from a stale ACK',
    source: 'RFC 9293, section 3.10.7.4: SND.WL1 and SND.WL2',
    harm: 'A reordered ACK stalls the writer although the reader has room.',
    code: [
      patch(
        sender,
        'learn',
        'laterOf(before.edge, plus(arrived.ack, arrived.window))',
        'plus(arrived.ack, arrived.window)',
      ),
    ],
    shownBy: 'refine',
    spec: brokenSpec('MCTcpStreamBrokenOldWindow.cfg', 'WindowStaysProp'),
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
    shownBy: 'only the lost segment is retransmitted',
    spec: brokenSpec('MCTcpStreamBrokenHighest.cfg', 'AckedIsReceivedInv'),
  },
  {
    name: 'a retransmitted segment gives an RTT sample',
    source: 'Karn and Partridge, SIGCOMM 1987',
    harm: 'The RTO includes the time of the timeout, so each later loss stalls the writer for longer.',
    code: [
      patch(sender, 'retransmit', 'afterRetransmission(connection.time)', 'connection.time'),
      patch(
        sender,
        'expire',
        'afterTimeout(before.time, context.setting.timeout)',
        '{ ...before.time, ...afterTimeout(before.time, context.setting.timeout) }',
      ),
    ],
    shownBy: 'a retransmitted segment gives no RTT sample',
    spec: brokenSpec('MCTcpRetransmissionBrokenKarn.cfg', 'KarnInv'),
  },
  {
    name: 'a partial ACK retransmits nothing',
    source: 'RFC 6582, section 3.2',
    harm: 'Each lost segment costs a timeout of its own, so a short outage stalls a transfer for minutes.',
    code: [patch(sender, 'learn', 'isReopened || isPartial', 'isReopened')],
    shownBy: 'one timeout repairs two losses',
    spec: brokenSpec('MCTcpRetransmissionBrokenPartialAck.cfg', 'RecoveryContinuesInv'),
  },
  {
    name: 'the RTO is not reinitialized after a lost SYN',
    source: 'RFC 6298, section 5.7',
    harm: 'On a slow path, the first data is retransmitted although it was not lost.',
    code: [patch(handshake, 'establish', 'Math.min(most, 3 * least)', 'least')],
    shownBy: 'a SYN discovers a half-open connection',
    spec: brokenSpec('MCTcpRetransmissionBrokenLostSyn.cfg', 'SlowPathProp'),
  },
  {
    name: 'any data from the peer restarts the retransmission timer',
    source: 'RFC 6298, section 5.3',
    harm: 'While the peer keeps writing, a lost segment is never retransmitted.',
    code: [
      patch(
        'impl/tcp/host.ts',
        'timers',
        'before.acked !== after.acked',
        'before.acked !== after.acked || before.expected !== after.expected',
      ),
    ],
    shownBy: 'acknowledgements pass although both windows are zero',
  },
  {
    name: 'sequence numbers are compared without wrapping around',
    source: 'RFC 9293, section 3.4: all arithmetic is modulo 2^32',
    harm: 'A connection hangs when its sequence numbers pass the largest value.',
    code: [patch('impl/tcp/segment.ts', 'distance', '(to - from) | 0', 'to - from')],
    shownBy: 42,
    spec: brokenSpec('MCTcpConnectionBrokenNoWrap.cfg', 'EventuallyClosedProp'),
  },
  {
    name: 'duplicate ACKs trigger no fast retransmit',
    source: 'RFC 5681, section 3.2',
    harm: 'Every lost segment stalls the transfer for a whole RTO.',
    code: [patch(sender, 'learn', 'isLoss(before, setting)', 'false')],
    shownBy: 'three duplicate ACKs trigger a fast retransmit',
  },
  {
    name: 'a window update counts as a duplicate ACK',
    source: 'RFC 5681, section 2',
    harm: 'A reader that frees its buffer makes the writer retransmit and slow down.',
    code: [patch(sender, 'isDuplicate', 'isSameWindow && ', '')],
    shownBy: 'a window update is not a duplicate ACK, and one byte does not grow the window',
  },
  {
    name: 'the congestion window grows for every ACK, however few bytes it covers',
    source: 'Savage et al., TCP Congestion Control with a Misbehaving Receiver, 1999',
    harm: 'A receiver that divides its ACKs takes the bandwidth of all other flows.',
    code: [patch(congestion, 'grown', 'bytes < segmentBytes', 'false')],
    shownBy: 'a window update is not a duplicate ACK, and one byte does not grow the window',
    spec: brokenSpec('MCTcpCongestionBrokenAckDivision.cfg', 'NoAckDivisionProp'),
  },
  {
    name: 'duplicate ACKs after a timeout count as a new loss',
    source: 'RFC 6582, section 4',
    harm: 'One loss reduces the congestion window twice, and the transfer is slower than it could be.',
    code: [
      patch(congestion, 'isLoss', `congestion.phase === 'open'`, `congestion.phase !== 'recovery'`),
      patch(congestion, 'dupAck', `congestion.phase === 'timeout'`, 'false'),
    ],
    shownBy: 'duplicate ACKs after a timeout cause no fast retransmit',
    spec: brokenSpec('MCTcpCongestionBrokenFalseLoss.cfg', 'ReduceOncePerWindowProp'),
  },
  {
    name: 'the congestion window does not limit the sender',
    source: 'Jacobson, Congestion Avoidance and Control, 1988',
    harm: 'After a timeout a whole receive window is sent into the congested path again.',
    code: [patch(sender, 'sendLimit', ', congestionLimit(connection, setting)', '')],
    shownBy: 'duplicate ACKs after a timeout cause no fast retransmit',
  },
];
