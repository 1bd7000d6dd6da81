/**
 * Intercepts the sources of time, randomness and I/O. An interceptor uses a substitute only for the
 * code under test. All other code, such as the test runner and real database clients, keeps the
 * real function.
 */
import crypto from 'node:crypto';
import dgram from 'node:dgram';
import dns from 'node:dns';
import fs from 'node:fs';
import timers from 'node:timers';
import timerPromises from 'node:timers/promises';
import { promisify } from 'node:util';
import { nodeModule, nodeRequire, realProcess } from './real-process.ts';
import { globalTemporal, temporalReadings } from './temporal.ts';

// biome-ignore lint/suspicious/noExplicitAny: it stands for functions of many signatures.
export type AnyFunction = (...args: any[]) => unknown;

/**
 * Returns the substitute for one call of an intercepted function, or `undefined` to call the real
 * one.
 */
export type Lookup = (name: string, args: readonly unknown[]) => AnyFunction | undefined;

/**
 * The running check, and all interceptors. They belong to the process, because the ES module, the
 * CommonJS bundle and the setup entry are separate copies, and Jest loads each again for every test
 * file.
 */
export const active: { lookup?: Lookup | undefined; readonly interceptors: WeakSet<AnyFunction> } =
  Reflect.get(realProcess, Symbol.for('lockstep.concurrent')) ?? { interceptors: new WeakSet() };
Object.defineProperty(realProcess, Symbol.for('lockstep.concurrent'), { value: active });

const timerNames = ['Timeout', 'Interval', 'Immediate'].flatMap((kind) => [
  `set${kind}`,
  `clear${kind}`,
]);

/** Those of the names that this version of `node:crypto` has. */
const existing = (names: string): readonly string[] =>
  names.split(' ').filter((name) => name in crypto);

export const randomFunctions = existing(
  'randomUUID randomUUIDv7 randomBytes randomInt randomFill randomFillSync',
);

/** The functions of `node:crypto` that compute on the thread pool if they get a callback. */
export const derivations = existing(
  'pbkdf2 scrypt hkdf argon2 generateKey generateKeyPair generatePrime checkPrime sign verify diffieHellman encapsulate decapsulate',
);

/** The names of an object's own functions, without its classes. */
export function methodsOf(owner: object): readonly string[] {
  return Object.getOwnPropertyNames(owner).filter(
    (key) => /^(?!constructor)[a-z]/.test(key) && typeof Reflect.get(owner, key) === 'function',
  );
}

/** The exports of the CommonJS modules and addons whose paths match. */
export function loadedModules(paths: RegExp): readonly object[] {
  const { cache } = nodeRequire;
  return Object.keys(cache)
    .filter((path) => paths.test(path))
    .map((path) => cache[path]!.exports);
}

const queriesOf = (owner: object): readonly string[] =>
  methodsOf(owner).filter((key) => /^(lookup|resolve|reverse)/.test(key));

/** Intercepted functions: their owner, the prefix of their names in a `Lookup`, and their keys. */
type Source = readonly [owner: object, prefix: string, keys: readonly string[]];

/** Clocks and random numbers. Nothing would show that a module has saved the real function. */
function readings(): readonly Source[] {
  const temporal = globalTemporal();
  return [
    // These are replaced on the object itself, because libraries save the object when they are
    // imported.
    [Date, 'Date.', ['now']],
    [Object(temporal?.Now), 'Temporal.Now.', temporal ? temporalReadings(temporal) : []],
    [performance, 'performance.', ['now']],
    [process.hrtime, 'hrtime.', ['bigint']],
    [process, '', ['hrtime', 'uptime']],
    [Math, 'Math.', ['random']],
    [crypto, 'crypto.', randomFunctions],
    [crypto.webcrypto, 'crypto.', ['randomUUID', 'getRandomValues']],
  ];
}

/** Timers and I/O. A run notices the use of a real one. */
function effects(): readonly Source[] {
  return [
    [globalThis, '', timerNames],
    [timers, '', timerNames],
    [timerPromises, 'promises.', ['setTimeout', 'setInterval', 'setImmediate']],
    [timerPromises.scheduler, 'scheduler.', ['wait', 'yield']],
    [AbortSignal, 'AbortSignal.', ['timeout']],
    [crypto, 'crypto.', derivations],
    [globalThis, '', 'fetch' in globalThis ? ['fetch'] : []],
    [dgram, 'dgram.', ['createSocket']],
    ...[dns, dns.Resolver.prototype].map((one) => [one, 'dns.', queriesOf(one)] as const),
    ...[dns.promises, dns.promises.Resolver.prototype].map(
      (one) => [one, 'dns.promises.', queriesOf(one)] as const,
    ),
    [fs.realpath, 'fs.realpath.', ['native']],
    [fs.realpathSync, 'fs.realpathSync.', ['native']],
    // Streams call the other functions.
    [fs, 'fs.', methodsOf(fs).filter((key) => !/^(create|unwatch|graceful)/.test(key))],
    [fs.promises, 'fs.promises.', methodsOf(fs.promises)],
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

/**
 * Lets a property have another value whenever `substitute` returns one. Returns a function that
 * restores it.
 */
export function aroundValue(owner: object, key: string, substitute: () => unknown): () => void {
  const real: unknown = Reflect.get(owner, key);
  const restore = replace(owner, key, real);
  Object.defineProperty(owner, key, { get: () => substitute() ?? real });
  return restore;
}

/** Wraps a method, and returns a function that restores it. */
export function around<Self>(
  owner: object,
  key: string,
  call: (original: () => unknown, self: Self, args: unknown[]) => unknown,
): () => void {
  const real: AnyFunction = Reflect.get(owner, key);
  return replace(owner, key, function (this: Self, ...args: unknown[]) {
    return call(() => real.apply(this, args), this, args);
  });
}

function interceptor(name: string, real: AnyFunction): AnyFunction {
  if (active.interceptors.has(real)) return real;
  function intercepted(this: unknown, ...args: unknown[]): unknown {
    return (active.lookup?.(name, args) ?? real).apply(this, args);
  }
  Object.assign(intercepted, real);
  // Symbols tell `promisify` the names of a callback's results.
  for (const key of Object.getOwnPropertySymbols(real))
    Reflect.set(intercepted, key, Reflect.get(real, key));
  if (name === 'fs.exists')
    Reflect.set(
      intercepted,
      promisify.custom,
      (path: unknown) => new Promise((resolve) => intercepted(path, resolve)),
    );
  // `promisify(setTimeout)` returns this property.
  const promised = timerNames.includes(name) ? Reflect.get(real, promisify.custom) : undefined;
  if (promised !== undefined)
    Reflect.set(intercepted, promisify.custom, interceptor(`promises.${name}`, promised));
  active.interceptors.add(intercepted);
  return intercepted;
}

/** `new Date()` and `Date()` read the intercepted `Date.now`. */
function interceptDate(): readonly (() => void)[] {
  if (active.interceptors.has(Date)) return [];
  const intercepted = new Proxy(Date, {
    construct: (real, args, target) =>
      Reflect.construct(real, args.length > 0 ? args : [real.now()], target),
    apply: (real) => String(new real(real.now())),
  });
  active.interceptors.add(intercepted);
  return [
    replace(Date.prototype, 'constructor', intercepted),
    replace(globalThis, 'Date', intercepted),
  ];
}

/** So do the formats of `Intl`, if they get no date. */
function interceptFormats(): () => void {
  const { prototype } = Intl.DateTimeFormat;
  const { format, formatToParts } = Object.getOwnPropertyDescriptors(prototype);
  Object.defineProperties(prototype, {
    format: {
      get() {
        const real = format.get!.call(this);
        return (date = Date.now()) => real(date);
      },
    },
    formatToParts: {
      value(date = Date.now()) {
        return formatToParts.value!.call(this, date);
      },
    },
  });
  return () => void Object.defineProperties(prototype, { format, formatToParts });
}

/**
 * Installs the interceptors, and returns a function that removes them. Installing them twice is
 * harmless.
 */
export const interceptGlobals = (): (() => void) =>
  intercept([...readings(), ...effects()], () => [...interceptDate(), interceptFormats()]);

/**
 * Lets a module that is imported later save a clock, as in `const { now } = Date`. The class `Date`
 * stays the same, because libraries compare it with a reference that they have saved earlier.
 */
export const interceptReadings = (): void => void intercept(readings(), () => []);

/** `interceptMore` installs further interceptors, and returns the functions that remove them. */
function intercept(
  sources: readonly Source[],
  interceptMore: () => readonly (() => void)[],
): () => void {
  const restorers = sources.flatMap(([owner, prefix, keys]) =>
    keys.map((key) => replace(owner, key, interceptor(prefix + key, Reflect.get(owner, key)))),
  );
  restorers.push(...interceptMore());
  // Named imports, such as `import { setTimeout } from 'node:timers/promises'`, change only after
  // this call.
  const { syncBuiltinESMExports } = nodeModule;
  syncBuiltinESMExports();
  return () => {
    for (const restore of restorers.toReversed()) restore();
    syncBuiltinESMExports();
  };
}
