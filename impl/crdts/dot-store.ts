/**
 * A dot store has each item under the dot of the update that added it, and no tombstones
 * (Bieniusa et al., An optimized conflict-free replicated set, INRIA RR-8083, 2012; Almeida et al.,
 * JPDC 2018, section 7.2). An item that one side lacks although it has seen the item's dot was
 * removed there.
 */
import { sortedMap } from '../lib/collections/sorted-map.ts';
import type { Seen } from './crdt.ts';
import type { Dot } from './dot.ts';

export type DotStore<Item> = ReadonlyMap<Dot, Item>;

export function joinDotStores<Item>(
  a: Seen<DotStore<Item>>,
  b: Seen<DotStore<Item>>,
): DotStore<Item> {
  const joined = new Map<Dot, Item>();
  for (const [dot, item] of a.state) if (survives(dot, b)) joined.set(dot, item);
  for (const [dot, item] of b.state) if (survives(dot, a)) joined.set(dot, item);
  return joined;
}

function survives<Item>(dot: Dot, other: Seen<DotStore<Item>>): boolean {
  return other.state.has(dot) || !other.saw(dot);
}

/** The distinct items, in an order that is the same at every replica. */
export function distinctItems<Item>(store: DotStore<Item>): readonly Item[] {
  const byText = new Map([...store.values()].map((item) => [canonicalText(item), item]));
  return [...byText.keys()].sort().map((text) => byText.get(text) as Item);
}

/**
 * The author of a value has its fields in the client's order, and other replicas in the order of
 * the encoding.
 */
function canonicalText(item: unknown): string {
  return JSON.stringify(item, (_name, value) =>
    value === null || typeof value !== 'object' || Array.isArray(value)
      ? value
      : Object.fromEntries(sortedMap(Object.entries(value))),
  );
}
