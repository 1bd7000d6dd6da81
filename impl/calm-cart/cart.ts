/**
 * A cart as a lattice: a growing set of facts, each at the position that the cart's owner gave it
 * (Alvaro et al., CIDR 2011; Conway et al., SoCC 2012). A removal is one more fact. The seal is the
 * last one, and the positions before it are its manifest.
 */
import { sortedMap } from '../lib/collections/sorted-map.ts';

export type Update =
  | { readonly type: 'add'; readonly item: string; readonly quantity: number }
  | { readonly type: 'remove'; readonly item: string };

export type Fact = Update | { readonly type: 'seal' };

/** Facts by position, from 1. */
export type Cart = ReadonlyMap<number, Fact>;

/** Items with their quantities, sorted by item. */
export type Contents = readonly (readonly [item: string, quantity: number])[];

export const emptyCart: Cart = new Map();

/**
 * The least upper bound. The owner gives out each position once, so two carts agree wherever both
 * have a fact.
 */
export function join(one: Cart, other: Cart): Cart {
  return new Map([...other, ...one]);
}

/**
 * Applies the facts in the owner's order. Not monotonic: a fact that arrives later can take an item
 * out again.
 */
export function contentsOf(cart: Cart): Contents {
  const quantities = new Map<string, number>();
  for (const [, fact] of [...cart].sort(([a], [b]) => a - b)) {
    if (fact.type === 'add')
      quantities.set(fact.item, (quantities.get(fact.item) ?? 0) + fact.quantity);
    if (fact.type === 'remove') quantities.delete(fact.item);
  }
  return [...sortedMap(quantities)];
}

/** Everything that was ever added. Monotonic: more facts only make the answer larger. */
export function additionsOf(cart: Cart): Contents {
  return contentsOf(new Map([...cart].filter(([, { type }]) => type === 'add')));
}

/**
 * Whether the cart has its seal and all of the manifest. Monotonic: once true, it stays true and
 * the contents are final.
 */
export function isComplete(cart: Cart): boolean {
  return cart.get(cart.size)?.type === 'seal';
}
