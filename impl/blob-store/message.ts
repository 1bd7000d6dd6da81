/** The operations and messages of the blob store. Messages to the manager are Raft's. */
import { murmur3 } from '../lib/hash/murmur3.ts';
import type { Bytes, NodeId } from '../protocol.ts';
import type { Extent, Page } from './stream-manager.ts';

export type Operation =
  /**
   * `ifMatch`: the ETag that the blob must have, or null if it must not exist. Returns the new
   * ETag, or null if it does not match.
   */
  | {
      readonly type: 'put';
      readonly key: string;
      readonly value: string;
      readonly ifMatch?: string | null;
    }
  /** Returns the value with its ETag, or null. */
  | { readonly type: 'get'; readonly key: string }
  | { readonly type: 'delete'; readonly key: string }
  /** Returns up to `limit` keys with the prefix, in order, beginning behind `after`. */
  | {
      readonly type: 'list';
      readonly prefix: string;
      readonly after?: string;
      readonly limit: number;
    };

export type Output =
  | string
  | null
  | readonly string[]
  | { readonly value: string; readonly etag: string };

/** Blocks are numbered from 0 within their extent. */
export interface BlockAddress {
  readonly extent: number;
  readonly index: number;
}

export interface BlockRef extends BlockAddress {
  readonly checksum: number;
}

export const checksumOf = (bytes: Bytes): number => murmur3(bytes);

/**
 * An extent as the custodian announces it. `move` asks a further node for a copy, in place of a
 * dead replica.
 */
export interface Surveyed extends Extent {
  readonly move: { readonly from: NodeId; readonly to: NodeId } | null;
}

/** A fenced replica: the number of its blocks, and the number before the first damaged one. */
export interface Holding {
  readonly extent: number;
  readonly stored: number;
  readonly intact: number;
}

interface Bodies {
  Append: BlockRef & { bytes: Bytes };
  Appended: BlockAddress;
  /** The replica is fenced or collected, and takes no more appends. */
  Refused: BlockAddress;
  Read: BlockAddress;
  /** `bytes` is null if the node has no intact copy. */
  Block: BlockRef & { bytes: Bytes | null };
  /** An extent with an id in the page's range that is not listed has been collected. */
  Survey: Pick<Page, 'from' | 'to'> & { round: number; extents: readonly Surveyed[] };
  /** The node's replicas of the surveyed extents that are not open. */
  Report: { round: number; holdings: readonly Holding[] };
  /** A front end asks whether a suspected node has recovered. */
  Ping: unknown;
  Pong: unknown;
}

export type MessageOf<Type extends keyof Bodies> = Readonly<
  { type: Type; source: NodeId; dest: NodeId } & Bodies[Type]
>;
export type Message = { [Type in keyof Bodies]: MessageOf<Type> }[keyof Bodies];
