/**
 * The sending half of a connection. It sends at once what the receive window and the congestion
 * window admit. A loss is repaired by fast retransmit or by the retransmission timer. Either
 * repairs a whole window: otherwise every lost segment would cost a timeout of its own, each twice
 * as long as the last.
 */
import { afterRetransmission, afterRoundTrip, afterTimeout } from '../lib/retransmission-time.ts';
import type { Bytes } from '../protocol.ts';
import {
  ack,
  congestionLimit,
  dupAck,
  fastRetransmit,
  idleRestart,
  isControlled,
  isLoss,
  timeout,
} from './congestion.ts';
import {
  type Connection,
  type Context,
  flightOf,
  type State,
  segment,
  type Transition,
} from './connection.ts';
import type { Setting } from './options.ts';
import { distance, laterOf, lengthOf, plus, type Segment } from './segment.ts';

/** @spec TcpStream!Write */
export function write(connection: Connection, bytes: Bytes): Connection {
  return { ...connection, queue: connection.queue + bytes };
}

const afterClose: { readonly [S in State]?: State } = {
  ESTABLISHED: 'FIN-WAIT-1',
  'CLOSE-WAIT': 'LAST-ACK',
};

/**
 * A half-close: the peer's bytes can still be read.
 *
 * @spec TcpStream!Close
 * @spec TcpConnection!Close
 */
export function close(connection: Connection): Connection {
  const state = afterClose[connection.state];
  return state === undefined ? connection : { ...connection, state, isFinPending: true };
}

/** Whether anything is unsent or unacknowledged, so that the retransmission timer must run. */
export function needsTimer({ acked, next, queue, isFinPending }: Connection): boolean {
  return acked !== next || queue !== '' || isFinPending;
}

/** The number of sequence numbers from SND.UNA on that may be in flight. */
function sendLimit(connection: Connection, setting: Setting): number {
  const { acked, edge, queue, isFinPending } = connection;
  const written = queue.length + (isFinPending ? 1 : 0);
  return Math.min(written, distance(acked, edge), congestionLimit(connection, setting));
}

/**
 * Bytes that a timeout declared lost go first.
 *
 * @spec TcpStream!Send
 * @spec TcpConnection!Send
 * @spec TcpCongestion!Send
 */
export function send(before: Connection, context: Context): Transition {
  const connection = idleRestart(before, context);
  const { congestion } = connection;
  const flight = flightOf(connection);
  const limit = sendLimit(connection, context.setting);
  const sends: Segment[] = [];
  let offset = flight - (congestion?.lost ?? 0);
  while (offset < limit) {
    const next = segmentAt(connection, context, offset, limit - offset);
    sends.push(next);
    offset += lengthOf(next);
  }
  if (sends.length === 0) return { connection: before };
  const lost = Math.max(0, flight - offset);
  const sent = congestion ? { ...connection, congestion: { ...congestion, lost } } : connection;
  return { connection: offset > flight ? advanced(sent, offset, context) : sent, sends };
}

/** New data is in flight. Its last segment is timed, unless another one already is. */
function advanced(connection: Connection, flight: number, { now }: Context): Connection {
  const { acked, time } = connection;
  const next = plus(acked, flight);
  if (time.measured !== undefined || now === undefined) return { ...connection, next };
  return { ...connection, next, time: { ...time, measured: { end: next, since: now } } };
}

function segmentAt(
  connection: Connection,
  context: Context,
  offset: number,
  length: number,
): Segment {
  const end = offset + Math.min(length, context.setting.segmentBytes);
  const bytes = connection.queue.slice(offset, end);
  const seq = plus(connection.acked, offset);
  return segment(connection, context, { type: bytes === '' ? 'Fin' : 'Data', seq, bytes });
}

function oldest(connection: Connection, context: Context): Segment {
  const { state, acked: seq } = connection;
  if (state === 'SYN-SENT') return segment(connection, context, { type: 'Syn', seq });
  if (state === 'SYN-RECEIVED') return segment(connection, context, { type: 'SynAck', seq });
  return segmentAt(connection, context, 0, flightOf(connection));
}

/**
 * Sends the oldest unacknowledged segment again.
 *
 * @spec TcpConnection!Retransmit
 */
function retransmit(connection: Connection, context: Context): Transition {
  const time = afterRetransmission(connection.time);
  return { connection: { ...connection, time }, sends: [oldest(connection, context)] };
}

/**
 * A zero-window probe: one byte beyond the window makes the peer repeat a window update that may
 * have been lost.
 *
 * @spec TcpStream!Probe
 */
function probe(connection: Connection, context: Context): Transition {
  return retransmit({ ...connection, next: plus(connection.acked, 1) }, context);
}

const isZeroWindow = ({ acked, edge }: Connection): boolean => distance(acked, edge) <= 0;

/**
 * The retransmission timer has expired. With a zero window it serves as the persist timer, and is
 * no sign of congestion.
 */
export function expire(before: Connection, context: Context): Transition {
  const connection = { ...before, time: afterTimeout(before.time, context.setting.timeout) };
  if (isZeroWindow(connection)) return probe(connection, context);
  const recovering = { ...connection, recover: connection.next };
  if (!isControlled(before)) return retransmit(recovering, context);
  return { connection: { ...recovering, congestion: timeout(before, context.setting) } };
}

/**
 * Processes the acknowledgement and the window of an acceptable segment. A stale one changes
 * nothing.
 *
 * @spec TcpStream!Learn
 */
export function learn(before: Connection, arrived: Segment, context: Context): Transition {
  const { setting } = context;
  if (isControlled(before) && isDuplicate(before, arrived)) {
    if (isLoss(before, setting)) return retransmit(fastRetransmit(before, setting), context);
    return { connection: { ...before, congestion: dupAck(before, setting) } };
  }
  const count = distance(before.acked, arrived.ack);
  const connection = {
    ...(count > 0 ? acknowledged(sampled(before, arrived, context), count, context) : before),
    edge: laterOf(before.edge, plus(arrived.ack, arrived.window)),
  };
  // The peer discarded the probe, and now has room for it.
  const isReopened = isZeroWindow(before) && !isZeroWindow(connection) && flightOf(connection) > 0;
  // A partial ACK shows the next loss (RFC 6582). In slow start after a timeout, `send` retransmits
  // instead.
  const isPartial =
    count > 0 && connection.recover !== undefined && connection.congestion?.phase !== 'timeout';
  return isReopened || isPartial ? retransmit(connection, context) : { connection };
}

/**
 * RFC 5681, section 2. Data, a window update and the answer to a probe are no sign of a gap at the
 * receiver.
 */
function isDuplicate(connection: Connection, arrived: Segment): boolean {
  if (arrived.type !== 'Ack' || arrived.ack !== connection.acked) return false;
  const isSameWindow = plus(arrived.ack, arrived.window) === connection.edge;
  return isSameWindow && arrived.window > 0 && flightOf(connection) > 0;
}

function acknowledged(connection: Connection, count: number, context: Context): Connection {
  const { queue, isFinPending, recover } = connection;
  const acked = plus(connection.acked, count);
  return {
    ...connection,
    acked,
    queue: queue.slice(count),
    isFinPending: isFinPending && count <= queue.length,
    recover: recover !== undefined && distance(acked, recover) > 0 ? recover : undefined,
    congestion: isControlled(connection) ? ack(connection, count, context) : undefined,
  };
}

/** Takes an RTT sample if the timed segment is acknowledged. */
function sampled(connection: Connection, arrived: Segment, { now, setting }: Context): Connection {
  const { measured } = connection.time;
  if (measured === undefined || now === undefined) return connection;
  if (distance(measured.end, arrived.ack) < 0) return connection;
  const time = afterRoundTrip(connection.time, now - measured.since, setting.timeout, 1);
  return { ...connection, time };
}
