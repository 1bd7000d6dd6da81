/** Packets and frames, after RFC 9000, sections 12 and 19. A packet carries one frame. */
import type { Bytes, Envelope, NodeId } from '../protocol.ts';

/** Packet numbers, with both ends included. */
export type Range = readonly [low: number, high: number];

export interface StreamFrame {
  readonly type: 'Stream';
  readonly stream: number;
  readonly offset: number;
  readonly data: Bytes;
}

/**
 * MAX_STREAM_DATA and MAX_DATA together. Both limits are absolute, so a late or repeated frame does
 * no harm.
 */
export interface CreditFrame {
  readonly type: 'Credit';
  readonly stream: number;
  readonly limit: number;
  readonly totalLimit: number;
}

/** An unreliable datagram (RFC 9221) with the application's latest state. */
export interface SnapshotFrame {
  readonly type: 'Snapshot';
  readonly sequence: number;
  readonly value: string;
}

/** The frames that count against the congestion window until they are acknowledged or lost. */
export type TrackedFrame = StreamFrame | CreditFrame | SnapshotFrame | { readonly type: 'Ping' };

export type Frame =
  | TrackedFrame
  | { readonly type: 'Ack'; readonly ranges: readonly Range[] }
  | { readonly type: 'PathChallenge' | 'PathResponse'; readonly token: number };

interface Header extends Envelope {
  /** The connection ID. It names the connection whatever the addresses are. */
  readonly connection: number;
  /** The client's address: the source of its packets, and the destination of the server's. */
  readonly path: number;
}

export interface Packet extends Header {
  readonly type: 'Packet';
  readonly number: number;
  readonly frame: Frame;
}

/**
 * The answer to a packet of an earlier connection (section 10.3). It is smaller than any packet, so
 * it amplifies nothing.
 */
export interface StatelessReset extends Header {
  readonly type: 'StatelessReset';
}

export type Message = Packet | StatelessReset;

export const peerOf = (node: NodeId): NodeId => (node === 'client' ? 'server' : 'client');

/**
 * The size of a packet with this frame: 21 bytes of header and frame type, 8 for each number, and
 * the payload.
 */
export function bytesOf(frame: Frame): number {
  const header = 21;
  switch (frame.type) {
    case 'Ping':
      return header;
    case 'Stream':
      return header + 16 + frame.data.length;
    case 'Credit':
      return header + 24;
    case 'Snapshot':
      return header + 8 + frame.value.length;
    case 'Ack':
      return header + 16 * frame.ranges.length;
    default:
      return header + 8;
  }
}
