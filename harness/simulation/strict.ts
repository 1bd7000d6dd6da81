/**
 * Deep-freezes what programs return. A program that modifies a state or a message in place then
 * fails at that line, instead of corrupting the worlds that share the object.
 */
import type { Step } from '../../impl/protocol.ts';
import { keyOf } from './key.ts';

type Frozen = Pick<WeakSet<object>, 'has'> & { add(value: object): void };

const everFrozen = new WeakSet<object>();

/**
 * Deep-freezes plain data, including Maps and Sets, and returns it. Throws TypeError for anything
 * else. An object that is in `frozen` is not traversed again. For many short-lived values, a Set
 * that is discarded with them is faster than the default.
 */
export function deepFreeze<T>(value: T, frozen: Frozen = everFrozen): T {
  freeze(value, frozen, 1);
  return value;
}

/** The same for the result of a handler. Its effects, with their messages, do not recur. */
export function freezeStep<T extends Step<unknown>>(step: T): T {
  for (const name in checked(step)) freeze(step[name], everFrozen, name === 'effects' ? 3 : 1);
  return Object.freeze(step);
}

/** A small object of primitives is cheaper to visit again than to record in the weak set. */
const unnotedMax = 16;

/** Small objects in the top `levels` of the value are not recorded either, since few recur. */
function freeze(value: unknown, frozen: Frozen, levels: number): void {
  if (typeof value !== 'object' || value === null) return void checked(value);
  if (frozen.has(value)) return;
  if (value instanceof Map || value instanceof Set) freezeEntries(value, frozen);
  else {
    const parts = Object.values(checked(value));
    if (parts.length > unnotedMax || (levels <= 0 && parts.some(isObject))) frozen.add(value);
    for (const part of parts) freeze(part, frozen, levels - 1);
  }
  Object.freeze(value);
}

function isObject(value: unknown): boolean {
  return typeof value === 'object' && value !== null;
}

/** Rejects functions and class instances, whose content is opaque. `keyOf` throws the error. */
function checked<T>(value: T): T {
  const isOpaque =
    typeof value === 'object' && value !== null
      ? !Array.isArray(value) && Object.getPrototypeOf(value) !== Object.prototype
      : typeof value === 'function' || typeof value === 'symbol';
  if (isOpaque) keyOf(value);
  return value;
}

// Object.freeze does not stop Map.prototype.set: the content of a Map is not in its properties.
function freezeEntries(collection: Map<unknown, unknown> | Set<unknown>, frozen: Frozen): void {
  if (!Object.isExtensible(collection) && collection.clear !== refuse)
    throw new TypeError(
      'Object.freeze does not protect a Set or Map, and keeps Lockstep from doing so: remove it',
    );
  frozen.add(collection);
  collection.forEach((item, key) => {
    freeze(key, frozen, 0);
    if (item !== key) freeze(item, frozen, 0);
  });
  for (const method of ['set', 'add', 'delete', 'clear'] as const) {
    if (method in collection) Object.defineProperty(collection, method, { value: refuse });
  }
}

function refuse(): never {
  throw new TypeError('a program must not change what it has returned');
}

/**
 * Whether JSON carries this value unchanged: no undefined in arrays, no Map, no Set, no bigint, no
 * NaN.
 */
export function isJson(value: unknown): boolean {
  if (value === null || typeof value === 'string' || typeof value === 'boolean') return true;
  if (typeof value === 'number') return Number.isFinite(value);
  if (typeof value !== 'object') return false;
  if (Array.isArray(value)) return value.every(isJson);
  const prototype: unknown = Object.getPrototypeOf(value);
  if (prototype !== Object.prototype && prototype !== null) return false;
  return Object.values(value).every((item) => item === undefined || isJson(item));
}
