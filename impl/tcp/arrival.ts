/** A segment arrives, in the order of RFC 9293, section 3.10.7: its number, a reset, the acknowledgement, its bytes. */

import type { Connection, Place, State, Turn } from './connection.ts';
import { receiveAnswer, receiveSyn } from './handshake.ts';
import { isAcceptable, receive } from './receiver.ts';
import { receiveReset, refuse } from './reset.ts';
import { afterHandshake } from './retransmission-time.ts';
import { distance, lengthOf, type Segment } from './segment.ts';
import { learn } from './sender.ts';

/** Undefined: it means nothing here. */
export function arrive(connection: Connection, arrived: Segment, place: Place): Turn | undefined {
  const { state } = connection;
  const { type } = arrived;
  if (state === 'LISTEN' && type === 'Syn') return receiveSyn(connection, arrived, place);
  if (state === 'CLOSED' || state === 'LISTEN')
    return type === 'Reset' ? undefined : { connection, sends: [refuse(arrived)] };
  if (state === 'SYN-SENT') return receiveAnswer(connection, arrived, place);
  if (type === 'Reset') {
    // RFC 1337: in TIME-WAIT a reset means nothing.
    if (state === 'TIME-WAIT') return undefined;
    // RFC 5961: any other number may be a guess. A true peer that is asked resets again.
    if (arrived.seq !== connection.expected) return { connection, owes: true };
    return receiveReset(connection, place.setting);
  }
  // Its sender is in another connection. RFC 9293 looks at the segment's number first, and acknowledges. If both ends do that,
  // they go on for ever.
  if (type !== 'Syn' && state === 'SYN-RECEIVED' && arrived.ack !== connection.next)
    return { connection, sends: [refuse(arrived)] };
  if (type === 'Syn' || !isAcceptable(connection, arrived, place.setting))
    return { connection, owes: true };
  return continueWith(connection, arrived, place);
}

function continueWith(connection: Connection, arrived: Segment, place: Place): Turn {
  // It acknowledges what was never sent.
  if (distance(connection.next, arrived.ack) > 0) return { connection, owes: true };
  const { connection: heard, ...turn } = receiveAck(connection, arrived, place);
  return {
    ...turn,
    connection: receive(heard, arrived, place.setting),
    owes: lengthOf(arrived) > 0,
    ends: arrived.type === 'Fin',
  };
}

const afterAck: { readonly [S in State]?: State } = {
  'SYN-RECEIVED': 'ESTABLISHED',
  'FIN-WAIT-1': 'FIN-WAIT-2',
  CLOSING: 'TIME-WAIT',
  'LAST-ACK': 'CLOSED',
};

/**
 * A state ends when its SYN or FIN is acknowledged.
 *
 * @spec TcpConnection!ReceiveAck
 */
export function receiveAck(connection: Connection, arrived: Segment, place: Place): Turn {
  const turn = learn(connection, arrived, place);
  const { state, isEnding, time: learned } = turn.connection;
  if (isEnding) return turn;
  const time = state === 'SYN-RECEIVED' ? afterHandshake(learned, place.setting.timeout) : learned;
  return { ...turn, connection: { ...turn.connection, state: afterAck[state] ?? state, time } };
}
