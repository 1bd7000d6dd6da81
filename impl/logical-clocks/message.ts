/** The messages and the records of the processes. Names of locks are the callers', any text. */
import type { Envelope, NodeId } from '../protocol.ts';
import type { Stamp } from './stamp.ts';

export type Operation =
  /**
   * Returns the ticket when this process holds the lock. Each holder of a lock has a later ticket
   * than the one before, so the protected resource can use it as a fencing token.
   */
  | { readonly type: 'acquire'; readonly lock: string }
  | { readonly type: 'release'; readonly lock: string };

/** The inputs of a process. */
export type ProcessInput =
  /**
   * The reading of the physical clock, in milliseconds. The driver of a process reads it now and
   * then.
   */
  | { readonly type: 'time'; readonly now: number }
  /** The caller no longer waits for the lock. */
  | { readonly type: 'give up' };

/**
 * The n-th message from its source to its destination, with a piggybacked acknowledgement for the
 * other direction.
 */
interface Numbered extends Envelope {
  readonly number: number;
  readonly taken: number;
  readonly stamp: Stamp;
}

/** The messages that a link delivers in order, each exactly once. */
export type LinkMessage =
  | (Numbered & { readonly type: 'Request'; readonly lock: string })
  | (Numbered & { readonly type: 'Release'; readonly lock: string })
  /** The sender will make no earlier request. */
  | (Numbered & { readonly type: 'Reply' });

export type LinkMessageOf<Type extends LinkMessage['type']> = Extract<LinkMessage, { type: Type }>;

export type Message =
  | LinkMessage
  /** A cumulative acknowledgement. */
  | (Envelope & { readonly type: 'Received'; readonly taken: number });

/** An event with its timestamps. The state of a process follows from its events. */
export type ProcessEvent =
  | { readonly type: 'request'; readonly lock: string; readonly stamp: Stamp }
  | { readonly type: 'release'; readonly lock: string; readonly stamp: Stamp }
  | { readonly type: 'take'; readonly letter: LinkMessage; readonly stamp: Stamp };

export interface Setting {
  /** In the order of their names. */
  readonly processes: readonly NodeId[];
  /** The largest skew between correct clocks, in milliseconds. */
  readonly driftMax: number;
  /** New requests are refused while this many messages to one process are unacknowledged. */
  readonly waitingMax: number;
  /** How many messages of one process are buffered when they overtake an earlier one. */
  readonly reorderMax: number;
}

/** The runtime defines the length of a tick. */
export const retryTicks = 10;
