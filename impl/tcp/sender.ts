/**
 * The sending half of a connection. What the window admits is sent at once. As long as anything is not acknowledged, a timer
 * runs, and the oldest segment is sent again when it fires. After that, each partial acknowledgement retransmits the next
 * segment, as in RFC 6582. Otherwise every lost segment would cost a timeout of its own, each twice as long as the last.
 */
import type { Bytes } from '../protocol.ts';
import type { Connection, Place, State, Turn } from './connection.ts';
import { segment } from './connection.ts';
import { afterRoundTrip, afterTimeout } from './retransmission-time.ts';
import { after, distance, laterOf, lengthOf, plus, type Segment } from './segment.ts';

/** @spec TcpStream!Write */
export function write(connection: Connection, bytes: Bytes): Connection {
  return { ...connection, queue: connection.queue + bytes };
}

const afterClose: { readonly [S in State]?: State } = {
  ESTABLISHED: 'FIN-WAIT-1',
  'CLOSE-WAIT': 'LAST-ACK',
};

/**
 * No more is written. What the peer writes can still be read.
 *
 * @spec TcpStream!Close
 * @spec TcpConnection!Close
 */
export function close(connection: Connection): Connection {
  const state = afterClose[connection.state];
  return state === undefined ? connection : { ...connection, state, isEnding: true };
}

export function isWaiting({ acked, next, queue, isEnding }: Connection): boolean {
  return acked !== next || queue !== '' || isEnding;
}

/** How many numbers may be used from `acked` on. Congestion control has its place here: a second limit. */
function allowance({ acked, edge, queue, isEnding }: Connection): number {
  return Math.min(distance(acked, edge), queue.length + (isEnding ? 1 : 0));
}

/**
 * @spec TcpStream!Send
 * @spec TcpConnection!Send
 */
export function send(connection: Connection, place: Place): Turn {
  const sends: Segment[] = [];
  const limit = allowance(connection);
  let at = distance(connection.acked, connection.next);
  while (at < limit) {
    const next = segmentAt(connection, place, at, limit - at);
    sends.push(next);
    at += lengthOf(next);
  }
  if (sends.length === 0) return { connection };
  const next = plus(connection.acked, at);
  const { measured = place.now === undefined ? undefined : { end: next, since: place.now } } =
    connection.time;
  const time = { ...connection.time, ...(measured && { measured }) };
  return { connection: { ...connection, next, time }, sends };
}

function segmentAt(connection: Connection, place: Place, at: number, length: number): Segment {
  const bytes = connection.queue.slice(at, at + Math.min(length, place.setting.segmentBytes));
  const seq = plus(connection.acked, at);
  return segment(connection, place, { type: bytes === '' ? 'Fin' : 'Data', seq, bytes });
}

function oldest(connection: Connection, place: Place): Segment {
  const { state, acked: seq, next } = connection;
  if (state === 'SYN-SENT') return segment(connection, place, { type: 'Syn', seq });
  if (state === 'SYN-RECEIVED') return segment(connection, place, { type: 'SynAck', seq });
  return segmentAt(connection, place, 0, distance(seq, next));
}

/**
 * The window is closed. One byte more than it admits makes the peer say where it is now, since what it said may be lost.
 *
 * @spec TcpStream!Probe
 */
export function probe(connection: Connection): Connection {
  return { ...connection, next: after(connection.next) };
}

/** @spec TcpStreamProperties!Resend */
export function resend(connection: Connection, place: Place): Turn {
  const asked = connection.acked === connection.next ? probe(connection) : connection;
  const time = afterTimeout(connection.time, place.setting.timeout);
  return { connection: { ...asked, time, recover: asked.next }, sends: [oldest(asked, place)] };
}

const isClosed = ({ acked, edge }: Connection) => distance(acked, edge) <= 0;

/**
 * An acknowledgement of something that was sent. An old one changes nothing.
 *
 * @spec TcpStream!Learn
 */
export function learn(connection: Connection, { ack, window }: Segment, place: Place): Turn {
  const { acked, queue, isEnding, recover } = connection;
  const count = Math.max(0, distance(acked, ack));
  const isRecovering = recover !== undefined && distance(plus(acked, count), recover) > 0;
  const learned = {
    ...timed(connection, ack, place),
    acked: plus(acked, count),
    edge: laterOf(connection.edge, plus(ack, window)),
    queue: queue.slice(count),
    isEnding: isEnding && count <= queue.length,
    recover: isRecovering ? recover : undefined,
  };
  // The peer had no room for the probe, and now it has.
  const isOpening = isClosed(connection) && !isClosed(learned) && learned.acked !== learned.next;
  const isPartial = isRecovering && count > 0;
  if (!isOpening && !isPartial) return { connection: learned, sends: [] };
  // Karn's rule. Later segments are acknowledged only after this one, so they give no sample either.
  const { measured: _, ...time } = learned.time;
  return { connection: { ...learned, time }, sends: [oldest(learned, place)] };
}

function timed(connection: Connection, ack: number, { now, setting }: Place): Connection {
  const { measured } = connection.time;
  if (measured === undefined || now === undefined) return connection;
  if (distance(measured.end, ack) < 0) return connection;
  const time = afterRoundTrip(connection.time, now - measured.since, setting.timeout);
  return { ...connection, time };
}
