/** Packets, their encapsulation, and the messages of the control plane. */
import type { Envelope, NodeId } from '../protocol.ts';

/**
 * The client's half of a 5-tuple. The other half, the virtual IP and its port, is the same for all
 * packets.
 */
export interface Endpoint {
  readonly address: NodeId;
  readonly port: number;
}

interface Segment {
  readonly from: Endpoint;
  /** The SYN cookie of the backend that accepted the connection; null in a SYN. */
  readonly cookie: number | null;
}

export type Packet =
  | (Segment & { readonly kind: 'Syn' | 'Fin' })
  | (Segment & { readonly kind: 'Data'; readonly number: number; readonly data: string })
  /**
   * ICMP "packet too big". It comes from a router on the return path, and quotes the connection.
   */
  | (Segment & { readonly kind: 'TooBig'; readonly quoted: Endpoint });

/**
 * The key by which a packet is hashed and tracked. An ICMP error must follow the connection that it
 * quotes (Maglev, section 4.3).
 */
export function flowOf(packet: Packet): string {
  const { address, port } = packet.kind === 'TooBig' ? packet.quoted : packet.from;
  return `${port} ${address}`;
}

/** One version of the set of backends. */
export interface Pool {
  readonly generation: number;
  /** The backends that get new connections, sorted. Never empty. */
  readonly active: readonly NodeId[];
  /** `active` of the generation before. */
  readonly previous: readonly NodeId[];
  /**
   * The active and the draining backends, each with the generation since which it has been a member
   * without a break.
   */
  readonly members: readonly { readonly backend: NodeId; readonly joined: number }[];
}

export function firstPool(backends: readonly NodeId[]): Pool {
  const active = backends.toSorted();
  const members = active.map((backend) => ({ backend, joined: 1 }));
  return { generation: 1, active, previous: active, members };
}

type Of<Type extends string, Content = unknown> = Envelope & { readonly type: Type } & Content;

/**
 * A packet inside a tunnel header, as with GRE. The client's address stays intact, so the backend
 * can answer it directly.
 */
export type Encapsulated = Of<
  'Encapsulated',
  {
    readonly packet: Packet;
    /** The flow's owner before the last pool change, for daisy chaining. */
    readonly previous: NodeId | null;
    /** The generation of the pool from which the backend was chosen. */
    readonly generation: number;
  }
>;

export type Answer =
  | Of<'SynAck', { readonly port: number; readonly cookie: number }>
  | Of<'Reply', { readonly port: number; readonly number: number; readonly data: string }>
  | Of<'Reset', { readonly port: number; readonly number: number }>;

export type Message =
  | Of<'Inbound', { readonly packet: Packet }>
  | Of<'Routed', { readonly packet: Packet }>
  | Encapsulated
  | Answer
  | Of<'Announce'>
  | Of<'Poll', { readonly generation: number }>
  | Of<'Pool', { readonly pool: Pool }>
  | Of<'Probe'>
  | Of<'Healthy'>;

/** The node that receives the packets for the virtual IP. */
export const routerName = 'router';

/** The node that owns the pool. */
export const controllerName = 'controller';
