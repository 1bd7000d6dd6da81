/**
 * The lattice laws of a cart, which of its queries are monotonic, and the options of the protocol.
 */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { calmCart } from '../../../impl/calm-cart/calm-cart.ts';
import {
  additionsOf,
  type Cart,
  contentsOf,
  type Fact,
  isComplete,
  join,
} from '../../../impl/calm-cart/cart.ts';
import type { Protocol } from '../../../impl/protocol.ts';

const item = fc.constantFrom('a', 'ab', '');
const update = fc.oneof(
  fc.record({ type: fc.constant('add' as const), item, quantity: fc.integer({ min: 1, max: 3 }) }),
  fc.record({ type: fc.constant('remove' as const), item }),
);

/** A sealed cart, and three parts of it, each in an order of its own. */
const parts = fc.array(update, { maxLength: 12, size: 'max' }).chain((updates) => {
  const facts = [...updates, { type: 'seal' } as const].map(
    (fact: Fact, index) => [index + 1, fact] as const,
  );
  const part = fc.shuffledSubarray(facts).map((some): Cart => new Map(some));
  return fc.record({ whole: fc.constant<Cart>(new Map(facts)), a: part, b: part, c: part });
});
const runs = { seed: 1, numRuns: 200 };

test('the join is commutative, associative and idempotent', () => {
  const property = fc.property(parts, ({ a, b, c }) => {
    expect(join(a, b)).toEqual(join(b, a));
    expect(join(join(a, b), c)).toEqual(join(a, join(b, c)));
    expect(join(a, a)).toEqual(a);
  });
  fc.assert(property, runs);
});

test('a cart is complete exactly if it has all facts, and then their order of arrival does not matter', () => {
  const property = fc.property(parts, ({ whole, a }) => {
    expect(isComplete(a)).toBe(a.size === whole.size);
    expect(contentsOf(join(a, whole))).toEqual(contentsOf(whole));
  });
  fc.assert(property, runs);
});

test('the additions are monotonic, and the contents are not', () => {
  const isMonotonic = (query: typeof contentsOf): boolean => {
    const property = fc.property(parts, ({ a, b }) => {
      const later = new Map(query(join(a, b)));
      return query(a).every(([name, quantity]) => quantity <= (later.get(name) ?? 0));
    });
    return !fc.check(property, runs).failed;
  };
  expect([isMonotonic(additionsOf), isMonotonic(contentsOf)]).toEqual([true, false]);
});

test('clients with similar names share no cart', () => {
  const carts = Object.entries({ a: 'b c', 'a b': 'c', '"a': 'b" c' }).map(([client, cart]) => {
    const protocol: Protocol = calmCart({ replicas: ['r1'], clients: [client] });
    const program = protocol.program(client);
    const { state } = program.start(client, [], new Map());
    return program.call?.(state, { type: 'checkout', cart })?.state.open.cart;
  });
  expect(new Set(carts).size).toBe(3);
});

test.each([
  [{ replicas: [] }, 'the number of replicas must be'],
  [{ clients: ['r1'] }, 'have one name'],
  [{ updatesMax: 0 }, 'updatesMax must be a whole number'],
])('the options %j are refused', (options, message) => {
  expect(() => calmCart({ replicas: ['r1'], clients: ['alice'], ...options })).toThrow(message);
});
