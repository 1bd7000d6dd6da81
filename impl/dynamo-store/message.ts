/**
 * The messages of the store. `number` is the client's number for its operation. The answer carries it too, so a late answer
 * cannot pass for one to the next operation. It is 0 where no client asks.
 */
import type { CausalContext } from '../crdts/causal-context.ts';
import type { BlockTaken } from '../lib/client/request-numbers.ts';
import type { Effect, Envelope, NodeId } from '../protocol.ts';
import type { Entry, Known, Value } from './entry.ts';

/** `strong`: strong operations on a key are linearizable. */
export type Operation =
  | { readonly type: 'get'; readonly key: string; readonly strong?: boolean }
  | {
      readonly type: 'put';
      readonly key: string;
      /** `null` deletes. */
      readonly value: Value;
      readonly strong?: boolean;
      /**
       * From a `get`: this put replaces the values that it returned. Without it, this put replaces nothing and becomes a
       * sibling. A strong put ignores it: it reads first, and replaces all that it finds.
       */
      readonly context?: CausalContext;
    };

/** What a `get` returns. A `put` returns null. */
export interface Found {
  /** Siblings, the newest first; empty if there is no value. A `null` among them is a delete that was concurrent with a put. */
  readonly values: readonly Value[];
  readonly context: CausalContext;
}

/** One range of the ring: its replicas, and the spare nodes, which keep hints for a replica that is away. */
export interface Setting {
  readonly replicas: readonly NodeId[];
  readonly spares: readonly NodeId[];
  readonly clients: readonly NodeId[];
  /** R: how many replicas must answer a read, or the read of a strong put. */
  readonly readQuorum: number;
  /** W: how many replicas must have what was written, or what a strong `get` returns. */
  readonly writeQuorum: number;
  /** How many request numbers a client reserves with one record, see request-numbers.ts. */
  readonly numbersAtOnce: number;
  /** Whether replicas run anti-entropy. False only in models that are searched exhaustively. */
  readonly compares: boolean;
}

type Of<Type extends string, Content> = Envelope & { readonly type: Type } & Readonly<Content>;

/** A node of the Merkle tree: its path from the root, a digit for each step, and its hash. */
export interface TreeNode {
  readonly path: string;
  readonly hash: string;
}

export type Message =
  /** What do you know of the key? A weak put asks too, to find a replica that is up. */
  | Of<'Read', { key: string; number: number }>
  | Of<'Known', { key: string; number: number; known: Known }>
  /** One replica makes the new version, and the client spreads it. */
  | Of<'Write', { key: string; number: number; value: Value; context: CausalContext }>
  | Of<'Written', { key: string; number: number; known: Known }>
  | Of<'Store', { key: string; number: number; known: Known }>
  /** `seen`: all writes of the key that the replica has seen. */
  | Of<'Stored', { key: string; number: number; seen: CausalContext }>
  /** To a spare node: keep this for `replica`, which does not answer. */
  | Of<'Hint', { key: string; number: number; known: Known; replica: NodeId }>
  | Of<'Hinted', { key: string; number: number; replica: NodeId }>
  /** Between replicas: hashes, and the entries of a leaf whose hashes differ. */
  | Of<'Compare', { nodes: readonly TreeNode[]; floor: CausalContext }>
  | Of<'Equal', { hash: string }>
  | Of<
      'Leaf',
      {
        path: string;
        entries: readonly (readonly [key: string, entry: Entry])[];
        floor: CausalContext;
        /** Whether the receiver is to send its own entries of the leaf. */
        asks: boolean;
      }
    >;

export type MessageOf<Type extends Message['type']> = Extract<Message, { readonly type: Type }>;

/** What a replica knows of a key. `made`: the put that made a version here. */
export interface EntryRecord {
  readonly type: 'entry';
  readonly key: string;
  readonly entry: Entry;
  readonly made?: { readonly client: NodeId; readonly number: number };
}

export type ReplicaRecord =
  | EntryRecord
  /** The floor has risen, and the tombstones that it covers are collected. */
  | { readonly type: 'floor'; readonly floor: CausalContext }
  /** Written by compaction: what the dropped records said, apart from entries and floor. */
  | { readonly type: 'counters'; readonly clock: number; readonly requests: Requests };

/** A deduplication table as plain data. */
type Requests = readonly (readonly [client: NodeId, number: number])[];

/** What a spare node keeps for a replica, until it has handed it off. */
export type HintRecord =
  | {
      readonly type: 'hint';
      readonly client: NodeId;
      readonly number: number;
      readonly replica: NodeId;
      readonly key: string;
      readonly known: Known;
    }
  | { readonly type: 'handed off'; readonly replica: NodeId; readonly key: string }
  /** Written by compaction: all that is kept for a replica. */
  | {
      readonly type: 'kept';
      readonly replica: NodeId;
      readonly hints: readonly (readonly [key: string, known: Known])[];
      readonly requests: Requests;
    };

export type StoreEffect = Effect<Message, ReplicaRecord | HintRecord | BlockTaken, Found | null>;

/** In ticks. Whatever they are, no promise breaks: too short costs messages, and too long costs time. */
export const ticks = { retry: 10, handOff: 30, compare: 50 } as const;
