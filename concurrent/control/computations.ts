/**
 * Cryptography, compression and Blobs. Node runs them in the background, but their results do not
 * depend on timing. Each finishes within the turn that started it, and is delivered by a virtual
 * timer.
 */
import { AsyncResource } from 'node:async_hooks';
import { Blob } from 'node:buffer';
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

/**
 * The substitutes, by the names of globals.ts. A function without a twin is synchronous if it gets
 * no callback. Node reports each job of OpenSSL as asynchronous work, so the job runs `outside`.
 */
export function derivationSubstitutes(
  outside: Context['outside'],
): Readonly<Record<string, AnyFunction>> {
  const substitute =
    (name: string): AnyFunction =>
    (...args) => {
      const twin: AnyFunction | undefined = Reflect.get(crypto, `${name}Sync`);
      const compute = (): unknown => outside(() => (twin ?? Reflect.get(crypto, name))(...args));
      // Without a callback, a function that has a twin throws.
      if (typeof args.at(-1) !== 'function')
        return outside(() => Reflect.get(crypto, name)(...args));
      const callback: AnyFunction = args.pop();
      try {
        const value = compute();
        const { publicKey, privateKey } = Object(value);
        const values = name === 'generateKeyPair' ? [publicKey, privateKey] : [value];
        return void setTimeout(callback, 1, null, ...values);
      } catch (error) {
        // Node checks the arguments at once, and reports the errors of the job to the callback.
        if (/^ERR_(?!OSSL|CRYPTO_OPERATION)/.test(Object(error).code)) throw error;
        return void setTimeout(callback, 1, error);
      }
    };
  return Object.fromEntries(derivations.map((name) => [`crypto.${name}`, substitute(name)]));
}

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

/** Node reads even a Blob in memory through its event loop. */
function interceptBlobs(context: Context): (() => void)[] {
  const readers = ['arrayBuffer', 'bytes', 'text'].filter((key) => key in Blob.prototype);
  const stream = around(Blob.prototype, 'stream', (original, blob: Blob) => {
    if (!context.isUnderTest()) return original();
    return new ReadableStream({
      type: 'bytes',
      async pull(controller) {
        const bytes = new Uint8Array(await blob.arrayBuffer());
        if (bytes.length > 0) controller.enqueue(bytes);
        controller.close();
        controller.byobRequest?.respond(0);
      },
    });
  });
  return [...interceptPromises(context, Blob.prototype, readers), stream];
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
    ...interceptBlobs(context),
    ...interceptZlib(context),
    interceptBcrypt(context),
  ];
}
