/**
 * Dependencies that the code reaches through a wrapped stand-in: nested objects (`db.user`),
 * returned ones (`pool.connect()`), and those that a callback is given
 * (`db.transaction(tx => ...)`). Their `async` methods become requests too. What cannot be
 * scheduled raises a doubt, which rules out the verdict `ok`.
 */
import { EventEmitter } from 'node:events';
import { types } from 'node:util';
import type { AnyFunction } from '../control/globals.ts';
import { sourceLine } from '../control/source-line.ts';
import { copy, isThenable } from '../data.ts';
import { unknown } from '../finding.ts';
import type { WrapOptions } from '../options.ts';
import type { Recording } from './recording.ts';

type Send = (
  name: string,
  target: AnyFunction,
  args: unknown[],
  options: WrapOptions,
) => Promise<unknown>;

/** How the code has reached an object, starting from a wrapped target. */
interface AccessPath {
  /** The path as reports show it, such as `db.user` or `pool.connect()`. */
  readonly name: string;
  /** The options that were given to `env.wrap`. */
  readonly options: WrapOptions;
  /** A returned object may be a row or a resource, whose synchronous methods are no requests. */
  readonly isReturned?: boolean;
}

/** The number of unfinished requests that have one callback as an argument. */
interface CallbackUses {
  count: number;
}

/** How deep a dependency is looked for inside other objects. */
const nestingMax = 2;

const sourceOf = (value: unknown): string => Function.prototype.toString.call(value);

/** A function that is not a class. */
const isCallable = (value: unknown): value is AnyFunction =>
  typeof value === 'function' && !/^class\b/.test(sourceOf(value));

/** Compilers turn an async method into one that returns the promise of a helper. */
const returnsPromise =
  /^[^{]*(\{\s*return|=>)\s*(new Promise\b|Promise\s*\.|[\w.]*(__awaiter|__async|_asyncToGenerator)\()/;

/** Whether the method is declared async, or does nothing but return a promise. */
const isAsync = (value: unknown): boolean =>
  types.isAsyncFunction(value)
    ? !types.isGeneratorFunction(value)
    : returnsPromise.test(sourceOf(value));

/** Whether the method may return a promise, which only a call can tell. */
const mayBeAsync = (value: unknown): boolean =>
  isAsync(value) || /\bPromise\b|\.then\(/.test(sourceOf(value));

/** Whether every object or every event emitter has this member. Calling it is no request. */
export function isLocal(key: string | symbol, member: unknown): boolean {
  if (typeof key === 'symbol' || key in Object.prototype) return true;
  return member === Reflect.get(EventEmitter.prototype, key);
}

/** The methods that the object itself defines, without those of its class. */
function ownMethodsOf(object: object): unknown[] {
  return Object.entries(Object.getOwnPropertyDescriptors(object))
    .filter(([key, { value }]) => typeof value === 'function' && !isLocal(key, value))
    .map(([, { value }]) => value);
}

/** Whether the value is a dependency or has one, and is not data such as a row, a Map or a Date. */
function isDependency(value: object, isReturned: boolean, depth = 0): boolean {
  if (typeof value === 'function') return depth === 0 && isCallable(value);
  const isList = Array.isArray(value) || ArrayBuffer.isView(value);
  if (isList || types.isNativeError(value) || isThenable(value)) return false;
  if (ownMethodsOf(value).length > 0) return true;
  if (hasClassMethods(value, isReturned)) return true;
  const holdsDependency = ({ value: member }: PropertyDescriptor) =>
    Object(member) === member && isDependency(member, true, depth + 1);
  return (
    depth < nestingMax &&
    Object.values(Object.getOwnPropertyDescriptors(value)).some(holdsDependency)
  );
}

/**
 * Whether the object inherits methods from a class that is not built in. A returned object may be a
 * row with synchronous helpers, so only the methods that may return a promise count.
 */
function hasClassMethods(object: object, isReturned: boolean): boolean {
  let prototype = Object.getPrototypeOf(object);
  for (; prototype !== null; prototype = Object.getPrototypeOf(prototype)) {
    if (typeof prototype.constructor !== 'function') continue;
    if (sourceOf(prototype.constructor).includes('[native code]')) return false;
    if (ownMethodsOf(prototype).some((method) => !isReturned || mayBeAsync(method))) return true;
  }
  return false;
}

/**
 * Translates the values that pass between the code under test and a target. The code gets a proxy
 * for each dependency, and the target gets the original back.
 */
export class Handles {
  readonly #recording: Recording;
  readonly #send: Send;
  readonly #countRequests: () => number;
  /** The proxy of each object. An object that must not get a proxy maps to itself. */
  readonly #proxies = new WeakMap<object, object>();
  readonly #originals = new WeakMap<object, object>();
  /** The callbacks that the code has passed to a target. */
  readonly #callbackUses = new Map<unknown, CallbackUses>();

  constructor(recording: Recording, send: Send, countRequests: () => number) {
    this.#recording = recording;
    this.#send = send;
    this.#countRequests = countRequests;
  }

  /** The object behind a proxy. Any other value is returned as it is. */
  original<T>(value: T): T {
    return (this.#originals.get(value as object) as T | undefined) ?? value;
  }

  /** Marks a value as needing no proxy, because it is wrapped already or belongs to the code. */
  exempt<T>(value: T): T {
    if (Object(value) === value && !this.#proxies.has(value as object))
      this.#proxies.set(value as object, value as object);
    return value;
  }

  /**
   * Returns what the code gets for a value from a target. The values of a real target get no proxy,
   * because any I/O through them is detected as an escape.
   */
  expose(value: unknown, path: AccessPath): unknown {
    if (Object(value) !== value || path.options.real) return value;
    const object = value as object;
    // A target may hand one of the code's own callbacks back.
    if (this.#callbackUses.has(this.original(object))) return this.original(object);
    const existingProxy = this.#proxies.get(object);
    if (existingProxy !== undefined) return existingProxy;
    if (Symbol.asyncIterator in object)
      this.#raiseDoubt(
        `${path.name} is a stream or an async iterator, whose items are not scheduled. Wrap a function that returns one item or all of them.`,
      );
    else if (isDependency(object, path.isReturned === true)) return this.#createProxy(object, path);
    return value;
  }

  /** The arguments as the target gets them, and a function to call when the target has finished. */
  lend(args: readonly unknown[], path: AccessPath): [given: unknown[], finish: () => void] {
    const { name, options } = path;
    if (options.real && args.some((arg) => this.#hasCallback(arg)))
      this.#raiseDoubt(
        `${name} is given a callback, and the requests inside it are not scheduled. Use env.database, or make them one by one: for a transaction, BEGIN, the statements and COMMIT on a wrapped connection.`,
      );
    const usesOfRequest: CallbackUses[] = [];
    const given = args.map((arg) => {
      if (options.real || this.#originals.has(arg as object) || !isCallable(arg))
        return this.exempt(this.original(arg));
      const uses = this.#callbackUses.get(arg) ?? this.#guardCallback(arg, path);
      uses.count++;
      usesOfRequest.push(uses);
      return this.#proxies.get(arg);
    });
    const finish = () => {
      for (const uses of usesOfRequest) uses.count--;
    };
    return [given, finish];
  }

  /** Whether the value is a function or contains one. `copy` serves only to visit every leaf. */
  #hasCallback(value: unknown): boolean {
    let hasCallback = false;
    copy(value, (leaf) => {
      hasCallback ||= isCallable(leaf);
    });
    return hasCallback;
  }

  /**
   * Gives a callback a proxy that checks when it is called. The schedule decides the time of an
   * async callback that runs within its request, as in a transaction. Any other call raises a
   * doubt.
   */
  #guardCallback(callback: AnyFunction, path: AccessPath): CallbackUses {
    const uses = { count: 0 };
    const innerPath = { ...path, name: `${path.name}(...)` };
    const guard = new Proxy(callback, {
      apply: (_, self, args) => {
        const result = callback.apply(
          self,
          args.map((arg) => this.expose(arg, innerPath)),
        );
        if (uses.count === 0 || !isThenable(result))
          this.#raiseDoubt(
            `${path.name} calls a callback, whose time is not scheduled. Wrap a function that returns a promise instead.`,
          );
        return result;
      },
    });
    this.#callbackUses.set(callback, uses);
    this.#remember(callback, guard);
    return uses;
  }

  #createProxy(target: object, path: AccessPath): object {
    // A proxy must return the members of a frozen object unchanged, so it stands on a copy of one.
    const shell = typeof target === 'object' && Object.isFrozen(target) ? { ...target } : target;
    const proxy = new Proxy(shell, {
      apply: (_, self, args) => this.#call(target as AnyFunction, self, args, path),
      get: (_, key) => {
        const member: unknown = Reflect.get(target, key);
        const innerPath = { ...path, name: `${path.name}.${String(key)}` };
        if (!isCallable(member)) return this.expose(member, innerPath);
        if (key === 'constructor') return member;
        // `call`, `apply` and `bind` must go through the proxy.
        if (typeof target === 'function' && key in Function.prototype) return member;
        if (isLocal(key, member)) return member.bind(target);
        return (...args: unknown[]) => this.#call(member, target, args, innerPath);
      },
      set: (_, key, value) => Reflect.set(target, key, value),
    });
    this.#remember(target, proxy);
    return proxy;
  }

  /** An async method becomes a request. Any other method runs at once. */
  #call(method: AnyFunction, self: unknown, args: unknown[], path: AccessPath): unknown {
    const { name, options, isReturned } = path;
    if (isAsync(method)) return this.#send(name, method.bind(self), args, options);
    const requestsBefore = this.#countRequests();
    const result = method.apply(
      self,
      args.map((arg) => this.original(arg)),
    );
    // The method is wrapped already, or calls one that is.
    if (this.#countRequests() > requestsBefore) return result;
    const isPlainAccessor = isReturned && !args.some(isCallable);
    // The effect has happened, so only the answer is left to schedule, and it gets no fault.
    if (isPlainAccessor && types.isPromise(result)) {
      result.catch(() => {});
      return this.#send(name, () => result, args, { ...options, faults: [] });
    }
    if (!isPlainAccessor || isThenable(result))
      this.#raiseDoubt(
        `${name} is not scheduled, because it is not declared async. Declare it so, or pass its object through env.wrap.`,
      );
    return this.expose(result, { ...path, name: `${name}()`, isReturned: true });
  }

  #remember(original: object, proxy: object): void {
    this.#proxies.set(original, proxy).set(proxy, proxy);
    this.#originals.set(proxy, original);
  }

  #raiseDoubt(text: string): void {
    const recording = this.#recording;
    if (recording.isClosed || recording.doubt !== undefined) return;
    const where = sourceLine();
    recording.doubt = unknown(
      'not scheduled',
      'not-scheduled',
      where === undefined ? text : `${where}: ${text}`,
    );
  }
}
