/** Deletes versions that no snapshot can see. The oldest snapshot decides, not the oldest writer. */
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
