/** The operations of clients, and the messages between clients, processes and the database. */
import type { Envelope } from '../protocol.ts';

/** `null`: the key is absent. */
export type Value = string | number | null;

export type Operation =
  | { readonly type: 'get'; readonly key: string }
  | { readonly type: 'put'; readonly key: string; readonly value: string | number }
  | { readonly type: 'delete'; readonly key: string }
  /**
   * Drops the key from the cache of the client's process, for example after a write that bypassed
   * it.
   */
  | { readonly type: 'invalidate'; readonly key: string }
  /** Succeeds when all writes that the process has accepted in its current epoch are durable. */
  | { readonly type: 'flush' };

export interface Output {
  /**
   * The number of earlier starts of the process. A write that was not durable may be lost when the
   * epoch changes.
   */
  readonly epoch: number;
  /** Of a `get`. */
  readonly value?: Value;
  /** Of a write or a `flush`: whether the database has it. */
  readonly durable?: boolean;
}

export type Result =
  | { readonly type: 'ok'; readonly output: Output }
  | { readonly type: 'fail'; readonly reason: string };

export type Write = readonly [key: string, value: Value];

type Of<Type extends string, Content> = Envelope & { readonly type: Type } & Readonly<Content>;

/**
 * A read of a write in flight. It carries all that its reply needs, so the process keeps nothing.
 */
interface PendingRead {
  value: Value;
  epoch: number;
  waiters: readonly (readonly [client: string, number: number])[];
}

/** A reply has the `number` of its request. */
export type Message =
  | Of<'Request', { number: number; operation: Operation }>
  | Of<'Reply', { number: number; result: Result }>
  | Of<'Load', { number: number; key: string }>
  | Of<'Row', { number: number; value: Value }>
  | Of<'Store', { number: number; writes: readonly Write[] }>
  | Of<'Stored', { number: number }>
  | Of<'Revalidate', PendingRead & { batch: number; key: string }>
  | Of<'Revalidated', PendingRead>
  | Of<'Invalidate', { keys: readonly string[] }>;

export type MessageOf<Type extends Message['type']> = Extract<Message, { readonly type: Type }>;
