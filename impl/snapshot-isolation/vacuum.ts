/**
 * Deletes versions that no snapshot can see. The oldest snapshot decides, not the oldest writer.
 */
import { changesBetween, entriesFrom } from '../lib/collections/sorted-map.ts';
import type { Key } from '../lib/transactions/keys.ts';
import { horizon, type Store, type StoreStep, withChain } from './store.ts';
import { retained } from './versions.ts';

/** @spec SnapshotIsolation!Vacuum */
export function vacuum(store: Store, { key }: { readonly key: Key }): StoreStep | undefined {
  const chain = store.chains.get(key) ?? [];
  const left = retained(chain, horizon(store));
  if (left.length === chain.length) return undefined;
  return { state: withChain(store, key, left), effects: [] };
}

/** The keys for which a step may have enabled or disabled `vacuum`. Other keys cost no time. */
export function keysAffected(before: Store, after: Store): readonly Key[] {
  const changes = before.chains === after.chains ? [] : changesBetween(before.chains, after.chains);
  const keys = new Set(changes.map(([key]) => key));
  const oldest = horizon(after);
  for (const [ts, superseded] of entriesFrom(after.superseded, horizon(before) + 1)) {
    if (ts > oldest) break;
    for (const key of superseded) keys.add(key);
  }
  return [...keys].sort();
}

/** Drops read locks that no running transaction can conflict with.
 *  @spec SnapshotIsolation!ForgetReaders */
export function forgetReaders(store: Store): StoreStep | undefined {
  const oldest = horizon(store);
  const { keys, ranges } = store.oldReads;
  const leftKeys = [...keys].filter(([, bound]) => bound > oldest);
  const leftRanges = [...ranges].filter(([, { bound }]) => bound > oldest);
  if (leftKeys.length + leftRanges.length === keys.size + ranges.size) return undefined;
  const oldReads = { keys: new Map(leftKeys), ranges: new Map(leftRanges) };
  return { state: { ...store, oldReads }, effects: [] };
}
