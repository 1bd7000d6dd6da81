/**
 * A view is the old and the new membership of the ring. While they differ, some keys change owners,
 * and a quorum is a majority of the old owners and a majority of the new ones. Views are numbered,
 * and the newest one counts.
 */
import { includesMajority } from '../lib/quorum.ts';
import type { NodeId } from '../protocol.ts';
import { ownersOnRing, type Place } from './ring.ts';

export interface View {
  readonly version: number;
  readonly old: readonly NodeId[];
  readonly new: readonly NodeId[];
}

/** The configuration of all nodes. */
export interface Setting {
  /** The node that decides on views. */
  readonly service: NodeId;
  /** The nodes that may join. */
  readonly servers: readonly NodeId[];
  readonly ring: readonly Place[];
  /** The replication factor. */
  readonly copies: number;
  readonly first: View;
  /** The entries in a streamed batch, which may have a few more. */
  readonly batch: number;
}

export interface Owners {
  readonly old: readonly NodeId[];
  readonly new: readonly NodeId[];
}

/** Both are the same while the ring does not change. */
export function ownersOf({ ring, copies }: Setting, view: View, key: string): Owners {
  const among = (members: readonly NodeId[]) => ownersOnRing(ring, key, { members, copies });
  return { old: among(view.old), new: among(view.new) };
}

/** @spec ConsistentHashing!IsQuorum */
export function isQuorum(nodes: readonly NodeId[], owners: Owners): boolean {
  return includesMajority(nodes, owners.old) && includesMajority(nodes, owners.new);
}

export function isChanging({ old, new: next }: View): boolean {
  return [...old, ...next].some((node) => old.includes(node) !== next.includes(node));
}

/** Whether the node may get keys in this view: it joins, or it stays while another one leaves. */
export function gains(view: View, node: NodeId): boolean {
  const isJoining = !view.old.includes(node);
  return (
    view.new.includes(node) && (isJoining || view.old.some((other) => !view.new.includes(other)))
  );
}
