/**
 * Congestion control for a byte stream: RFC 5681, with the fast recovery of RFC 6582. This file
 * decides when the congestion window changes, and a controller of impl/congestion-control decides
 * by how much. Fast recovery does not inflate the window. It counts duplicate ACKs instead, which
 * admits the same segments and includes limited transmit (RFC 3042).
 */
import { afterIdle, type Controller, initialWindow } from '../congestion-control/controller.ts';
import { cubic } from '../congestion-control/cubic.ts';
import { newReno } from '../congestion-control/new-reno.ts';
import { type Congestion, type Connection, type Context, flightOf } from './connection.ts';
import { defaults, type Setting } from './options.ts';
import { distance } from './segment.ts';

/** An established connection with a controller. */
type Controlled = Connection & { readonly congestion: Congestion };

export function isControlled(connection: Connection): connection is Controlled {
  return connection.congestion !== undefined;
}

const controllerOf = ({ congestionControl }: Connection): Controller =>
  congestionControl === 'cubic' ? cubic : newReno;

const initialOf = (setting: Setting): number =>
  setting.initialWindow ?? initialWindow(setting.segmentBytes);

const thresholdOf = ({ duplicateThreshold = defaults.duplicateThreshold }: Setting): number =>
  duplicateThreshold;

const segmentsIn = (bytes: number, { segmentBytes }: Setting): number =>
  Math.ceil(bytes / segmentBytes);

/**
 * The state after the handshake. If the SYN timed out, the initial window is one segment (RFC 5681,
 * section 3.1).
 *
 * @spec TcpCongestion!Open
 */
export function open(wasSynLost: boolean, { setting, now }: Context): Congestion {
  const cwnd = wasSynLost ? 1 : initialOf(setting);
  const window = { cwnd, ssthresh: Number.MAX_SAFE_INTEGER, credit: 0 };
  return { window, phase: 'open', duplicates: 0, lost: 0, ackedBytes: 0, lastAck: now };
}

/** The number of bytes from SND.UNA on that the congestion window admits. */
export function congestionLimit({ congestion }: Connection, { segmentBytes }: Setting): number {
  if (congestion === undefined) return Number.POSITIVE_INFINITY;
  return (Math.floor(congestion.window.cwnd) + congestion.duplicates) * segmentBytes;
}

/**
 * `count` more bytes are acknowledged.
 *
 * @spec TcpCongestion!Ack
 */
export function ack(connection: Controlled, count: number, context: Context): Congestion {
  const { congestion, acked, recover } = connection;
  const { phase, duplicates } = congestion;
  const lost = Math.min(congestion.lost, flightOf(connection) - count);
  const after = { ...congestion, lost, duplicates: 0, lastAck: context.now };
  const unrecovered = recover === undefined ? -1 : distance(acked, recover) - count;
  if (phase === 'recovery') {
    if (unrecovered <= 0) return { ...after, phase: 'open' };
    const left = duplicates + 1 - segmentsIn(count, context.setting);
    return { ...after, duplicates: Math.max(0, left) };
  }
  // Needless retransmissions after a timeout cause duplicate ACKs of `recover` itself (RFC 6582,
  // section 4).
  return {
    ...after,
    ...grown(connection, count, context),
    phase: unrecovered < 0 ? 'open' : phase,
  };
}

/**
 * A window grows only while it is full, and only for whole segments, so that a receiver gains
 * nothing by dividing its ACKs.
 */
function grown(connection: Controlled, count: number, context: Context): Partial<Congestion> {
  const { segmentBytes, tickMillis = 1 } = context.setting;
  const { window, lost, ackedBytes } = connection.congestion;
  if (flightOf(connection) - lost <= (Math.floor(window.cwnd) - 1) * segmentBytes) return {};
  const bytes = ackedBytes + count;
  if (bytes < segmentBytes) return { ackedBytes: bytes };
  const sample = {
    count: Math.floor(bytes / segmentBytes),
    now: (context.now ?? 0) * tickMillis,
    trip: (connection.time.smoothed?.trip ?? 0) * tickMillis,
  };
  return {
    window: controllerOf(connection).grow(window, sample),
    ackedBytes: bytes % segmentBytes,
  };
}

/** Segments that duplicate ACKs admitted beyond the window do not count (RFC 5681, section 3.2). */
function reduced(connection: Controlled, setting: Setting): Congestion['window'] {
  const { window } = connection.congestion;
  const flight = Math.min(window.cwnd, segmentsIn(flightOf(connection), setting));
  return controllerOf(connection).reduce(window, flight);
}

/** Whether one more duplicate ACK shows a loss. */
export function isLoss({ congestion }: Controlled, setting: Setting): boolean {
  return congestion.phase === 'open' && congestion.duplicates + 1 === thresholdOf(setting);
}

/**
 * The count is limited, or a receiver could open the window with ACKs that no segment caused.
 *
 * @spec TcpCongestion!DupAck
 */
export function dupAck(connection: Controlled, setting: Setting): Congestion {
  const { congestion } = connection;
  if (congestion.phase === 'timeout') return congestion;
  const limit = Math.max(thresholdOf(setting), segmentsIn(flightOf(connection), setting));
  return { ...congestion, duplicates: Math.min(congestion.duplicates + 1, limit) };
}

/** @spec TcpCongestion!FastRetransmit */
export function fastRetransmit(connection: Controlled, setting: Setting): Connection {
  const congestion: Congestion = {
    ...connection.congestion,
    window: reduced(connection, setting),
    phase: 'recovery',
    duplicates: thresholdOf(setting),
  };
  return { ...connection, congestion, recover: connection.next };
}

/**
 * All bytes in flight count as lost, and are retransmitted in slow start. The threshold is reduced
 * once for each window, and again if a retransmission of fast recovery is lost (RFC 5681, section
 * 4.3).
 *
 * @spec TcpCongestion!Timeout
 */
export function timeout(connection: Controlled, setting: Setting): Congestion {
  const { congestion, recover } = connection;
  const isNewLoss = recover === undefined || congestion.phase === 'recovery';
  const window = isNewLoss ? reduced(connection, setting) : congestion.window;
  return {
    ...congestion,
    window: controllerOf(connection).restart(window),
    phase: 'timeout',
    duplicates: 0,
    lost: flightOf(connection),
  };
}

/**
 * After more than an RTO with nothing in flight, the window is out of date and would be sent as one
 * burst.
 *
 * @spec TcpCongestion!IdleRestart
 */
export function idleRestart(connection: Connection, { now, setting }: Context): Connection {
  const { congestion, time } = connection;
  if (congestion?.lastAck === undefined || now === undefined) return connection;
  if (flightOf(connection) > 0 || now - congestion.lastAck <= time.timeout) return connection;
  const window = afterIdle(congestion.window, initialOf(setting));
  return { ...connection, congestion: { ...congestion, window } };
}
