/**
 * The messages and options of overload control. A client's request and its reply may be lost or
 * reordered. Stages use FIFO connections, which lose the messages in flight when they break.
 */

import { type BlockTaken, takeBlock } from '../lib/client/request-numbers.ts';
import { send } from '../lib/effects.ts';
import type { Effect, Envelope, NodeId } from '../protocol.ts';
import type { QueueLimits } from './admission-queue.ts';
import type { Credits } from './credits.ts';
import type { LearningLimits } from './limit.ts';

export interface Request {
  /** The payload. Any text. */
  readonly body: string;
  /** An urgent request is admitted first and shed last. */
  readonly urgent: boolean;
}

/** Identifies a request. A client never reuses a number. */
export interface Caller {
  readonly client: NodeId;
  readonly number: number;
}

/** A request in the service. */
export interface Job extends Request, Caller {
  /** The beats since it entered its current queue or stage. */
  readonly age: number;
}

/**
 * A refused request was not executed, and never will be. `comeBackTicks` is a Retry-After. Other
 * clients get the same value, so each should add jitter.
 */
export type Result =
  | { readonly type: 'done' }
  | { readonly type: 'refused'; readonly comeBackTicks: number };

export type Message =
  | (Envelope & Request & { readonly type: 'Call'; readonly number: number })
  | (Envelope & { readonly type: 'Reply'; readonly number: number; readonly result: Result })
  /** From the load shedder to the first stage, and from each stage to the next one. */
  | (Envelope & { readonly type: 'Work'; readonly job: Job })
  | (Envelope & Credits & { readonly type: 'Credit' })
  /** Starts the epoch `life`, in which the sender has no credits yet. */
  | (Envelope & { readonly type: 'Hello'; readonly life: number });

export type MessageOf<Type extends Message['type']> = Extract<Message, { readonly type: Type }>;

/** The last stage's record of a request. It stands for the application's write. */
export interface Done extends Caller {
  readonly type: 'done';
  readonly body: string;
}

export type OverloadEffect = Effect<Message, BlockTaken | Done, 'done'>;

interface StagePlan {
  readonly name: NodeId;
  /** The service time of a request. */
  readonly workTicks: number;
}

export interface Setting extends QueueLimits {
  readonly clients: readonly NodeId[];
  /** The load shedder's node. */
  readonly door: NodeId;
  /** In the order in which a request passes them. */
  readonly stages: readonly [StagePlan, ...StagePlan[]];
  /** A stage's initial concurrency limit. Without `learning` it never changes. */
  readonly limit: number;
  readonly learning?: LearningLimits;
  /** The length of a beat, the unit of queueing time and latency. */
  readonly beatTicks: number;
  /**
   * A sender that has had no credits for this long starts a new epoch. Without it, a lost message
   * or a restart can stall the service.
   */
  readonly renewTicks?: number;
  /** The clients' timeout. */
  readonly patienceTicks: number;
}

/** Announces an epoch. Its number is reserved on disk, so it is not reused after a crash. */
export function hello(source: NodeId, dest: NodeId, { life }: Credits): readonly OverloadEffect[] {
  return [...takeBlock(life), send({ type: 'Hello', source, dest, life })];
}
