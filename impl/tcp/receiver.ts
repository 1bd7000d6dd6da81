/** The receiving half of a connection: reassembly of the byte stream, within the receive window. */
import { withEntry, without } from '../lib/collections/sorted-map.ts';
import {
  type Connection,
  type Context,
  type Received,
  receiveEdge,
  type State,
  segment,
} from './connection.ts';
import type { Setting } from './options.ts';
import { distance, endOf, plus, type Segment } from './segment.ts';

/**
 * Whether the segment overlaps or touches the receive window. Those of earlier connections rarely
 * do.
 */
export function isAcceptable(connection: Connection, arrived: Segment, setting: Setting): boolean {
  return (
    distance(connection.expected, endOf(arrived)) >= 0 &&
    distance(arrived.seq, receiveEdge(connection, setting)) >= 0
  );
}

const afterFin: { readonly [S in State]?: State } = {
  ESTABLISHED: 'CLOSE-WAIT',
  'FIN-WAIT-1': 'CLOSING',
  'FIN-WAIT-2': 'TIME-WAIT',
};

/**
 * Each out-of-order byte has its own entry, so overlapping segments need no care, and the window
 * bounds the memory.
 *
 * @spec TcpStream!Receive
 * @spec TcpConnection!Receive
 */
export function receive(connection: Connection, arrived: Segment, setting: Setting): Connection {
  if (connection.hasEnded) return connection;
  let { expected, buffer, outOfOrder } = connection;
  let hasEnded = false;
  function deliver(item: string): void {
    outOfOrder = without(outOfOrder, expected);
    buffer += item;
    hasEnded = item === '';
    expected = plus(expected, 1);
  }
  const edge = receiveEdge(connection, setting);
  let number = arrived.seq;
  for (const item of arrived.type === 'Fin' ? [''] : arrived.bytes.split('')) {
    if (distance(number, edge) <= 0) break;
    if (number === expected) deliver(item);
    else if (distance(expected, number) > 0) outOfOrder = withEntry(outOfOrder, number, item);
    number = plus(number, 1);
  }
  while (outOfOrder.has(expected)) deliver(outOfOrder.get(expected) as string);
  const state = (hasEnded ? afterFin[connection.state] : undefined) ?? connection.state;
  return { ...connection, state, expected, buffer, hasEnded, outOfOrder };
}

/**
 * After a zero-window probe, SND.NXT is beyond the peer's window. The ACK then carries the edge,
 * which the peer accepts.
 *
 * @spec TcpStream!Acknowledge
 */
export function acknowledge(connection: Connection, context: Context): Segment {
  const { next, edge } = connection;
  return segment(connection, context, { type: 'Ack', seq: distance(next, edge) < 0 ? edge : next });
}

/**
 * Takes the whole receive buffer. Undefined if the user has to wait.
 *
 * @spec TcpStream!Read
 */
export function read(connection: Connection): [Received, Connection] | undefined {
  const { buffer: bytes, hasEnded, expected: unread } = connection;
  if (bytes === '' && !hasEnded) return undefined;
  return [
    { bytes, hasEnded },
    { ...connection, buffer: '', unread },
  ];
}
