/** Resets (RFC 9293, sections 3.5.2 and 3.5.3), and the end of TIME-WAIT. */
import {
  type Connection,
  type Context,
  newConnection,
  segment,
  type Transition,
} from './connection.ts';
import type { Setting } from './options.ts';
import { endOf, type Segment } from './segment.ts';

/**
 * The reset for a segment that belongs to no connection. It has the sequence number that the
 * segment's sender expects.
 *
 * @spec TcpConnection!Refuse
 */
export function refuse(stray: Segment): Segment {
  return {
    type: 'Reset',
    source: stray.dest,
    dest: stray.source,
    port: stray.port,
    seq: stray.ack,
    ack: endOf(stray),
    window: 0,
    bytes: '',
  };
}

/**
 * Discards both buffers. The user's open or next call reports the reset. A passive open that is not
 * established listens again.
 *
 * @spec TcpConnection!ReceiveReset
 */
export function receiveReset(connection: Connection, setting: Setting): Transition {
  if (connection.state === 'SYN-RECEIVED' && connection.isPassive)
    return { connection: newConnection(connection, 'LISTEN', setting) };
  return { connection: { ...newConnection(connection, 'CLOSED', setting), wasReset: true } };
}

/**
 * The segments that notify the peer of an abort.
 *
 * @spec TcpConnection!Abort
 */
export function abort(connection: Connection, context: Context): readonly Segment[] {
  if (connection.state === 'LISTEN' || connection.state === 'CLOSED') return [];
  return [segment(connection, context, { type: 'Reset', seq: connection.next })];
}

/**
 * All segments of the connection have expired, so its port can be used again.
 *
 * @spec TcpConnection!EndTimeWait
 */
export function endTimeWait(connection: Connection): Connection {
  return { ...connection, state: 'CLOSED' };
}
