/**
 * The three-way handshake (RFC 9293, sections 3.5 and 3.10). An end is established only when the
 * peer has acknowledged its initial sequence number, so an old duplicate SYN cannot open a
 * connection.
 */
import { open } from './congestion.ts';
import {
  type Connection,
  type Context,
  newConnection,
  type Socket,
  segment,
  type Transition,
  withIsn,
} from './connection.ts';
import type { Setting } from './options.ts';
import { receiveReset, refuse } from './reset.ts';
import { plus, type Segment } from './segment.ts';
import { learn } from './sender.ts';

/** @spec TcpConnection!Connect */
export function connect(socket: Socket, isn: number, context: Context): Transition {
  const connection = withIsn(newConnection(socket, 'SYN-SENT', context.setting), isn);
  return { connection, sends: [segment(connection, context, { type: 'Syn', seq: isn })] };
}

/**
 * A passive open. The ISN is chosen when a SYN arrives.
 *
 * @spec TcpConnection!Listen
 */
export function listen(socket: Socket, setting: Setting): Connection {
  return newConnection(socket, 'LISTEN', setting);
}

/**
 * A SYN arrives in LISTEN, or in SYN-SENT for a simultaneous open. The connection has its ISN by
 * now.
 *
 * @spec TcpConnection!ReceiveSyn
 */
export function receiveSyn(before: Connection, syn: Segment, context: Context): Transition {
  const expected = plus(syn.seq, 1);
  const connection: Connection = {
    ...before,
    state: 'SYN-RECEIVED',
    expected,
    unread: expected,
    edge: plus(before.next, syn.window),
  };
  const synAck = segment(connection, context, { type: 'SynAck', seq: before.acked });
  return { connection, sends: [synAck] };
}

/** @spec TcpConnection!ReceiveSynAck */
function receiveSynAck(before: Connection, synAck: Segment, context: Context): Transition {
  const expected = plus(synAck.seq, 1);
  const connection = establish({ ...before, expected, unread: expected }, synAck, context);
  return { connection, needsAck: true };
}

/**
 * The peer has acknowledged the SYN. If that timed out, data starts with three times the initial
 * RTO (RFC 6298, section 5.7).
 */
export function establish(before: Connection, arrived: Segment, context: Context): Connection {
  const { least, most } = context.setting.timeout;
  const wasSynLost = before.recover !== undefined;
  return {
    ...learn(before, arrived, context).connection,
    state: 'ESTABLISHED',
    time: { timeout: wasSynLost ? Math.min(most, 3 * least) : least },
    congestion: before.congestionControl && open(wasSynLost, context),
  };
}

/** A segment that acknowledges anything but the SYN belongs to an earlier connection. */
export function arriveInSynSent(
  connection: Connection,
  arrived: Segment,
  context: Context,
): Transition | undefined {
  if (arrived.type === 'Syn') return receiveSyn(connection, arrived, context);
  const acksSyn = arrived.ack === connection.next;
  if (arrived.type === 'Reset')
    return acksSyn ? receiveReset(connection, context.setting) : undefined;
  if (!acksSyn) return { connection, sends: [refuse(arrived)] };
  return arrived.type === 'SynAck' ? receiveSynAck(connection, arrived, context) : undefined;
}
