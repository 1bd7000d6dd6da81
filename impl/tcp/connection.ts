/**
 * One end of a connection: the transmission control block of RFC 9293. The right edge of the send
 * window replaces SND.WND, SND.WL1 and SND.WL2. These receivers never shrink their window, so the
 * furthest edge is the newest.
 */
import type { Window } from '../congestion-control/controller.ts';
import type { BlockTaken } from '../lib/client/request-numbers.ts';
import type { RetransmissionTime } from '../lib/retransmission-time.ts';
import type { Bytes, Effect, NodeId } from '../protocol.ts';
import type { ControllerName, Setting } from './options.ts';
import { distance, plus, type Segment, type SocketId } from './segment.ts';

export type State =
  | 'LISTEN'
  | 'SYN-SENT'
  | 'SYN-RECEIVED'
  | 'ESTABLISHED'
  | 'FIN-WAIT-1'
  | 'FIN-WAIT-2'
  | 'CLOSE-WAIT'
  | 'CLOSING'
  | 'LAST-ACK'
  | 'TIME-WAIT'
  /** Received bytes can still be read. */
  | 'CLOSED';

export interface Socket extends SocketId {
  /** Overrides the host's option for this connection, as TCP_CONGESTION does in Linux. */
  readonly congestionControl?: ControllerName | undefined;
}

export interface Connection extends Socket {
  readonly state: State;
  /** The connection began in LISTEN, and returns there if its handshake is reset. */
  readonly isPassive: boolean;
  /** The peer has reset the connection, and the user has not been notified. */
  readonly wasReset: boolean;

  /** SND.UNA: the oldest unacknowledged sequence number. */
  readonly acked: number;
  /** SND.NXT: the first sequence number that was never sent. */
  readonly next: number;
  /** The first sequence number beyond the peer's receive window. */
  readonly edge: number;
  /** The send buffer: the written bytes from `acked` on. */
  readonly queue: Bytes;
  /** A FIN follows the queue, and is not yet acknowledged. */
  readonly isFinPending: boolean;
  readonly time: RetransmissionTime;
  /** SND.NXT at the last timeout or fast retransmit, until that is acknowledged (RFC 6582). */
  readonly recover?: number | undefined;
  /** Absent during the handshake, and without a controller. */
  readonly congestion?: Congestion | undefined;

  /** RCV.NXT: the next sequence number in order. */
  readonly expected: number;
  /** The sequence number of the first byte that the user has not read. */
  readonly unread: number;
  /** The receive buffer: the bytes from `unread` to `expected`. */
  readonly buffer: Bytes;
  /** Bytes after a gap, by sequence number. A FIN is an empty text. */
  readonly outOfOrder: ReadonlyMap<number, Bytes>;
  /** The peer's FIN and all bytes before it have arrived. */
  readonly hasEnded: boolean;
}

export interface Congestion {
  /** In segments of the MSS. */
  readonly window: Window;
  /** `recovery` follows a fast retransmit, and `timeout` a retransmission timeout. */
  readonly phase: 'open' | 'recovery' | 'timeout';
  /** Duplicate ACKs. Each shows that a segment has left the network, and so admits another. */
  readonly duplicates: number;
  /**
   * The number of bytes before SND.NXT that a timeout declared lost, and that are not yet
   * retransmitted.
   */
  readonly lost: number;
  /** Acknowledged bytes that do not yet make a full segment (RFC 3465). */
  readonly ackedBytes: number;
  /** The time of the last acknowledgement of new data. */
  readonly lastAck: number | undefined;
}

/** The host on which a step takes place. */
export interface Context {
  readonly self: NodeId;
  readonly setting: Setting;
  /** Undefined until the first `clock` input. */
  readonly now: number | undefined;
}

/** The result of a read: the whole receive buffer, and whether the stream ends with it. */
export interface Received {
  readonly bytes: Bytes;
  readonly hasEnded: boolean;
}

export type TcpEffect = Effect<Segment, BlockTaken, Received | null>;

/** The result of one event at a connection. */
export interface Transition {
  readonly connection: Connection;
  readonly sends?: readonly Segment[];
  readonly needsAck?: boolean;
  /** An acceptable FIN has arrived. A retransmitted one restarts TIME-WAIT. */
  readonly hasFin?: boolean;
}

/** The value of sequence numbers that the handshake has not yet set. */
const noNumber = 0;

export function newConnection(socket: Socket, state: State, setting: Setting): Connection {
  return {
    peer: socket.peer,
    port: socket.port,
    congestionControl: socket.congestionControl ?? setting.congestionControl,
    state,
    isPassive: state === 'LISTEN',
    wasReset: false,

    acked: noNumber,
    next: noNumber,
    edge: noNumber,
    queue: '',
    isFinPending: false,
    time: { timeout: setting.timeout.least },

    expected: noNumber,
    unread: noNumber,
    buffer: '',
    outOfOrder: new Map(),
    hasEnded: false,
  };
}

/** The SYN takes the initial sequence number. */
export function withIsn(connection: Connection, isn: number): Connection {
  const next = plus(isn, 1);
  return { ...connection, acked: isn, next, edge: next };
}

/** FlightSize: the bytes that are sent and not acknowledged. */
export function flightOf({ acked, next }: Connection): number {
  return distance(acked, next);
}

/** The first sequence number beyond this end's receive window. */
export function receiveEdge({ unread }: Connection, { bufferBytes }: Setting): number {
  return plus(unread, bufferBytes);
}

/** A segment with the connection's current acknowledgement and window. */
export function segment(
  connection: Connection,
  { self: source, setting }: Context,
  { type, seq, bytes = '' }: Pick<Segment, 'type' | 'seq'> & Partial<Pick<Segment, 'bytes'>>,
): Segment {
  const { peer: dest, port, expected: ack } = connection;
  const window = distance(ack, receiveEdge(connection, setting));
  return { type, source, dest, port, seq, ack, window, bytes };
}
