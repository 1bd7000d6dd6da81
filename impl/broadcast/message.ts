/** What the nodes of a group say to each other and write on their disks, and what they all have to agree on beforehand. */

import type { VectorClock } from '../lib/vector-clock.ts';
import type { Effect, Envelope, NodeId } from '../protocol.ts';

/**
 * What becomes of a message whose sender dies. `best effort`: only the sender passes it on. `reliable`: every node that
 * has it passes it on. `uniform`: and no node delivers it before a majority has it.
 */
export type Kind = 'best effort' | 'reliable' | 'uniform';

/** `fifo`: as each node sent them. `causal`: and none before those that its sender had delivered. */
export type Order = 'fifo' | 'causal';

export interface Setting {
  /** All nodes of the group, in the same order everywhere. */
  readonly nodes: readonly NodeId[];
  readonly kind: Kind;
  readonly order: Order;
  /** So many messages of its own a node keeps for others, and so many it gives another one at once. */
  readonly window: number;
}

/** One message of the group's application. */
export interface Post {
  readonly origin: NodeId;
  /** The messages of each node are counted, from 1 on. */
  readonly number: number;
  /** What its sender had delivered. */
  readonly past: VectorClock;
  readonly value: string;
}

/** What every message says of its sender. What a node has it never loses, so this is still true when it comes late. */
export interface News {
  /** What the sender has. */
  readonly have: VectorClock;
  /** What all remaining nodes have, and with the uniform kind a majority of all nodes. So a node also learns of those that it cannot hear itself. */
  readonly stable: VectorClock;
}

type Of<Type extends string, Content = unknown> = Envelope &
  News & { readonly type: Type } & Readonly<Content>;

export type Message =
  | Of<'Copy', { post: Post }>
  /** The answer to a copy. */
  | Of<'Ack'>
  /** Give me what I lack. And what have you? */
  | Of<'Compare'>
  /** Give me what I lack. */
  | Of<'Compared'>;

export type MessageOf<Type extends Message['type']> = Extract<Message, { type: Type }>;

/** What a node knows when it starts again. */
export interface Remembered {
  /** Of each node, what it is known to have. Of this node: what it has. */
  readonly known: readonly VectorClock[];
  readonly delivered: VectorClock;
  /** Of each node, its messages that are here and not forgotten, oldest first. */
  readonly kept: readonly (readonly Post[])[];
  /** Of each node, whether it never comes back. Nobody waits for it then. */
  readonly removed: readonly boolean[];
}

export type DiskRecord =
  | { readonly type: 'held'; readonly post: Post }
  /** The application has it. What that changes there belongs into the same record. */
  | { readonly type: 'delivered'; readonly origin: NodeId; readonly number: number }
  /** Everybody has it. */
  | { readonly type: 'forgotten'; readonly origin: NodeId; readonly number: number }
  /** This node never comes back. */
  | { readonly type: 'removed'; readonly node: NodeId }
  /** All that the records so far have said. */
  | ({ readonly type: 'so far' } & Remembered);

/** A client is told the number of its message. */
export type BroadcastEffect = Effect<Message, DiskRecord, number>;
