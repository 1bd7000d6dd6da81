/**
 * One end of a connection: RFC 9293's transmission control block. Its states are the RFC's own. The right edge of the window
 * stands in the place of SND.WND, SND.WL1 and SND.WL2: receivers here never take it back, so the furthest is the newest.
 */

import type { BlockTaken } from '../lib/client/request-numbers.ts';
import type { Bytes, Effect, NodeId } from '../protocol.ts';
import type { Limits, RetransmissionTime } from './retransmission-time.ts';
import { after, distance, type Name, plus, type Segment } from './segment.ts';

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
  /** Nothing is sent or taken any more. What was received can still be read. */
  | 'CLOSED';

export interface Connection extends Name {
  readonly state: State;
  /** It has waited for its peer, and waits again if the first one was a mistake. */
  readonly isPassive: boolean;
  /** The peer has reset it, and the user has not been told. */
  readonly isBroken: boolean;

  /** SND.UNA: the oldest number that is not acknowledged. */
  readonly acked: number;
  /** SND.NXT: the next number to send. */
  readonly next: number;
  /** The first number that the peer has no room for. */
  readonly edge: number;
  /** What the user has written, from `acked` on. */
  readonly queue: Bytes;
  /** A FIN stands behind the queue. */
  readonly isEnding: boolean;
  readonly time: RetransmissionTime;
  /** SND.NXT at the last timeout, until that is acknowledged. Any segment before it may have been lost too. */
  readonly recover?: number | undefined;

  /** RCV.NXT: the number that is due. */
  readonly expected: number;
  /** The number of the first byte that the user has not read. */
  readonly unread: number;
  readonly buffer: Bytes;
  /** Bytes behind a gap, by their numbers; the end is an empty text. */
  readonly ahead: ReadonlyMap<number, Bytes>;
  /** The peer's FIN is received, and all before it. */
  readonly hasEnded: boolean;
}

export interface Setting {
  readonly hosts: readonly NodeId[];
  /** A receiver has room for so many bytes. */
  readonly bufferBytes: number;
  /** MSS: a segment carries no more. */
  readonly segmentBytes: number;
  /** So much may be written and not acknowledged. */
  readonly queueBytes: number;
  readonly connectionsMax: number;
  /** The initial sequence number of a host's first connection. Default: -2, so that it passes zero. */
  readonly firstNumber?: number;
  /** From one connection of a host to its next, first numbers grow by so much. */
  readonly firstNumberStep: number;
  /** One durable record is written for so many of them. */
  readonly firstNumbersAtOnce: number;
  readonly timeout: Limits;
  /** 2 MSL: no segment lives half as long. */
  readonly timeWait: number;
}

/** Where a step takes place, and when. */
export interface Place {
  readonly self: NodeId;
  readonly setting: Setting;
  /** Undefined until the host has been told the time. */
  readonly now: number | undefined;
}

/** What a user is told: all that there is, and whether it was the last. */
export interface Received {
  readonly bytes: Bytes;
  readonly hasEnded: boolean;
}

export type TcpEffect = Effect<Segment, BlockTaken, Received | null>;

/** What becomes of a connection by one event. */
export interface Turn {
  readonly connection: Connection;
  readonly sends?: readonly Segment[];
  /** The peer waits for an acknowledgement. */
  readonly owes?: boolean;
  /** It has sent its FIN, perhaps once more: TIME-WAIT begins anew. */
  readonly ends?: boolean;
}

/** Until both hosts have said theirs. */
const noNumber = 0;

/** Nothing is sent or received yet. */
export function newConnection(
  { peer, port }: Name,
  state: State,
  { timeout }: Setting,
): Connection {
  return {
    peer,
    port,
    state,
    isPassive: state === 'LISTEN',
    isBroken: false,

    acked: noNumber,
    next: noNumber,
    edge: noNumber,
    queue: '',
    isEnding: false,
    time: { timeout: timeout.least },
    expected: noNumber,
    unread: noNumber,
    buffer: '',
    ahead: new Map(),
    hasEnded: false,
  };
}

/** A SYN takes the first number. */
export function withFirst(connection: Connection, first: number): Connection {
  const next = after(first);
  return { ...connection, acked: first, next, edge: next };
}

/** The first number that there is no room for. */
export function edgeOfRoom({ unread }: Connection, { bufferBytes }: Setting): number {
  return plus(unread, bufferBytes);
}

export function segment(
  connection: Connection,
  { self: source, setting }: Place,
  { type, seq, bytes = '' }: Pick<Segment, 'type' | 'seq'> & Partial<Pick<Segment, 'bytes'>>,
): Segment {
  const { peer: dest, port, expected: ack } = connection;
  const window = distance(ack, edgeOfRoom(connection, setting));
  return { type, source, dest, port, seq, ack, window, bytes };
}
