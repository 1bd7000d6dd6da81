/**
 * The messages of SWIM. Every message piggybacks membership updates (claims): that its sender is
 * alive, and its view of others. So gossip needs no messages of its own.
 */
import type { Effect, Envelope, NodeId } from '../protocol.ts';

export type Status = 'alive' | 'suspect' | 'dead' | 'left';

export interface Claim {
  readonly node: NodeId;
  readonly status: Status;
  /** Only the node itself begins a new one. */
  readonly incarnation: number;
}

type Of<Type extends string, Content> = Envelope & { readonly type: Type } & Readonly<
    Content & { claims: readonly Claim[] }
  >;

export type Message =
  /** A probe. `asker` began it: the sender, or the node for which the sender probes indirectly. */
  | Of<'Ping', { asker: NodeId; number: number }>
  /** `node` is alive. */
  | Of<'Ack', { node: NodeId; asker: NodeId; number: number }>
  /** SWIM's ping-req: asks a helper for an indirect probe of `node`. */
  | Of<'PingRequest', { node: NodeId; number: number }>
  /** A push-pull exchange: the sender's whole list. `News` returns the receiver's. */
  | Of<'Join', object>
  | Of<'News', object>;

export type MessageOf<Type extends Message['type']> = Extract<Message, { type: Type }>;

export type Operation =
  /** Returns a claim for each node that this one knows of, in the order of their names. */
  | { readonly type: 'members' }
  /** Leaves the group. The node rejoins when it restarts. */
  | { readonly type: 'leave' };

/** The incarnation that a node has begun. */
export type IncarnationRecord = number;
export type SwimEffect = Effect<Message, IncarnationRecord, readonly Claim[] | null>;

export interface Setting {
  /** The nodes that a new node asks for the others. */
  readonly seeds: readonly NodeId[];
  /** The length of a protocol period (a beat). A message should arrive within one. */
  readonly beatTicks: number;
  /**
   * How many beats a suspicion lasts in a group of two. Four are enough for a refutation, even if
   * the observer is paused once.
   */
  readonly windowBeats: number;
  /**
   * The limit of the local health multiplier: a suspicion lasts up to `1 + doubtMax` times as long.
   */
  readonly doubtMax: number;
  /** How many helpers are asked if a probe fails. */
  readonly helpers: number;
  /** How often each update is gossiped, for each doubling of the group. */
  readonly copies: number;
  /** How many updates a message piggybacks. */
  readonly claimsMax: number;
  /** Probes are numbered modulo this. */
  readonly numbers: number;
  /** The last incarnation with which a node refutes anything. It bounds exhaustive searches. */
  readonly incarnationMax: number;
}
