/**
 * The state of an endpoint. Client and server have the same, and only the server validates paths.
 */
import { send } from '../lib/effects.ts';
import type { Bytes, Effect, NodeId, Step } from '../protocol.ts';
import type { Arrived } from './ack-ranges.ts';
import { type Congestion, newCongestion } from './congestion.ts';
import type { Settings } from './options.ts';
import { type Frame, type Message, peerOf, type TrackedFrame } from './packet.ts';

/**
 * The durable record. An endpoint uses each connection ID in only one run, so it never reuses a
 * packet number.
 */
export interface Identity {
  readonly connection: number;
  /** The client's own address, or the last address that the server has validated. */
  readonly path: number;
}

export interface Outgoing {
  /** The offset of `unsent`. */
  readonly sent: number;
  readonly unsent: Bytes;
  /** The peer's credit: no byte at or beyond this offset is sent. */
  readonly limit: number;
}

export interface Incoming {
  readonly read: number;
  /** The frames that have arrived and are not read, by offset. */
  readonly buffered: ReadonlyMap<number, Bytes>;
}

export interface InFlight {
  readonly number: number;
  readonly frame: TrackedFrame;
  readonly sentAt: number;
}

/** An address that is being validated. */
export interface Candidate {
  readonly path: number;
  /** The challenges from this token on went to `path`. */
  readonly firstToken: number;
  /** The bytes that may still be sent to it. */
  readonly budget: number;
}

export interface Endpoint extends Identity {
  readonly self: NodeId;
  /** The next packet number. */
  readonly next: number;
  /** Oldest first. */
  readonly flight: readonly InFlight[];
  /** Frames that wait for the congestion window. All but snapshots go before new stream data. */
  readonly pending: readonly TrackedFrame[];
  readonly outgoing: readonly Outgoing[];
  /** The peer's credit for all streams together. */
  readonly totalLimit: number;
  /** The stream that is next in the round robin. */
  readonly turn: number;
  /** Whether a snapshot has gone before waiting stream data, so that the next one must not. */
  readonly isStreamsTurn: boolean;
  readonly published: number;
  readonly congestion: Congestion;
  readonly arrived: Arrived;
  readonly incoming: readonly Incoming[];
  readonly latest: { readonly sequence: number; readonly value: string | null };
  readonly candidate: Candidate | null;
  /** The number of path challenges sent. */
  readonly tokens: number;
}

export type EndpointEffect = Effect<Message, Identity>;
export type EndpointStep = Step<Endpoint, EndpointEffect>;

/** The settings, and the monotonic time of the step. */
export interface Context extends Settings {
  readonly now: number;
}

export function newEndpoint(self: NodeId, identity: Identity, settings: Settings): Endpoint {
  const each = <T>(stream: T): readonly T[] => new Array<T>(settings.streams).fill(stream);
  return {
    self,
    ...identity,
    next: 1,
    flight: [],
    pending: [],
    outgoing: each({ sent: 0, unsent: '', limit: settings.streamWindowBytes }),
    totalLimit: settings.connectionWindowBytes,
    turn: 0,
    isStreamsTurn: false,
    published: 0,
    congestion: newCongestion(1, settings),
    arrived: { ranges: [], forgotten: 0 },
    incoming: each({ read: 0, buffered: new Map() }),
    latest: { sequence: 0, value: null },
    candidate: null,
    tokens: 0,
  };
}

/** Sends a frame under the next packet number. Every packet is made here. */
export function emit(endpoint: Endpoint, frame: Frame, path = endpoint.path): EndpointStep {
  const { self: source, connection, next: number } = endpoint;
  return {
    state: { ...endpoint, next: number + 1 },
    effects: [
      send({ type: 'Packet', source, dest: peerOf(source), connection, path, number, frame }),
    ],
  };
}
