/**
 * The operations, messages, durable records and settings of clients, servers and the map service.
 */

import type { BlockTaken } from '../lib/client/request-numbers.ts';
import type { Answer, Operation as KeyOperation } from '../lib/key-value.ts';
import type { Effect, Envelope, NodeId } from '../protocol.ts';
import type { ShardMap } from './shard-map.ts';

/**
 * Reads the first `limit` keys from `from` up to, but without, `to`. `null` is the end of the key
 * space.
 */
export interface Scan {
  readonly type: 'scan';
  readonly from: string;
  readonly to: string | null;
  readonly limit: number;
}

export type Operation = KeyOperation | Scan;

export type Row = readonly [key: string, value: Answer];

/**
 * A server's entry under a name. `key x` is the value of x, and its version counts the writes.
 * `client c` is the last write of c, which a retry is answered with, and its version is the number
 * of the request. A larger version is newer.
 */
export interface Entry {
  readonly version: number;
  readonly value: Answer;
}

export type NamedEntry = readonly [name: string, entry: Entry];

export type NamedVersion = readonly [name: string, version: number];

export const keyName = (key: string) => `key ${key}`;
export const clientName = (client: NodeId) => `client ${client}`;

/** Undefined for the name of an entry in the client table. */
export function keyOf(name: string): string | undefined {
  return name.startsWith(keyName('')) ? name.slice(keyName('').length) : undefined;
}

type Of<Type extends string, Content = unknown> = Envelope & {
  readonly type: Type;
} & Readonly<Content>;

export type Message =
  /** From a client to the owner of the range, with the epoch that the client knows. */
  | Of<'Request', { epoch: number; number: number; operation: KeyOperation }>
  | Of<'Answer', { number: number; answer: Answer }>
  /** From a client to the owner of the range that contains `from`, the cursor of its scan. */
  | Of<'Scan', { epoch: number; number: number } & Omit<Scan, 'type'>>
  /**
   * All rows from `from` up to `next`, the new cursor. `next` is null if the scan has reached its
   * end.
   */
  | Of<'Page', { number: number; from: string; rows: readonly Row[]; next: string | null }>
  /** The server does not answer for a range of this epoch: its map or the client's is old. */
  | Of<'Refused', { number: number }>
  /** To the map service: is there a newer map? */
  | Of<'Look', { version: number }>
  | Of<'Map', { map: ShardMap }>
  /** From the owner of a range to the server that it moves to. */
  | Of<'Copy', { epoch: number; entries: readonly NamedEntry[] }>
  /** The acknowledgement: the destination has at least these versions. */
  | Of<'Copied', { epoch: number; versions: readonly NamedVersion[] }>
  /**
   * From the old owner to the map service: it has fenced the range, and the new owner has all of
   * it.
   */
  | Of<'Ready', { epoch: number }>;

export type MessageOf<Type extends Message['type']> = Extract<Message, { type: Type }>;

export type ServerRecord =
  | { readonly type: 'map'; readonly map: ShardMap }
  | { readonly type: 'fenced'; readonly epoch: number }
  | { readonly type: 'stored'; readonly entries: readonly NamedEntry[] };

export type ShardEffect = Effect<
  Message,
  ShardMap | ServerRecord | BlockTaken,
  Answer | readonly Row[]
>;

export interface Setting {
  /** The map service. */
  readonly service: NodeId;
  readonly servers: readonly NodeId[];
  /** The initial map of all nodes. */
  readonly first: ShardMap;
  /** The limit of the entries in a Copy, and of the rows in a Page. */
  readonly batch: number;
  /** The deadline of a move, in ticks. */
  readonly giveUpAfter: number;
  /** The interval in ticks at which a client without an answer refreshes its map. */
  readonly lookAfter: number;
}

/**
 * The intervals of the timers. `tell` repeats the announcement of a move; for `fence`, see
 * fenceIfDue.
 */
export const ticks = { retry: 5, copy: 5, tell: 10, fence: 50 } as const;
