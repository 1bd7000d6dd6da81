/** The messages, durable records and settings of instances, stores and the migrator. */

import type { BlockTaken } from '../lib/client/request-numbers.ts';
import type { Operation as AnyOperation, Value } from '../lib/key-value.ts';
import type { Effect, Envelope, NodeId } from '../protocol.ts';
import type { Phase } from './phase.ts';

/** A put of `null` deletes the row. */
export type Operation = Exclude<AnyOperation, { type: 'cas' }>;

/**
 * A row of the table. Beside the rows of users there is one for each instance, with the number of
 * its last write. It moves like any other row, so that a write which is repeated after the switch
 * is not done twice.
 */
export type Row = readonly [name: string, value: Value];

/** The rows that one transaction changed. */
export interface Change {
  /** The position in the log, counted from the start of the copy; 0 if there was no log. */
  readonly at: number;
  readonly rows: readonly Row[];
}

/**
 * All rows of some pieces of the table (impl/lib/collections/large-map.ts), as they were at the log
 * position `at`.
 */
export interface Copy {
  readonly from: number;
  /** The first piece that is not in it. */
  readonly to: number;
  readonly at: number;
  readonly rows: readonly Row[];
}

type Of<Type extends string, Content = unknown> = Envelope & {
  readonly type: Type;
} & Readonly<Content>;

export type Message =
  | Of<'Request', { number: number; operation: Operation }>
  /** A store that does not serve sends no reply. */
  | Of<'Answer', { number: number; answer: Value }>
  /** From the migrator to both stores. The follower replies with its positions. */
  | Of<'Phase', { phase: Phase }>
  /** Rows go from X through the migrator to Y, in the phase with this number. */
  | Of<'ReadRows', { number: number; from: number }>
  | Of<'Rows', { number: number; copy: Copy }>
  /** The comparison takes the same path, with a fingerprint in place of each value. */
  | Of<'ReadFingerprints', { number: number; from: number }>
  | Of<'Fingerprints', { number: number; copy: Copy }>
  /**
   * Y's cursor. With `differs`, the batch at the cursor failed the comparison, and Y needs its
   * rows.
   */
  | Of<'RowsTaken', { number: number; copied: number; differs?: true }>
  /** The log goes from the store that serves through the migrator to the other one. */
  | Of<'ReadLog', { copy: number; after: number }>
  /** `closed`: the number of the phase for which the store has closed, and null while it serves. */
  | Of<'Log', { copy: number; after: number; changes: readonly Change[]; closed: number | null }>
  | Of<'LogTaken', { copy: number; last: number }>;

export type MessageOf<Type extends Message['type']> = Extract<Message, { type: Type }>;

export type StoreRecord =
  | { readonly type: 'heard'; readonly phase: Phase }
  /**
   * `acknowledged`: the other store is known to have the changes up to this one, so a restart
   * leaves them out of the log.
   */
  | { readonly type: 'written'; readonly change: Change; readonly acknowledged?: number }
  | { readonly type: 'followed'; readonly changes: readonly Change[] }
  | { readonly type: 'copied'; readonly copy: Copy }
  /**
   * The result of comparing the pieces from the cursor up to `to`: the names of the rows that
   * differ.
   */
  | { readonly type: 'compared'; readonly to: number; readonly differing: readonly string[] }
  | { readonly type: 'meddled'; readonly row: Row }
  /** The whole state, which replaces all earlier records. */
  | {
      readonly type: 'snapshot';
      readonly phase: Phase;
      readonly rows: readonly Row[];
      readonly last: number;
      readonly log: readonly Change[];
      readonly copied: number;
      readonly changed: readonly (readonly [name: string, at: number])[];
      readonly isRepairing?: boolean;
      readonly mismatches?: number;
    };

export type MigrationEffect = Effect<Message, StoreRecord | Phase | BlockTaken, Value>;

export interface Setting {
  /** The old store. */
  readonly x: NodeId;
  /** The new one. */
  readonly y: NodeId;
  readonly migrator: NodeId;
  /** A message has about this many rows, or at most this many changes. */
  readonly batch: number;
  /** A store closes for a switch only when its follower lacks at most this many changes. */
  readonly lagMax: number;
  /** The ticks after which the migrator aborts a switch that makes no progress. */
  readonly giveUpAfter: number;
  /**
   * Whether the phase `verify` compares fingerprints, unless the operator's command says otherwise.
   */
  readonly compare: boolean;
  /**
   * With `ready` nothing is copied: both stores are empty, or a backup of X was loaded into Y while
   * there were no writes.
   */
  readonly first: Phase;
}

export const ticks = { retry: 5, tell: 10 } as const;
