/**
 * The state machine: Raft's key-value store with a revision, as in etcd. The revision starts at 1,
 * and each write raises it. One sorted map holds both, so that a snapshot writes only what has
 * changed.
 */
import { withEntry } from '../lib/collections/sorted-map.ts';
import type { Value } from '../raft/command.ts';
import type { EmbeddedMachine } from '../raft/embedded-server.ts';
import { applyOperation } from '../raft/key-value.ts';
import { mapSnapshot } from '../raft/state-machine.ts';

export type Store = ReadonlyMap<string, NonNullable<Value>>;

export interface Write {
  readonly type: 'put';
  readonly key: string;
  readonly value: Value;
  /** Only in migrated entries, whose revisions were their log indexes. */
  readonly revision?: number;
}

/** The entry of the map that holds a key's value. */
export const slotOf = (key: string): string => `key ${key}`;

export function revisionOf(store: Store): number {
  return (store.get('revision') as number | undefined) ?? 1;
}

export function withRevision(store: Store, revision: number): Store {
  return withEntry(store, 'revision', revision);
}

export function valueIn(store: Store, key: string): Value {
  return store.get(slotOf(key)) ?? null;
}

/** The output of a write is its revision. */
export const storeMachine: EmbeddedMachine<Store, Write, number> = {
  initial: new Map(),
  apply(store, write, context) {
    const { state } = applyOperation(store, { ...write, key: slotOf(write.key) }, context);
    const revision = write.revision ?? revisionOf(store) + 1;
    return { state: withRevision(state, revision), output: revision };
  },
  snapshot: mapSnapshot(),
};
