/**
 * The store against the package lru-cache, and the number of hash table accesses that an operation
 * takes.
 */

import fc from 'fast-check';
import { LRUCache } from 'lru-cache';
import { expect, test, vi } from 'vitest';
import { emptyLru, insert, type Lru, peek, remove, touch } from '../../../impl/local-cache/lru.ts';
import { entriesOf } from '../../../models/local-cache/mapping.ts';

test.each([1, 2, 5, 40])(
  'with a capacity of %i, results and order are those of lru-cache',
  (capacity) => {
    const operation = fc.record({
      type: fc.constantFrom('get', 'get', 'set', 'set', 'set', 'set', 'peek', 'delete'),
      key: fc.nat(2 * capacity).map((n) => ['', '__proto__', 'null'][n] ?? `${n}`),
      ttl: fc.constantFrom(2, 3, 10, 1000),
      wait: fc.constantFrom(0, 0, 1, 2),
    });
    const operations = fc.array(operation, {
      minLength: 30 + 5 * capacity,
      maxLength: 60 + 10 * capacity,
    });
    const property = fc.property(operations, (list) => {
      let now = 1;
      let lru = emptyLru<number>(capacity);
      const oracle = new LRUCache<string, number>({
        max: capacity,
        ttl: 1,
        ttlResolution: 0,
        perf: { now: () => now },
      });
      for (const [value, { type, key, ttl, wait }] of list.entries()) {
        now += wait;
        if (type === 'set') {
          lru = insert(lru, key, { value, expires: now + ttl });
          // lru-cache still serves an entry whose age equals its TTL.
          oracle.set(key, value, { ttl: ttl - 1 });
        } else if (type === 'delete') {
          lru = remove(lru, key);
          oracle.delete(key);
        } else {
          expect(peek(lru, key, now)?.value).toBe(
            type === 'get' ? oracle.get(key) : oracle.peek(key),
          );
          if (type === 'get') lru = touch(lru, key, now);
        }
        const live = entriesOf(lru).filter(({ expires }) => now < expires);
        expect(`${lru.links.size} ${live.map((one) => one.key)}`).toBe(
          `${oracle.size} ${[...oracle.rkeys()]}`,
        );
      }
    });
    fc.assert(property, { seed: 47, numRuns: 15 });
  },
);

/** The calls of the methods of Map, which also count the copying of one. */
function accessesWith(size: number): number {
  let lru: Lru<number> = emptyLru(size);
  for (let value = 0; value < size; value++) lru = insert(lru, `${value}`, { value, expires: 9 });
  const methods = ['get', 'set', 'delete', 'has'] as const;
  const spies = methods.map((name) => vi.spyOn(Map.prototype, name));
  remove(touch(touch(insert(lru, 'new', { value: 0, expires: 9 }), '50', 0), '60', 9), '70');
  const count = spies.reduce((sum, { mock }) => sum + mock.calls.length, 0);
  for (const spy of spies) spy.mockRestore();
  return count;
}

test('an eviction, a hit, an expiry and a removal cost the same with 100 entries and with 20,000', () => {
  const few = accessesWith(100);
  expect(few).toBeGreaterThan(0);
  expect(accessesWith(20_000)).toBe(few);
});
