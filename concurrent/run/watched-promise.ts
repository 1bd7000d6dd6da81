/**
 * A wrapped method always returns a promise, even if its target returns something else. That can
 * break correct code in two ways, which a *watched* promise notices:
 *
 * - The code takes the promise for a builder, an iterator or a stream, as in `db.select().where()`.
 *   It then asks for a member that promises lack.
 * - The code takes it for a plain value, as in `if (client.isClosed())`, and never waits for it.
 *
 * A proxy around the promise would be no real promise, and `await` would take extra microtasks for
 * it. So the promise gets another prototype instead:
 *
 *     promise -> watchedPrototype -> missingMemberTrap -> Promise.prototype
 */

type Listener = (key: string | symbol) => void;

const listeners = new WeakMap<object, Listener>();
const awaited = new WeakSet<object>();
const iteratorKeys: readonly symbol[] = [Symbol.asyncIterator, Symbol.iterator];

/** Other symbols are not reported, because Node and libraries probe any object for them. */
const missingMemberTrap: object = new Proxy(Object.create(Promise.prototype), {
  get(target, key, promise) {
    const isMissing = typeof key === 'string' ? !(key in target) : iteratorKeys.includes(key);
    if (isMissing) listeners.get(promise)?.(key);
    return Reflect.get(target, key, promise);
  },
});

/**
 * It has its own copy of `then` and the other members, so that their use never reaches the trap.
 */
const watchedPrototype: object = Object.create(missingMemberTrap, {
  ...Object.getOwnPropertyDescriptors(Promise.prototype),
  // `await`, `then` and `Promise.all` all read the constructor of a promise, which gives them away.
  constructor: {
    get(this: object) {
      awaited.add(this);
      return Promise;
    },
  },
});

/** Whether the code has begun to wait for this watched promise. */
export function isAwaited(promise: object): boolean {
  return awaited.has(promise);
}

/** Makes the promise itself a watched one, and returns it. */
export function watched<T>(promise: Promise<T>, onMissingMember: Listener): Promise<T> {
  listeners.set(promise, onMissingMember);
  return Object.setPrototypeOf(promise, watchedPrototype);
}
