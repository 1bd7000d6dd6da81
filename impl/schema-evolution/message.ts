/**
 * The messages of servers, the store and the runner. Every reply of the store carries the newest
 * schema version, so a busy server learns of a change without polling.
 */

import type { BlockTaken } from '../lib/client/request-numbers.ts';
import type { SetTimer } from '../lib/effects.ts';
import type { Effect, Envelope, NodeId } from '../protocol.ts';

/**
 * What a version of the schema says of the index. A change takes one step at a time, in either
 * direction.
 */
export const stages = ['absent', 'delete-only', 'write-only', 'public'] as const;
export type Stage = (typeof stages)[number];

/** The goal of a schema change. */
export type Goal = 'absent' | 'public';

/** `null`: there is no such row. */
export type Value = string | null;

/** `put` of `null` deletes the row; `find` looks for the keys of all rows with this value. */
export type Operation =
  | { readonly type: 'put'; readonly key: string; readonly value: Value }
  | { readonly type: 'get'; readonly key: string }
  | { readonly type: 'find'; readonly value: string };

export type Output = Value | readonly string[];

/** A row, and also its entry in the index: that leads from the value to the key. */
export type Entry = readonly [key: string, value: string];

/** The nodes and their options. */
export interface Setting {
  readonly store: NodeId;
  readonly runner: NodeId;
  readonly servers: readonly NodeId[];
  /** The size of a block of request numbers; see request-numbers.ts. */
  readonly numbersAtOnce: number;
  /** The retry timer. It may be omitted on reliable connections. */
  readonly retry: readonly SetTimer[];
}

type Of<Type extends string, Content> = Envelope & { readonly type: Type } & Readonly<Content>;

/** `version`: of the schema that the server uses. */
interface Versioned {
  readonly number: number;
  readonly version: number;
}

/** The newest schema. */
interface WithSchema extends Versioned {
  readonly stage: Stage;
}

/** Some pieces of the table, see large-map.ts. */
interface Rows {
  readonly version: number;
  readonly from: number;
  readonly to: number;
  readonly rows: readonly Entry[];
}

export type Message =
  | Of<'Read', Versioned & { key: string }>
  | Of<'Find', Versioned & { value: string; by: 'index' | 'table' }>
  /**
   * One transaction: change the row, with `drops` delete the entry of its old value, and add these
   * entries. The store reads the old value, because a distant server that had to name it would
   * always be overtaken on a busy row.
   */
  | Of<'Change', Versioned & { key: string; value: Value; drops: boolean; add: readonly Entry[] }>
  | Of<'Row', WithSchema & { value: Value }>
  | Of<'Found', WithSchema & { keys: readonly string[] }>
  | Of<'Done', WithSchema>
  /** The lease of the server's version is over. */
  | Of<'Refused', WithSchema>
  /** The runner asks for the next step of the change. During the backfill it gets `Rows`. */
  | Of<'Next', object>
  | Of<'Rows', Rows>
  | Of<'Fill', Rows>;

export type MessageOf<Type extends Message['type']> = Extract<Message, { readonly type: Type }>;

export type SchemaEffect<Durable = BlockTaken> = Effect<Message, Durable, Output>;

/**
 * `lease`: how long a version is accepted after the next one is published. A short lease causes
 * more refusals, but is safe.
 */
export const ticks = { retry: 10, next: 5, lease: 20 } as const;
