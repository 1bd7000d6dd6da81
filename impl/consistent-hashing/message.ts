/** The messages and durable records of clients, servers and the ring service. */

import type { BlockTaken } from '../lib/client/request-numbers.ts';
import type { Value } from '../lib/key-value.ts';
import type { Effect, Envelope, NodeId } from '../protocol.ts';
import type { View } from './view.ts';

/**
 * Unique for each write, and ordered lexicographically. `number` is that of the client's request.
 */
export type Version = readonly [count: number, client: NodeId, number: number];

export interface Entry {
  readonly version: Version;
  /** `null` is a tombstone. */
  readonly value: Value;
}

/** The entry of a key that was never written. */
export const absent: Entry = { version: [0, '', 0], value: null };

export type NamedEntry = readonly [key: string, entry: Entry];

export function isNewer(one: Version, other: Version): boolean {
  const differing = one.findIndex((part, index) => part !== other[index]);
  return (one[differing] as number) > (other[differing] as number);
}

type Of<Type extends string, Content> = Envelope & { readonly type: Type } & Readonly<Content>;

/** A receiver adopts the view in a message if it is newer than its own. */
export type Message =
  | Of<'Read', { view: View; number: number; key: string }>
  | Of<'Write', { view: View; number: number; key: string; entry: Entry }>
  /** A server's current version. The reply to a Write omits the value. */
  | Of<'Has', { view: number; number: number; version: Version; value?: Value }>
  /** Asks the ring service for the newest view. */
  | Of<'Look', object>
  | Of<'View', { view: View }>
  /**
   * From a new owner to an old node: a request for the batch that begins at this piece of the old
   * node's map.
   */
  | Of<'Fetch', { view: View; piece: number }>
  | Of<'Copy', { view: number; piece: number; next: number; entries: readonly NamedEntry[] }>
  /** To the ring service: the sender has this view, and all data that it needs for it. */
  | Of<'Ready', { view: number }>;

export type MessageOf<Type extends Message['type']> = Extract<Message, { type: Type }>;

export type ServerRecord =
  | { readonly type: 'view'; readonly view: View }
  | { readonly type: 'stored'; readonly entries: readonly NamedEntry[] }
  /** A streamed batch, and the cursor after it. */
  | {
      readonly type: 'copied';
      readonly from: NodeId;
      readonly next: number;
      readonly entries: readonly NamedEntry[];
    };

export type RingEffect = Effect<Message, View | ServerRecord | BlockTaken, Value>;

export const ticks = { retry: 5, fetch: 5, tell: 10 } as const;

export function setTimer(timer: keyof typeof ticks): RingEffect {
  return { kind: 'setTimer', timer, ticks: ticks[timer] };
}
