/** The messages, durable records and options of the links. */
import type { Effect, Envelope, NodeId } from '../protocol.ts';

/** All nodes must have the same. */
export interface Setting {
  readonly nodes: readonly NodeId[];
  /**
   * The limit on a sender's unacknowledged messages for one receiver, and so on the receiver's
   * deduplication state.
   */
  readonly window: number;
  /** The retransmission timeout. It doubles with each retransmission, up to the second number. */
  readonly timeoutTicks: readonly [first: number, longest: number];
}

/**
 * A message of the application. The sender numbers its messages for each receiver, from 1 in each
 * epoch.
 */
export interface Data extends Envelope {
  readonly type: 'Data';
  readonly epoch: number;
  readonly number: number;
  readonly text: string;
}

/** A cumulative acknowledgement: all messages of this epoch up to this number are delivered. */
export interface Ack extends Envelope {
  readonly type: 'Ack';
  readonly epoch: number;
  readonly upTo: number;
}

export type Message = Data | Ack;

export type DiskRecord =
  | { readonly type: 'started'; readonly epoch: number }
  /**
   * The delivery to the application. Its effects on the application's state belong in the same
   * record.
   */
  | ({ readonly type: 'delivered' } & Pick<Data, 'source' | 'epoch' | 'number' | 'text'>)
  /** A snapshot that replaces all earlier records. */
  | { readonly type: 'so far'; readonly epoch: number; readonly seen: ReadonlyMap<NodeId, Seen> };

/** A receiver's deduplication state for the newest epoch of one sender. */
export interface Seen {
  readonly epoch: number;
  /** All messages up to this number are delivered. */
  readonly upTo: number;
  /** The delivered numbers after a gap. */
  readonly early: readonly number[];
}

export type LinkEffect = Effect<Message, DiskRecord, null>;

/**
 * The application's operation. `ok` means that the message will be delivered, unless this node
 * crashes first.
 */
export interface Send {
  readonly type: 'send';
  readonly dest: NodeId;
  readonly text: string;
}
