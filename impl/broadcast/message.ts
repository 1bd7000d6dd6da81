/** The settings, messages and records of a broadcast group. */

import type { VectorClock } from '../lib/vector-clock.ts';
import type { Effect, Envelope, NodeId } from '../protocol.ts';

/**
 * The guarantee for a message whose sender crashes. `best effort`: only the sender forwards it.
 * `reliable`: every node that has it forwards it. `uniform`: in addition, no node delivers it
 * before a majority has it.
 */
export type Kind = 'best effort' | 'reliable' | 'uniform';

/**
 * `fifo`: each sender's messages in their order. `causal`: also after all messages that the sender
 * had delivered.
 */
export type Order = 'fifo' | 'causal';

export interface Setting {
  /** All nodes of the group, in the same order everywhere. */
  readonly nodes: readonly NodeId[];
  readonly kind: Kind;
  readonly order: Order;
  /**
   * The limit on a sender's own messages that are not yet stable, and on the copies in one repair.
   */
  readonly window: number;
  /**
   * The number of random peers to which a message is relayed, and that a round of anti-entropy
   * contacts. Default: all.
   */
  readonly fanout: number;
  /** The seed of the random choice of peers. Default: 0. */
  readonly seed: number;
  /**
   * A copy is buffered if at most this many earlier messages of its origin are missing. Default:
   * `window`.
   */
  readonly reorderMax: number;
  /** The number of unacknowledged deliveries at which the inbox is full. Default: 256. */
  readonly inboxMax: number;
  /** The period of anti-entropy. A shorter one only costs messages. Default: 10. */
  readonly gossipTicks: number;
}

/** One message of the application. */
export interface AppMessage {
  readonly origin: NodeId;
  /** The sequence number among the messages of its origin, from 1. */
  readonly number: number;
  /** The messages that its origin had delivered. */
  readonly past: VectorClock;
  readonly value: string;
}

/** A message as the application gets it. */
export interface Delivery {
  /**
   * The position in the delivery order of this node, from 1. Other nodes may have another order.
   */
  readonly position: number;
  readonly origin: NodeId;
  readonly number: number;
  readonly value: string;
}

/**
 * Every protocol message carries its sender's digest. A node never loses a message, so a late
 * digest is still true.
 */
export interface Digest {
  /** The messages that the sender has. */
  readonly have: VectorClock;
  /**
   * The messages that all remaining nodes have, and with the uniform kind a majority of all nodes.
   */
  readonly stable: VectorClock;
}

type Of<Type extends string, Content = unknown> = Envelope &
  Digest & { readonly type: Type } & Readonly<Content>;

export type Message =
  | Of<'Copy', { post: AppMessage }>
  /** The reply to a copy. */
  | Of<'Ack'>
  /** Starts anti-entropy: the receiver sends what the sender lacks, and its own digest. */
  | Of<'Compare'>
  /** The reply: the receiver sends what the sender lacks. */
  | Of<'Compared'>;

export type MessageOf<Type extends Message['type']> = Extract<Message, { type: Type }>;

/** The state that a node recovers from its records. */
export interface Durable {
  /**
   * For each node, the messages that it is known to have (a matrix clock). This node's own row is
   * exact.
   */
  readonly known: readonly VectorClock[];
  readonly delivered: VectorClock;
  /** For each origin, the stored messages that are not yet forgotten, oldest first. */
  readonly kept: readonly (readonly AppMessage[])[];
  /** For each node, whether an operator has removed it. */
  readonly removed: readonly boolean[];
  /** The deliveries that the application has not acknowledged, oldest first. */
  readonly inbox: readonly Delivery[];
  /** Whether the application has ever polled. */
  readonly isSubscribed: boolean;
}

type InboxField = 'inbox' | 'isSubscribed';

export type DiskRecord =
  | { readonly type: 'held'; readonly post: AppMessage }
  /** The message enters the inbox. */
  | { readonly type: 'delivered'; readonly origin: NodeId; readonly number: number }
  /** The application has subscribed, and has processed the deliveries up to this position. */
  | { readonly type: 'acknowledged'; readonly position: number }
  /** The message is stable, and is no longer kept for other nodes. */
  | { readonly type: 'forgotten'; readonly origin: NodeId; readonly number: number }
  | { readonly type: 'removed'; readonly node: NodeId }
  /** A snapshot, written by compaction. Older snapshots have no inbox. */
  | ({ readonly type: 'so far' } & Omit<Durable, InboxField> & Partial<Pick<Durable, InboxField>>);

/** A broadcast returns its sequence number, and a poll its deliveries. */
export type BroadcastEffect = Effect<Message, DiskRecord, number | readonly Delivery[]>;
