/** The messages and the records of the processes. Names of locks are the callers', any text. */
import type { Envelope, NodeId } from '../protocol.ts';
import type { Stamp } from './stamp.ts';

export type Operation =
  /**
   * Returns the ticket when this process is inside. Each holder of a lock has a later ticket than the one before,
   * so what the lock protects can refuse a holder that is too late.
   */
  | { readonly type: 'acquire'; readonly lock: string }
  | { readonly type: 'release'; readonly lock: string };

/** From outside. */
export type ProcessInput =
  /** What the physical clock shows, in milliseconds. The driver of a process reads it now and then. */
  | { readonly type: 'time'; readonly now: number }
  /** The caller no longer waits for the lock. */
  | { readonly type: 'give up' };

/** The n-th message from its source to its destination, which had taken so many of the other direction. */
interface Numbered extends Envelope {
  readonly number: number;
  readonly taken: number;
  readonly stamp: Stamp;
}

/** What a link carries in order, each message once. */
export type Letter =
  | (Numbered & { readonly type: 'Request'; readonly lock: string })
  | (Numbered & { readonly type: 'Release'; readonly lock: string })
  /** There will be no earlier request from here any more. */
  | (Numbered & { readonly type: 'Reply' });

export type LetterOf<Type extends Letter['type']> = Extract<Letter, { type: Type }>;

export type Message =
  | Letter
  /** So many messages have been taken. */
  | (Envelope & { readonly type: 'Received'; readonly taken: number });

/** An event, with the clocks that it has. All that a process knows follows from its events. */
export type Happened =
  | { readonly type: 'request'; readonly lock: string; readonly stamp: Stamp }
  | { readonly type: 'release'; readonly lock: string; readonly stamp: Stamp }
  | { readonly type: 'take'; readonly letter: Letter; readonly stamp: Stamp };

export interface Setting {
  /** In the order of their names. */
  readonly processes: readonly NodeId[];
  /** By how many milliseconds right clocks may differ. */
  readonly driftMax: number;
  /** So many messages to one process may wait until they are acknowledged; then there are no new requests. */
  readonly waitingMax: number;
  /** How many messages of one process are buffered when they overtake an earlier one. */
  readonly reorderMax: number;
}

/** How long a tick is, the runtime says. */
export const retryTicks = 10;
