/**
 * The messages of the store. `number` is the client's number for its operation. The answer carries
 * it too, so a late answer cannot pass for one to the next operation. It is 0 where no client asks.
 */
import type { CausalContext } from '../crdts/causal-context.ts';
import type { BlockTaken } from '../lib/client/request-numbers.ts';
import type { Effect, Envelope, NodeId } from '../protocol.ts';
import type { Entry, Found, Known, Value } from './entry.ts';

interface Request {
  /** The partition key. */
  readonly key: string;
  /** Strong operations on an item are linearizable. */
  readonly strong?: boolean;
}

interface ItemRequest extends Request {
  /** The sort key. An item without one is a different item, and no query returns it. */
  readonly sort?: string;
}

export interface Put extends ItemRequest {
  readonly type: 'put';
  /** `null` deletes. */
  readonly value: Value;
  /**
   * From a read of the same item: this put replaces the values that it returned. Without it, this
   * put replaces nothing and becomes a sibling. A strong put ignores it: it reads first, and
   * replaces all that it finds.
   */
  readonly context?: CausalContext;
}

/** Lists the items of one partition with `from <= sort < to`, in the order of UTF-16 code units. */
export interface Query extends Request {
  readonly type: 'query';
  readonly from?: string;
  readonly to?: string;
  /** At most `pageMax`, which is the default. */
  readonly limit?: number;
}

/** A `get` returns `Found`, and a `put` returns null. */
export type ItemOperation = (ItemRequest & { readonly type: 'get' }) | Put;
export type Operation = ItemOperation | Query;

/** The result of a query. */
export interface Listing {
  readonly items: readonly (Found & { readonly sort: string })[];
  /**
   * The `from` of the next query, or null if the range is exhausted. A listing may be short, or
   * even empty, and still have one.
   */
  readonly next: string | null;
}

/** One replica's answer to a query: its first entries in the range, by sort key. */
export interface Page {
  readonly rows: readonly (readonly [sort: string, entry: Entry])[];
  /** Whether the replica has further entries in the range. */
  readonly isTruncated: boolean;
  readonly floor: CausalContext;
}

/** The replicas of a range, as the JSON text of their sorted names. */
export type RangeName = string;

/** On a ring, the records and the anti-entropy messages of a replica name its range. */
interface InRange {
  readonly range?: RangeName;
}

export interface Setting {
  /** The storage nodes. */
  readonly replicas: readonly NodeId[];
  /**
   * Dedicated fallback nodes, which store only hints. On a ring they follow the storage nodes in
   * each preference list.
   */
  readonly spares: readonly NodeId[];
  readonly clients: readonly NodeId[];
  /** N: how many storage nodes have each key. Default: all. */
  readonly replicationFactor: number;
  /** The number of places that each storage node has on the ring. Default: 16. */
  readonly virtualNodes: number;
  /** The largest number of items in the result of a query. Default: 100. */
  readonly pageMax: number;
  /**
   * The result of a query ends with the item that reaches this size. Default and maximum: 4 MiB.
   */
  readonly pageBytes: number;
  /**
   * A leaf of the Merkle tree with more entries is hashed incrementally. All replicas need the same
   * value. Default: 32.
   */
  readonly smallLeafMax: number;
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
  /**
   * Reads one item; `key` is its item key (items.ts). A weak put reads too, to find a replica that
   * is up.
   */
  | Of<'Read', { key: string; number: number }>
  | Of<'Known', { key: string; number: number; known: Known }>
  /** One replica creates the new version, and the client spreads it. */
  | Of<'Write', { key: string; number: number; value: Value; context: CausalContext }>
  | Of<'Written', { key: string; number: number; known: Known }>
  | Of<'Store', { key: string; number: number; known: Known }>
  /** `seen`: all writes of the key that the replica has seen. */
  | Of<'Stored', { key: string; number: number; seen: CausalContext }>
  /** Asks a fallback node to keep a version for `replica`, which does not answer. */
  | Of<'Hint', { key: string; number: number; known: Known; replica: NodeId }>
  | Of<'Hinted', { key: string; number: number; replica: NodeId }>
  | Of<
      'Query',
      { partition: string; number: number; from: string; to: string | null; limit: number }
    >
  | Of<'Page', { partition: string; number: number; page: Page }>
  /** Between replicas: hashes, and the entries of a leaf whose hashes differ. */
  | Of<'Compare', InRange & { nodes: readonly TreeNode[]; floor: CausalContext }>
  | Of<'Equal', InRange & { hash: string }>
  | Of<
      'Leaf',
      InRange & {
        path: string;
        entries: readonly (readonly [key: string, entry: Entry])[];
        floor: CausalContext;
        /** Whether the receiver is to send its own entries of the leaf. */
        asks: boolean;
      }
    >;

export type MessageOf<Type extends Message['type']> = Extract<Message, { readonly type: Type }>;

/** The new entry of an item. `made`: the put that created a version here. */
export interface EntryRecord extends InRange {
  readonly type: 'entry';
  readonly key: string;
  readonly entry: Entry;
  readonly made?: { readonly client: NodeId; readonly number: number };
}

export type ReplicaRecord =
  | EntryRecord
  /** The floor has risen, and the tombstones that it covers are collected. */
  | (InRange & { readonly type: 'floor'; readonly floor: CausalContext })
  /** Written by compaction: the state from the dropped records, apart from entries and floor. */
  | (InRange & { readonly type: 'counters'; readonly clock: number; readonly requests: Requests });

/** A deduplication table as plain data. */
type Requests = readonly (readonly [client: NodeId, number: number])[];

/** The hints of a fallback node. */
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
  /** Written by compaction: all hints for a replica. */
  | {
      readonly type: 'kept';
      readonly replica: NodeId;
      readonly hints: readonly (readonly [key: string, known: Known])[];
      readonly requests: Requests;
    };

export type NodeRecord = ReplicaRecord | HintRecord;

export type StoreEffect = Effect<Message, NodeRecord | BlockTaken, Found | Listing | null>;

/**
 * The timeouts. Safety does not depend on them: short ones cost messages, and long ones cost time.
 */
export const ticks = { retry: 10, handOff: 30, compare: 50 } as const;
