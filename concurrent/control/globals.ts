/**
 * Intercepts the sources of time and randomness. An interceptor uses a substitute only for the code under test. All other
 * code, such as the test runner and real database clients, keeps the real function.
 */
import crypto from 'node:crypto';
import timers from 'node:timers';
import timerPromises from 'node:timers/promises';
import { promisify } from 'node:util';
import { runInThisContext } from 'node:vm';

/** Jest gives each test file a copy of `process`, which receives no events and loads modules through Jest. */
export const realProcess: NodeJS.Process = runInThisContext('process');

// biome-ignore lint/suspicious/noExplicitAny: it stands for functions of many signatures.
export type AnyFunction = (...args: any[]) => unknown;

/** Returns the substitute for one call of an intercepted function, or `undefined` to call the real one. */
export type Lookup = (name: string, args: readonly unknown[]) => AnyFunction | undefined;

/** The running check. It is global, because the ES module, the CommonJS bundle and the setup entry are separate copies. */
export const active: { lookup?: Lookup | undefined } =
  Reflect.get(globalThis, Symbol.for('lockstep.concurrent')) ?? {};
Object.defineProperty(globalThis, Symbol.for('lockstep.concurrent'), { value: active });

const timerNames = ['Timeout', 'Interval', 'Immediate'].flatMap((kind) => [
  `set${kind}`,
  `clear${kind}`,
]);

/** The intercepted functions: their owner, the prefix of their names in a `Lookup`, and their keys. */
function sources(): readonly (readonly [owner: object, prefix: string, keys: readonly string[]])[] {
  return [
    [globalThis, '', timerNames],
    [timers, '', timerNames],
    [timerPromises, 'promises.', ['setTimeout', 'setInterval', 'setImmediate']],
    [timerPromises.scheduler, 'scheduler.', ['wait', 'yield']],
    [AbortSignal, 'AbortSignal.', ['timeout']],
    // These are replaced on the object itself, because libraries save the object when they are imported.
    [Date, 'Date.', ['now']],
    [performance, 'performance.', ['now']],
    [process.hrtime, 'hrtime.', ['bigint']],
    [process, '', ['hrtime', 'uptime']],
    [Math, 'Math.', ['random']],
    [crypto, 'crypto.', ['randomUUID', 'randomBytes', 'randomInt', 'randomFillSync']],
    [crypto.webcrypto, 'crypto.', ['randomUUID', 'getRandomValues']],
  ];
}

/** Replaces a property, and returns a function that restores it. */
export function replace(owner: object, key: string, value: unknown): () => void {
  const before = Object.getOwnPropertyDescriptor(owner, key);
  const enumerable = before?.enumerable ?? false;
  Object.defineProperty(owner, key, { value, enumerable, writable: true, configurable: true });
  return () => {
    if (before === undefined) Reflect.deleteProperty(owner, key);
    else Object.defineProperty(owner, key, before);
  };
}

function interceptor(name: string, real: AnyFunction): AnyFunction {
  function intercepted(this: unknown, ...args: unknown[]): unknown {
    return (active.lookup?.(name, args) ?? real).apply(this, args);
  }
  Object.assign(intercepted, real);
  // `promisify(setTimeout)` returns this property.
  const promised = timerNames.includes(name) ? Reflect.get(real, promisify.custom) : undefined;
  if (promised !== undefined)
    Reflect.set(intercepted, promisify.custom, interceptor(`promises.${name}`, promised));
  return intercepted;
}

/** `new Date()` and `Date()` read the intercepted `Date.now`. */
function interceptDate(): readonly (() => void)[] {
  const intercepted = new Proxy(Date, {
    construct: (real, args, target) =>
      Reflect.construct(real, args.length > 0 ? args : [real.now()], target),
    apply: (real) => String(new real(real.now())),
  });
  return [
    replace(Date.prototype, 'constructor', intercepted),
    replace(globalThis, 'Date', intercepted),
  ];
}

/** Installs the interceptors, and returns a function that removes them. Installing them twice is harmless. */
export function interceptGlobals(): () => void {
  const restorers = sources().flatMap(([owner, prefix, keys]) =>
    keys.map((key) => replace(owner, key, interceptor(prefix + key, Reflect.get(owner, key)))),
  );
  restorers.push(...interceptDate());
  // Named imports, such as `import { setTimeout } from 'node:timers/promises'`, change only after this call.
  const { syncBuiltinESMExports } = realProcess.getBuiltinModule('node:module');
  syncBuiltinESMExports();
  return () => {
    for (const restore of restorers.toReversed()) restore();
    syncBuiltinESMExports();
  };
}
