/** Bugs with a history: how old segments, lost ones and closed windows are got wrong. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const arrival = 'impl/tcp/arrival.ts';
const connection = 'impl/tcp/connection.ts';
const handshake = 'impl/tcp/handshake.ts';
const receiver = 'impl/tcp/receiver.ts';
const sender = 'impl/tcp/sender.ts';

export const mutants: readonly Mutant[] = [
  {
    name: 'a handshake of two segments',
    source: 'Tomlinson, Selecting Sequence Numbers, 1975: old duplicates of a SYN',
    code: [patch(handshake, 'receiveSyn', `'SYN-RECEIVED'`, `'ESTABLISHED'`)],
    shownBy: 'an old SYN begins nothing: Alice knows of no such number, and Bob listens on',
    spec: brokenSpec('MCTcpConnectionBrokenTwoWay.cfg', 'NoCrossIncarnationInv'),
  },
  {
    name: 'no TIME-WAIT: the port is free as soon as both ends have closed',
    source: 'RFC 1337: old duplicates in a later connection',
    code: [
      patch(
        receiver,
        'receive',
        'afterEnd[connection.state]',
        `(connection.state === 'FIN-WAIT-2' ? 'CLOSED' : afterEnd[connection.state])`,
      ),
    ],
    shownBy: 'an old byte comes after the close, and does not get into the next connection',
    spec: brokenSpec('MCTcpConnectionBrokenNoTimeWait.cfg', 'NoCrossIncarnationInv'),
  },
  {
    name: 'a reset is believed whatever its number',
    source: 'Watson, Slipping in the Window, 2004; RFC 5961',
    code: [
      patch(
        arrival,
        'arrive',
        'if (arrived.seq !== connection.expected) return { connection, owes: true };',
        '',
      ),
    ],
    shownBy:
      'Alice aborts with a byte under way: Bob asks before he believes it, and is told no end',
    spec: brokenSpec('MCTcpConnectionBrokenAnyReset.cfg', 'ResetInWindowProp'),
  },
  {
    name: 'acknowledgements are answered with acknowledgements, without end',
    source: 'RFC 9293, section 3.10.7.4: the number of a segment is looked at first',
    code: [
      patch(
        arrival,
        'arrive',
        'arrived.ack !== connection.next)',
        'arrived.ack !== connection.next && isAcceptable(connection, arrived, place.setting))',
      ),
    ],
    shownBy: 'Alice and Bob each take an old SYN for a new one, and both are reset',
  },
  {
    name: 'no probe of a closed window',
    source: 'RFC 9293, section 3.8.6.1: an update that is lost would hang the connection',
    code: [
      patch(
        sender,
        'resend',
        'const asked = connection.acked === connection.next ? probe(connection) : connection;',
        `if (connection.acked === connection.next) return { connection };
         const asked = connection;`,
      ),
    ],
    shownBy: 'the window closes, the news that it is open is lost, and a probe asks for it',
    spec: brokenSpec('MCTcpStreamBrokenNoProbe.cfg', 'DeliveredProp'),
  },
  {
    name: 'the window is taken from an old acknowledgement',
    source: 'RFC 9293, section 3.10.7.4: what SND.WL1 and SND.WL2 are for',
    code: [
      patch(sender, 'learn', 'laterOf(connection.edge, plus(ack, window))', 'plus(ack, window)'),
    ],
    shownBy: 'refine',
    spec: brokenSpec('MCTcpStreamBrokenOldWindow.cfg', 'WindowStaysProp'),
  },
  {
    name: 'the highest byte that was seen is acknowledged, whatever is missing before it',
    source: 'RFC 9293, section 3.4: acknowledgements are cumulative',
    code: [
      patch(
        connection,
        'segment',
        'const { peer: dest, port, expected: ack } = connection;',
        `const { peer: dest, port, ahead, expected } = connection;
         const ack = [...ahead.keys()].reduce(
           (last, one) => (distance(last, one) >= 0 ? plus(one, 1) : last),
           expected,
         );`,
      ),
    ],
    shownBy: 'a segment is lost: those behind it wait, and it alone is sent again',
    spec: brokenSpec('MCTcpStreamBrokenHighest.cfg', 'AckedIsReceivedInv'),
  },
  {
    name: 'a round trip is measured on a segment that was sent twice',
    source: 'Karn and Partridge, SIGCOMM 1987',
    code: [
      patch(
        sender,
        'resend',
        'const time = afterTimeout(connection.time, place.setting.timeout);',
        'const time = { ...connection.time, ...afterTimeout(connection.time, place.setting.timeout) };',
      ),
    ],
    shownBy: 'waits follow the round trips, and a segment that was sent twice measures none',
  },
  {
    name: 'after a timeout, each lost segment waits for a timeout of its own',
    source:
      'RFC 6582, section 3.2: partial acknowledgements. An outage of 0.1 s then stalls a full window for 37 minutes',
    code: [patch(sender, 'learn', 'isRecovering && count > 0', 'false')],
    shownBy: 'soak',
  },
  {
    name: 'the RTO is not reinitialized after a lost SYN',
    source: 'RFC 6298, section 5.7',
    code: [
      patch('impl/tcp/retransmission-time.ts', 'afterHandshake', 'time.timeout > least', 'false'),
    ],
    shownBy: 3,
  },
  {
    name: 'any data from the peer restarts the retransmission timer',
    source:
      'RFC 6298, section 5.3: only an acknowledgement of new data does. A peer that keeps sending would postpone it for ever',
    code: [
      patch(
        'impl/tcp/host.ts',
        'timers',
        'before.acked !== after.acked',
        'before.acked !== after.acked || before.expected !== after.expected',
      ),
    ],
    shownBy: 45,
  },
  {
    name: 'sequence numbers are compared without wrapping around',
    source: 'RFC 9293, section 3.4: all arithmetic is modulo 2^32',
    code: [patch('impl/tcp/segment.ts', 'laterOf', 'distance(one, other) > 0', 'other > one')],
    shownBy: 43,
  },
];
