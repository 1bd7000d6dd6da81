/**
 * G-Counter: each actor counts for itself, the value is the sum (Shapiro et al., INRIA RR-7506,
 * 2011, specification 6). The entry belongs to one incarnation of a replica, not to the replica:
 * after a restore from a backup it would count again from an old number, and a maximum would
 * swallow its increments.
 */
import { sortedMap } from '../lib/collections/sorted-map.ts';
import type { Crdt } from './crdt.ts';
import type { Actor } from './dot.ts';

export type GCounter = ReadonlyMap<Actor, number>;
export interface GCounterUpdate {
  readonly type: 'increment';
  /** A natural number. */
  readonly amount: number;
}

export const gCounter: Crdt<GCounter, GCounterUpdate, number> = {
  bottom: new Map(),
  join: (a, b) => joinEntries(a.state, b.state, Math.max),
  mutate(state, { amount }, { actor }) {
    return { state: new Map([[actor, (state.get(actor) ?? 0) + amount]]), covers: [] };
  },
  value: (state) => inActorOrder(state).reduce((sum, count) => sum + count, 0),
};

/**
 * Beyond 2^53 a sum is rounded, and depends on the order of its terms. So every replica adds in the
 * same order.
 */
export function inActorOrder<Entry>(entries: ReadonlyMap<Actor, Entry>): readonly Entry[] {
  return [...sortedMap(entries).values()];
}

/** Entry by entry; entries that only one side has stay as they are. */
export function joinEntries<Entry>(
  a: ReadonlyMap<Actor, Entry>,
  b: ReadonlyMap<Actor, Entry>,
  join: (a: Entry, b: Entry) => Entry,
): ReadonlyMap<Actor, Entry> {
  const joined = new Map(a);
  for (const [actor, entry] of b) {
    const mine = joined.get(actor);
    joined.set(actor, mine === undefined ? entry : join(mine, entry));
  }
  return joined;
}
