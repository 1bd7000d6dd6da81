/**
 * How a connection begins: each end says its first number, and hears it again before it believes its peer. So an old SYN
 * begins nothing. RFC 9293, sections 3.5 and 3.10.
 */

import {
  type Connection,
  newConnection,
  type Place,
  type Setting,
  segment,
  type Turn,
  withFirst,
} from './connection.ts';
import { receiveReset, refuse } from './reset.ts';
import { afterHandshake } from './retransmission-time.ts';
import { after, type Name, plus, type Segment } from './segment.ts';
import { learn } from './sender.ts';

/** @spec TcpConnection!Connect */
export function connect(name: Name, first: number, place: Place): Turn {
  const connection = withFirst(newConnection(name, 'SYN-SENT', place.setting), first);
  return { connection, sends: [segment(connection, place, { type: 'Syn', seq: first })] };
}

/**
 * A passive open. Its first number is chosen when a SYN is there.
 *
 * @spec TcpConnection!Listen
 */
export function listen(name: Name, setting: Setting): Connection {
  return newConnection(name, 'LISTEN', setting);
}

/**
 * The SYN may be an old one, so it is answered with a question. A connection that listens has its first number by now. One
 * that has sent a SYN itself has it, too: both ends may open at once.
 *
 * @spec TcpConnection!ReceiveSyn
 */
export function receiveSyn(connection: Connection, syn: Segment, place: Place): Turn {
  const expected = after(syn.seq);
  const heard: Connection = {
    ...connection,
    state: 'SYN-RECEIVED',
    expected,
    unread: expected,
    edge: plus(connection.next, syn.window),
  };
  const answer = segment(heard, place, { type: 'SynAck', seq: connection.acked });
  return { connection: heard, sends: [answer] };
}

/** @spec TcpConnection!ReceiveSynAck */
export function receiveSynAck(connection: Connection, answer: Segment, place: Place): Turn {
  const expected = after(answer.seq);
  const time = afterHandshake(connection.time, place.setting.timeout);
  const heard: Connection = {
    ...connection,
    state: 'ESTABLISHED',
    expected,
    unread: expected,
    time,
  };
  return { ...learn(heard, answer, place), owes: true };
}

/** Something comes back for a SYN. If it speaks of another number, the peer is in a connection that is over. */
export function receiveAnswer(
  connection: Connection,
  answer: Segment,
  place: Place,
): Turn | undefined {
  if (answer.type === 'Syn') return receiveSyn(connection, answer, place);
  const isOurs = answer.ack === connection.next;
  if (answer.type === 'Reset') return isOurs ? receiveReset(connection, place.setting) : undefined;
  if (!isOurs) return { connection, sends: [refuse(answer)] };
  return answer.type === 'SynAck' ? receiveSynAck(connection, answer, place) : undefined;
}
