/**
 * Cryptography and compression. Node runs them on its thread pool, but their results do not depend
 * on timing. Each finishes within the turn that started it, and is delivered by a virtual timer.
 */
import { AsyncResource } from 'node:async_hooks';
import crypto from 'node:crypto';
import zlib from 'node:zlib';
import { type AnyFunction, around, derivations, loadedModules, methodsOf } from './globals.ts';
import { realProcess } from './real-process.ts';

interface Context {
  isUnderTest(): boolean;
  /** Whether the running code belongs to a host that runs a file. */
  isInProgram(): boolean;
  outside<T>(body: () => T): T;
  /**
   * The turn lasts until the promise has resolved. The functions that it yields are called in the
   * order of the requests.
   */
  extendTurn(work: Promise<() => void>): void;
}

/** The substitutes, by the names of globals.ts. */
export const derivationSubstitutes: Readonly<Record<string, AnyFunction>> = Object.fromEntries(
  derivations.map((name) => [
    `crypto.${name}`,
    (...args) => {
      const callback = args.pop();
      setTimeout(callback, 1, null, Reflect.get(crypto, `${name}Sync` as string)(...args));
    },
  ]),
);

function interceptPromises(
  { isUnderTest, outside, extendTurn }: Context,
  owner: object,
  keys = methodsOf(owner),
): (() => void)[] {
  return keys.map((key) =>
    around(owner, key, (original) => {
      if (!isUnderTest()) return original();
      const result = outside(original) as Promise<unknown>;
      return new Promise((resolve) => {
        const deliver = AsyncResource.bind(() => void setTimeout(resolve, 1, result));
        extendTurn(Promise.allSettled([result]).then(() => deliver));
      });
    }),
  );
}

interface ZlibHandle {
  onerror: AnyFunction;
  writeSync: AnyFunction;
}

let zlibPrototypes: readonly object[] | undefined;

/**
 * All functions and streams of zlib end in the `write` of a native handle, which has a synchronous
 * twin.
 */
function interceptZlib({ isUnderTest }: Context): (() => void)[] {
  zlibPrototypes ??= methodsOf(zlib)
    .filter((name) => /^create(Inflate$|Brotli|Zstd)/.test(name))
    .map((name) => {
      const stream = Reflect.get(zlib, name)();
      const prototype = Object.getPrototypeOf(stream._handle);
      stream.close();
      return prototype;
    });
  const callbacks = new WeakMap<object, AnyFunction>();
  return zlibPrototypes.flatMap((prototype) => [
    around(prototype, 'init', (original, handle: ZlibHandle, args) => {
      callbacks.set(handle, args.find((arg) => typeof arg === 'function') as AnyFunction);
      return original();
    }),
    around(prototype, 'write', (original, handle: ZlibHandle, args) => {
      const callback = callbacks.get(handle);
      const { onerror } = handle;
      if (callback === undefined || !isUnderTest()) return original();
      let finish = (): unknown => callback.call(handle);
      handle.onerror = (...error) => {
        finish = () => onerror.apply(handle, error);
      };
      handle.writeSync(...args);
      handle.onerror = onerror;
      return void setTimeout(finish, 1);
    }),
  ]);
}

/**
 * The addon of the package bcrypt, which may also be loaded during the check. Its functions have
 * synchronous twins.
 */
function interceptBcrypt({ isUnderTest }: Context): () => void {
  const restorers: (() => void)[] = [];
  const addonPath = /bcrypt[^/\\]*\.node$/;
  const intercept = (addon: object): void => {
    for (const name of ['gen_salt', 'encrypt', 'compare']) {
      const twin = Reflect.get(addon, `${name}_sync`);
      if (twin === undefined) continue;
      restorers.push(
        around(addon, name, (original, _, args) => {
          if (!isUnderTest()) return original();
          const callback = args.pop() as AnyFunction;
          try {
            return void setTimeout(callback, 1, undefined, twin(...args));
          } catch (error) {
            return void setTimeout(callback, 1, error);
          }
        }),
      );
    }
  };
  for (const addon of loadedModules(addonPath)) intercept(addon);
  restorers.push(
    around(realProcess, 'dlopen', (original, _, [loaded, path]) => {
      original();
      if (addonPath.test(String(path))) intercept(Object(loaded).exports);
    }),
  );
  return () => {
    for (const restore of restorers) restore();
  };
}

/** Returns the functions that undo it. */
export function interceptComputations(context: Context): readonly (() => void)[] {
  return [
    ...interceptPromises(context, Object.getPrototypeOf(crypto.webcrypto.subtle)),
    // Elsewhere the caller may be a module loader, which cannot wait for a virtual timer.
    ...interceptPromises(
      { ...context, isUnderTest: context.isInProgram },
      Reflect.get(globalThis, 'WebAssembly') ?? {},
      ['compile', 'instantiate'],
    ),
    ...interceptZlib(context),
    interceptBcrypt(context),
  ];
}
