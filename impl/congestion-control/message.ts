/** Numbered packets, their cumulative acknowledgements, and the checksum of a transfer. */

import type { BlockTaken } from '../lib/client/request-numbers.ts';
import type { Bytes, Effect, Envelope, NodeId } from '../protocol.ts';

export interface Packet extends Envelope {
  readonly type: 'Packet';
  /** The client. `source` is the last hop. */
  readonly sender: NodeId;
  /** A client takes a higher number after a crash or after giving up. */
  readonly connection: number;
  /** From 1 in each connection. */
  readonly number: number;
  readonly bytes: Bytes;
  /** The ECN mark: the packet met a long queue. */
  readonly marked: boolean;
}

export interface Ack extends Envelope {
  readonly type: 'Ack';
  readonly connection: number;
  /** All packets up to this number have arrived. */
  readonly acked: number;
  /** The ECN echo: the packet that caused this ACK was marked. */
  readonly marked: boolean;
  /** The checksum of the connection's bytes up to `acked`. */
  readonly checksum: number;
}

export type Message = Packet | Ack;

export interface Transferred {
  readonly checksum: number;
}

export type Effects = Effect<Message, BlockTaken, Transferred>;

export const emptyChecksum = 0x811c9dc5;

/** FNV-1a, continued from `before`. It detects corruption, but not forgery. */
export function checksumOf(bytes: Bytes, before = emptyChecksum): number {
  let sum = before;
  for (let at = 0; at < bytes.length; at++) sum = Math.imul(sum ^ bytes.charCodeAt(at), 0x01000193);
  return sum;
}
