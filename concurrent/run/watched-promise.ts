/**
 * Promises that notice when code takes them for something else, such as a builder, an iterator or a
 * stream, or never waits for them.
 */

type Listener = (key: string | symbol) => void;

const listeners = new WeakMap<object, Listener>();
const awaited = new WeakSet<object>();
const iterators: readonly symbol[] = [Symbol.asyncIterator, Symbol.iterator];

/** Only the look-up of a member that promises lack gets as far as the proxy. */
const prototype: object = Object.create(
  new Proxy(Object.create(Promise.prototype), {
    get(target, key, promise) {
      if (typeof key === 'string' ? !(key in target) : iterators.includes(key))
        listeners.get(promise)?.(key);
      return Reflect.get(target, key, promise);
    },
  }),
  {
    ...Object.getOwnPropertyDescriptors(Promise.prototype),
    // `await`, `then` and `Promise.all` all ask for it.
    constructor: {
      get(this: object) {
        awaited.add(this);
        return Promise;
      },
    },
  },
);

export function isAwaited(promise: object): boolean {
  return awaited.has(promise);
}

export function watched<T>(promise: Promise<T>, onMissingMember: Listener): Promise<T> {
  listeners.set(promise, onMissingMember);
  return Object.setPrototypeOf(promise, prototype);
}
