/**
 * Replicas compare their Merkle trees and send each other what differs. Once all others have had
 * the same root as a replica, they have seen all that it has written, and tombstones can be
 * collected. Only the floor stays, a stable version vector. A late copy of a deleted value lies
 * below the floor, and is ignored. specs/dynamo-store/MerkleSync.tla models the design, and
 * AntiEntropy.tla these messages.
 */

import type { CausalContext } from '../crdts/causal-context.ts';
import { valueAt } from '../lib/collections/large-map.ts';
import { persist, send } from '../lib/effects.ts';
import { sha256 } from '../lib/hash/sha256.ts';
import { andThen, forEachItem } from '../lib/steps.ts';
import { isWithin, joinVectors } from '../lib/version-vector.ts';
import type { NodeId } from '../protocol.ts';
import { type Entry, isDeleted } from './entry.ts';
import { childrenOf, hashAt, isLeaf, leafAt, rootHash, textOf } from './merkle.ts';
import type { MessageOf, StoreEffect, TreeNode } from './message.ts';
import {
  changed,
  compareTimer,
  type Replica,
  type ReplicaStep,
  store,
  withKey,
} from './replica.ts';

/** Two replicas with the same root have the same entries and the same floor. */
function rootOf({ tree, floor }: Replica): string {
  return sha256(`${rootHash(tree)} ${textOf(floor)}`);
}

/** The hash that a replica sends for a node of its tree. */
export function hashOfNode(state: Replica, path: string): string {
  return path === '' ? rootOf(state) : hashAt(state.tree, path);
}

/**
 * Compares with the next replica that may lack something. The timer stops once all replicas agree.
 * @spec AntiEntropy!Start
 */
export function start(state: Replica): ReplicaStep | undefined {
  const { self: source, floor, behind } = state;
  const [dest, ...others] = behind;
  if (dest === undefined) return undefined;
  const nodes = [{ path: '', hash: rootOf(state) }];
  return {
    state: { ...state, behind: [...others, dest] },
    effects: [send({ type: 'Compare', source, dest, nodes, floor }), compareTimer],
  };
}

/**
 * Where hashes differ, the nodes below are compared next, or the entries are sent if the node is a
 * leaf. The nodes of a message are all on one level.
 * @spec AntiEntropy!Compare
 */
export function compare(
  state: Replica,
  { source: dest, dest: source, nodes }: MessageOf<'Compare'>,
): ReplicaStep {
  const { tree, floor } = state;
  const differing = nodes.filter(({ path, hash }) => hashOfNode(state, path) !== hash);
  const [first] = differing;
  if (first === undefined) {
    // Both learn from equal roots. `learn` ignores the hash of any other node.
    const [{ hash }] = nodes as readonly [TreeNode];
    const learned = learn(state, { source: dest, hash }) ?? { state, effects: [] };
    const equal = send({ type: 'Equal', source, dest, hash });
    return { state: learned.state, effects: [equal, ...learned.effects] };
  }
  if (isLeaf(first.path)) {
    const leaves = differing.map(({ path }) => sendLeaf(state, dest, { path, asks: true }));
    return { state, effects: leaves };
  }
  const below = differing.flatMap(({ path }) => childrenOf(tree, path));
  return { state, effects: [send({ type: 'Compare', source, dest, nodes: below, floor })] };
}

/** @spec AntiEntropy!SendLeaf */
function sendLeaf(
  { self: source, tree, floor }: Replica,
  dest: NodeId,
  { path, asks }: Pick<MessageOf<'Leaf'>, 'path' | 'asks'>,
): StoreEffect {
  const entries = [...leafAt(tree, path)];
  return send({ type: 'Leaf', source, dest, path, entries, floor, asks });
}

export function receiveLeaf(
  before: Replica,
  { source, path, entries, floor, asks }: MessageOf<'Leaf'>,
): ReplicaStep {
  const first: ReplicaStep = { state: before, effects: [] };
  const { state, effects } = forEachItem(first, entries, (now, [key, entry]) =>
    store(now, key, { ...entry, floor }),
  );
  const answer = asks ? [sendLeaf(state, source, { path, asks: false })] : [];
  return { state, effects: [...effects, ...answer] };
}

/**
 * Another replica has had the same root as this one has now. Once all others have, they have seen
 * every write that was made here.
 * @spec AntiEntropy!Learn
 */
export function learn(
  state: Replica,
  { source, hash }: Pick<MessageOf<'Equal'>, 'source' | 'hash'>,
): ReplicaStep | undefined {
  if (hash !== rootOf(state)) return undefined;
  const behind = state.behind.filter((replica) => replica !== source);
  const next = { ...state, behind };
  if (behind.length > 0) return { state: next, effects: [] };
  const learned = raiseFloor(next, { [state.self]: state.clock });
  if (learned.state !== next) return learned;
  return { state: next, effects: [{ kind: 'cancelTimer', timer: 'compare' }] };
}

/** A message between replicas carries the floor of its sender. That is applied first. */
export function withFloor<M extends { readonly floor: CausalContext }>(
  before: Replica,
  message: M,
  next: (state: Replica, message: M) => ReplicaStep,
): ReplicaStep {
  return andThen(raiseFloor(before, message.floor), (state) => next(state, message));
}

/**
 * Raises the floor and collects the tombstones below it. The floor is durable before any record
 * that relies on it, since it alone rejects late copies of collected values. The other replicas
 * learn it in the next comparison.
 * @spec Tombstones!RaiseFloor
 * @spec AntiEntropy!RaiseFloor
 */
export function raiseFloor(state: Replica, heard: CausalContext): ReplicaStep {
  if (isWithin(heard, state.floor)) return { state, effects: [] };
  const floor = joinVectors(state.floor, heard);
  const next = changed(collect({ ...state, floor }));
  return { state: next.state, effects: [persist({ type: 'floor', floor }), ...next.effects] };
}

/**
 * A deleted key is dropped if all have seen the deletion. A tombstone with a newer sibling is
 * dropped too. One that is itself the newest sibling stays: without it an older value would come
 * first, as if it had come back.
 * @spec Tombstones!Collect
 * @spec AntiEntropy!Collect
 */
export function collect(state: Replica): Replica {
  const { tree, tombstoned, floor } = state;
  let left = state;
  for (const key of tombstoned) {
    const entry = valueAt(tree.entries, key) as Entry;
    const versions = entry.versions.filter(({ value }, index) => index === 0 || value !== null);
    if (isDeleted(entry) && isWithin(entry.context, floor)) left = withKey(left, key, undefined);
    else if (versions.length < entry.versions.length)
      left = withKey(left, key, { ...entry, versions });
  }
  return left;
}
