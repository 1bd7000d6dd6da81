/**
 * Memoization for mappings. The engine caches conversions by identity, so an unchanged part should
 * give the same object.
 */
import type { Protocol, World } from 'lockstep/model';

/** Caches by the first argument alone, so one key must always come with an equivalent context. */
export function cached<Key extends object, Value, Context extends readonly unknown[] = []>(
  compute: (key: Key, ...context: Context) => Value,
): (key: Key, ...context: Context) => Value {
  const values = new WeakMap<Key, Value>();
  return (key, ...context) => {
    if (!values.has(key)) values.set(key, compute(key, ...context));
    return values.get(key) as Value;
  };
}

/** For a value that changes only when a message is sent. */
export function cachedBySent<Value>(compute: (world: World) => Value): (world: World) => Value {
  const bySent = cached((_: object, world: World) => compute(world));
  return (world) => bySent(world.network.everSent, world);
}

/** For a value that also depends on the protocol's setup, since protocols may share an object. */
export function cachedPerProtocol<Key extends object, Value>(
  compute: (key: Key, world: World) => Value,
): (key: Key, world: World) => Value {
  const cacheOf = cached((_: Protocol) => cached(compute));
  return (key, world) => cacheOf(world.protocol)(key, world);
}

/** The value of the key in the cache, which is computed if it is missing. */
export function remembered<Key, Value>(
  cache: { get(key: Key): Value | undefined; set(key: Key, value: Value): unknown },
  key: Key,
  compute: () => Value,
): Value {
  let value = cache.get(key);
  if (value === undefined) {
    value = compute();
    cache.set(key, value);
  }
  return value;
}
