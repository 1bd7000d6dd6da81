/** The state of one end of a connection, and the result of a step on it. */
import type { Bytes, NodeId } from '../protocol.ts';
import type { Alert, ClientHello, Group, Handshake, TlsRecord } from './message.ts';

export interface Setting {
  /** The key exchange groups, in order of preference. */
  readonly groups: readonly Group[];
  readonly clients: readonly NodeId[];
  readonly servers: readonly NodeId[];
  /** The time at a node's start, in days. */
  readonly today: number;
  /** The most connections of a node, and the most tickets. */
  readonly capacity: number;
  /** The most data that an application may leave unread. */
  readonly unreadBytes: number;
  /** The most data in one record (section 5.1). */
  readonly recordBytes: number;
  /** The records after which a key is updated (section 5.5). */
  readonly recordsPerKey: number;
  /** The idle timeout. Undefined disables it. */
  readonly idleTicks?: number;
  /** A bound for exhaustive runs: the most handshakes that a server answers. */
  readonly handshakesMax?: number;
  /** Default size of a block of numbers: impl/lib/client/request-numbers.ts. */
  readonly numbersAtOnce?: number;
}

/** A certificate that a server has, with its private key. */
export interface Credential {
  readonly name: string;
  readonly chain: readonly Bytes[];
  readonly key: Bytes;
  /** The start of its validity period. */
  readonly from: number;
}

/** A traffic secret, and the sequence number of its next record. */
export interface TrafficState {
  readonly traffic: Bytes;
  readonly number: number;
}

/** A pre-shared key (PSK), with which a client resumes without a certificate. */
export interface Ticket {
  readonly identity: Bytes;
  readonly key: Bytes;
}

/** A client's ticket. It stands for the certificate of the full handshake, and expires no later. */
export interface ClientTicket extends Ticket {
  /** Its expiry. */
  readonly until: number;
}

export interface ClientHandshake {
  readonly role: 'client';
  readonly secrets: ReadonlyMap<Group, Bytes>;
  readonly ticket: ClientTicket | undefined;
  readonly transcript: readonly [ClientHello, ...Handshake[]];
  /** The handshake secret, from the ServerHello on. */
  readonly secret: Bytes;
  /** The write state of 0-RTT data, for EndOfEarlyData. */
  readonly early: TrafficState | undefined;
}

export interface ServerHandshake {
  readonly role: 'server';
  readonly transcript: readonly Handshake[];
  /** The client's handshake traffic secret. */
  readonly traffic: Bytes;
  /** The master secret. */
  readonly secret: Bytes;
  /** The client's application traffic secret. */
  readonly next: Bytes;
  /** The identity of the ticket that will be issued. */
  readonly identity: Bytes;
}

export interface Connection {
  readonly id: string;
  readonly peer: NodeId;
  /** The server name (SNI). */
  readonly name: string;
  /** Undefined when the handshake is complete. */
  readonly handshake: ClientHandshake | ServerHandshake | undefined;
  /** The transcript hash, which is equal at the two ends of a session. */
  readonly session: Bytes;
  /** Undefined before there are keys, and after sending close_notify. */
  readonly writes: TrafficState | undefined;
  /** Undefined before there are keys, and after receiving close_notify. */
  readonly reads: TrafficState | undefined;
  /** Data that the application has not read. */
  readonly arrived: Bytes;
  /** The fate of the 0-RTT data. */
  readonly early: EarlyData;
  /** The client's resumption secret. It is empty at a server. */
  readonly resumption: Bytes;
  /** The expiry of the tickets that the client gets on this connection. */
  readonly ticketsUntil: number;
}

/** `ignored`: by this server. Another one may have taken it, if an attacker has sent it there. */
export type EarlyData = 'not sent' | 'taken' | 'ignored';

export interface Transition {
  readonly connection: Connection;
  /** The records to send. */
  readonly records: readonly TlsRecord[];
  /** A ticket that was issued or received. */
  readonly ticket?: Ticket;
  /** The lifetime that the server has stated for it, in seconds. */
  readonly lifetime?: number | undefined;
}

/** Why a connection fails. */
export type Failure = Alert | `peer: ${Alert}`;

export function isFailure(transition: Transition | Failure): transition is Failure {
  return typeof transition === 'string';
}

/** Applies `step` to each item in order, until one fails. */
export function applyEach<Item, End extends Failure = never>(
  first: Transition,
  items: readonly Item[],
  step: (connection: Connection, item: Item) => Transition | End,
): Transition | End {
  let transition = first;
  for (const item of items) {
    const next = step(transition.connection, item);
    if (typeof next === 'string') return next;
    transition = { ...transition, ...next, records: [...transition.records, ...next.records] };
  }
  return transition;
}
