/**
 * Substitutes for `Math.random` and the random functions of `crypto`, which draw from one seeded
 * generator.
 */
import { types } from 'node:util';
import type { AnyFunction } from './globals.ts';

/** The substitutes, by the names of globals.ts. */
export function randomSubstitutes(random: () => number): Readonly<Record<string, AnyFunction>> {
  function fill<T extends ArrayBufferView | ArrayBufferLike>(
    target: T,
    offset = 0,
    size?: number,
  ): T {
    const unit = types.isTypedArray(target) ? target.BYTES_PER_ELEMENT : 1;
    const bytes = types.isAnyArrayBuffer(target)
      ? new Uint8Array(target)
      : new Uint8Array(target.buffer, target.byteOffset, target.byteLength);
    const end = size === undefined ? bytes.length : (offset + size) * unit;
    for (let at = offset * unit; at < end; at++) bytes[at] = random() * 256;
    return target;
  }
  const deliver = (value: unknown, callback: AnyFunction | undefined): unknown =>
    callback === undefined ? value : void setImmediate(callback, null, value);
  const uuid = (pattern: string): string =>
    pattern.replace(/[xv]/g, (place) =>
      Math.floor(place === 'x' ? random() * 16 : 8 + random() * 4).toString(16),
    );
  return {
    'Math.random': random,
    'crypto.randomFillSync': fill,
    'crypto.getRandomValues': (target) => fill(target),
    'crypto.randomBytes': (size, callback) => deliver(fill(Buffer.alloc(size)), callback),
    'crypto.randomInt': (...args) => {
      const callback = typeof args.at(-1) === 'function' ? args.pop() : undefined;
      const [min, max] = args[1] === undefined ? [0, args[0]] : args;
      if (!(max > min)) throw new RangeError('The value of "max" is out of range');
      return deliver(min + Math.floor(random() * (max - min)), callback);
    },
    'crypto.randomFill': (target, ...rest) => {
      const callback = rest.pop();
      return deliver(fill(target, ...rest), callback);
    },
    'crypto.randomUUID': () => uuid('xxxxxxxx-xxxx-4xxx-vxxx-xxxxxxxxxxxx'),
    'crypto.randomUUIDv7': () => {
      const time = Date.now().toString(16).padStart(12, '0');
      return uuid(`${time.slice(0, 8)}-${time.slice(8)}-7xxx-vxxx-xxxxxxxxxxxx`);
    },
  };
}
