/**
 * The messages between clients and shards, and between shards. All may be lost, duplicated and
 * reordered. Shards are numbered from 0 in the order of their keys. A transaction's coordinator is
 * the first of its shards.
 */
import type { Key, Range, Value } from '../lib/transactions/keys.ts';
import type { Envelope, NodeId } from '../protocol.ts';

/**
 * One attempt at a transaction, named by its client and a number that only increases: `alice#7`.
 */
export type Tx = string;

export const txOf = (client: NodeId, number: number): Tx => `${client}#${number}`;
export const clientOf = (tx: Tx): NodeId => tx.slice(0, tx.lastIndexOf('#'));
export const numberOf = (tx: Tx): number => Number(tx.slice(tx.lastIndexOf('#') + 1));

export type Row = readonly [key: Key, value: Value];

/** What a transaction does at one shard. */
export interface Work {
  /** For wound-wait: the smaller is older. It stays the same when the transaction is retried. */
  readonly priority: number;
  readonly shards: readonly number[];
  readonly reads: readonly Range[];
  readonly writes: readonly Row[];
}

export const clockSetBack =
  'the clock is behind stored timestamps: it was fast, or has been set back';

export type RefusalReason =
  | 'wounded'
  | 'timed out'
  | 'locks lost'
  | 'too old'
  | 'too large'
  | typeof clockSetBack;

export type Body = { readonly tx: Tx } & (
  | { readonly type: 'Read'; readonly priority: number; readonly reads: readonly Range[] }
  /** `grant` names the read locks. Locks that are lost and taken again have another one. */
  | { readonly type: 'ReadReply'; readonly grant: string; readonly rows: readonly Row[] }
  | { readonly type: 'Prepare'; readonly grant: string | null; readonly work: Work }
  /** A participant is prepared. Repeated, it also asks for the outcome. */
  | { readonly type: 'Vote'; readonly timestamp: number }
  /** Asks the coordinator to abort, if it still can. */
  | { readonly type: 'Abort' }
  /** The commit timestamp, or null for an abort. */
  | { readonly type: 'Outcome'; readonly timestamp: number | null }
  /** A participant has applied the commit. */
  | { readonly type: 'Ack' }
  /** The client has abandoned this attempt. It has no effect on a prepared transaction. */
  | { readonly type: 'Release' }
  /** Without a timestamp, the shard's leader chooses one. */
  | {
      readonly type: 'SnapshotRead';
      readonly reads: readonly Range[];
      readonly timestamp: number | null;
      readonly staleTicks: number;
    }
  | {
      readonly type: 'SnapshotReply';
      readonly timestamp: number;
      readonly rows: readonly Row[];
      readonly isLeader: boolean;
    }
  /**
   * Not an outcome: after `Prepare`, only the coordinator can say that the transaction has aborted.
   */
  | { readonly type: 'Refused'; readonly reason: RefusalReason }
);

export type Message = Body & Envelope;

export type MessageOf<Type extends Message['type']> = Extract<Message, { readonly type: Type }>;
