/**
 * Processing of an arriving segment (RFC 9293, section 3.10.7): its sequence number, a reset, its
 * acknowledgement and its data.
 */
import type { Connection, Context, State, Transition } from './connection.ts';
import { arriveInSynSent, establish } from './handshake.ts';
import { isAcceptable, receive } from './receiver.ts';
import { receiveReset, refuse } from './reset.ts';
import { distance, lengthOf, type Segment } from './segment.ts';
import { learn } from './sender.ts';

/** Undefined if the segment is ignored. The caller handles a SYN in LISTEN, which needs an ISN. */
export function arrive(
  connection: Connection,
  arrived: Segment,
  context: Context,
): Transition | undefined {
  const { state } = connection;
  const { type } = arrived;
  if (state === 'CLOSED' || state === 'LISTEN')
    return type === 'Reset' ? undefined : { connection, sends: [refuse(arrived)] };
  if (state === 'SYN-SENT') return arriveInSynSent(connection, arrived, context);
  if (type === 'Reset') {
    // RFC 1337: a reset must not cut TIME-WAIT short.
    if (state === 'TIME-WAIT') return undefined;
    // RFC 5961: any other sequence number may be a guess.
    if (arrived.seq !== connection.expected) return challenge(connection);
    return receiveReset(connection, context.setting);
  }
  if (type === 'Syn') return challenge(connection);
  // RFC 9293 checks the sequence number first. Two ends that each took an old SYN would then
  // exchange ACKs for ever.
  if (state === 'SYN-RECEIVED' && arrived.ack !== connection.next)
    return { connection, sends: [refuse(arrived)] };
  if (!isAcceptable(connection, arrived, context.setting)) return challenge(connection);
  if (distance(connection.next, arrived.ack) > 0) return challenge(connection);
  const acked = receiveAck(connection, arrived, context);
  return {
    ...acked,
    connection: receive(acked.connection, arrived, context.setting),
    needsAck: lengthOf(arrived) > 0,
    hasFin: type === 'Fin',
  };
}

/**
 * Drops the segment, and sends an ACK with the current numbers. A peer that has lost the connection
 * answers with a valid reset.
 *
 * @spec TcpConnection!Challenge
 */
function challenge(connection: Connection): Transition {
  return { connection, needsAck: true };
}

const afterFinAcked: { readonly [S in State]?: State } = {
  'FIN-WAIT-1': 'FIN-WAIT-2',
  CLOSING: 'TIME-WAIT',
  'LAST-ACK': 'CLOSED',
};

/**
 * The state changes when this end's SYN or FIN is acknowledged.
 *
 * @spec TcpConnection!ReceiveAck
 */
function receiveAck(before: Connection, arrived: Segment, context: Context): Transition {
  if (before.state === 'SYN-RECEIVED') return { connection: establish(before, arrived, context) };
  const learned = learn(before, arrived, context);
  const { state, isFinPending } = learned.connection;
  if (isFinPending) return learned;
  const connection = { ...learned.connection, state: afterFinAcked[state] ?? state };
  return { ...learned, connection };
}
