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

/** How the code came by an object. */
interface Route {
  readonly name: string;
  readonly options: WrapOptions;
  /** A returned object may be a row or a resource, whose synchronous methods are no requests. */
  readonly isReturned?: boolean;
}

/** How deep a dependency is looked for inside other objects. */
const nestingMax = 2;

const sourceOf = (value: unknown): string => Function.prototype.toString.call(value);

/** A function that is not a class. */
const isCallable = (value: unknown): value is AnyFunction =>
  typeof value === 'function' && !/^class\b/.test(sourceOf(value));

const isAsync = (value: unknown): boolean =>
  types.isAsyncFunction(value) && !types.isGeneratorFunction(value);

/** A member that every object or every event emitter has. */
export function isLocal(key: string | symbol, member: unknown): boolean {
  if (typeof key === 'symbol' || key in Object.prototype) return true;
  return member === Reflect.get(EventEmitter.prototype, key);
}

/** The methods that the object itself defines, without those of its class. */
function methodsOf(object: object): unknown[] {
  return Object.entries(Object.getOwnPropertyDescriptors(object))
    .filter(([key, { value }]) => typeof value === 'function' && !isLocal(key, value))
    .map(([, { value }]) => value);
}

/** Whether the value is a dependency or has one, and is not data such as a row, a Map or a Date. */
function isDependency(value: object, isReturned: boolean, depth = 0): boolean {
  if (typeof value === 'function') return depth === 0 && isCallable(value);
  const isList = Array.isArray(value) || ArrayBuffer.isView(value);
  if (isList || types.isNativeError(value) || isThenable(value)) return false;
  if (methodsOf(value).length > 0) return true;
  for (let at = Object.getPrototypeOf(value); at !== null; at = Object.getPrototypeOf(at)) {
    if (typeof at.constructor !== 'function') continue;
    if (sourceOf(at.constructor).includes('[native code]')) break;
    if (methodsOf(at).some((method) => !isReturned || isAsync(method))) return true;
  }
  const holds = ({ value: part }: PropertyDescriptor) =>
    Object(part) === part && isDependency(part, true, depth + 1);
  return depth < nestingMax && Object.values(Object.getOwnPropertyDescriptors(value)).some(holds);
}

export class Handles {
  readonly #recording: Recording;
  readonly #send: Send;
  readonly #countRequests: () => number;
  /** What the other side gets for each object. One that crosses as itself maps to itself. */
  readonly #proxies = new WeakMap<object, object>();
  readonly #originals = new WeakMap<object, object>();
  /** For each callback, the requests that have it as an argument and have not finished. */
  readonly #lenders = new Map<unknown, { count: number }>();

  constructor(recording: Recording, send: Send, countRequests: () => number) {
    this.#recording = recording;
    this.#send = send;
    this.#countRequests = countRequests;
  }

  original<T>(value: T): T {
    return (this.#originals.get(value as object) as T | undefined) ?? value;
  }

  /** The value is wrapped already, or belongs to the code. */
  exempt<T>(value: T): T {
    if (Object(value) === value && !this.#proxies.has(value as object))
      this.#proxies.set(value as object, value as object);
    return value;
  }

  /**
   * The value as the code gets it from a target. The I/O of a real one is detected as an escape.
   */
  expose(value: unknown, route: Route): unknown {
    if (Object(value) !== value || route.options.real) return value;
    const object = value as object;
    if (this.#lenders.has(this.original(object))) return this.original(object);
    const known = this.#proxies.get(object);
    if (known !== undefined) return known;
    if (Symbol.asyncIterator in object)
      this.#doubt(
        `${route.name} is a stream or an async iterator, whose items are not scheduled. Wrap a function that returns one item or all of them.`,
      );
    else if (isDependency(object, route.isReturned === true)) return this.#watch(object, route);
    return value;
  }

  /** The arguments as the target gets them, and a function to call when the target has finished. */
  lend(args: readonly unknown[], route: Route): [given: unknown[], finish: () => void] {
    const { name, options } = route;
    if (options.real && args.some((arg) => this.#hasCallback(arg)))
      this.#doubt(
        `${name} is given a callback, and the requests inside it are not scheduled. Use env.database, or make them one by one: for a transaction, BEGIN, the statements and COMMIT on a wrapped connection.`,
      );
    const lenders: { count: number }[] = [];
    const given = args.map((arg) => {
      if (options.real || this.#originals.has(arg as object) || !isCallable(arg))
        return this.exempt(this.original(arg));
      const lender = this.#lenders.get(arg) ?? this.#guard(arg, route);
      lender.count++;
      lenders.push(lender);
      return this.#proxies.get(arg);
    });
    const finish = () => {
      for (const lender of lenders) lender.count--;
    };
    return [given, finish];
  }

  #hasCallback(value: unknown): boolean {
    let found = false;
    copy(value, (leaf) => {
      found ||= isCallable(leaf);
    });
    return found;
  }

  /**
   * Only an async callback that its request awaits, as in a transaction, runs at a time that the
   * schedule decides.
   */
  #guard(callback: AnyFunction, route: Route): { count: number } {
    const lender = { count: 0 };
    const inner = { ...route, name: `${route.name}(...)` };
    const guard = new Proxy(callback, {
      apply: (_, self, args) => {
        const result = callback.apply(
          self,
          args.map((arg) => this.expose(arg, inner)),
        );
        if (lender.count === 0 || !isThenable(result))
          this.#doubt(
            `${route.name} calls a callback, whose time is not scheduled. Wrap a function that returns a promise instead.`,
          );
        return result;
      },
    });
    this.#lenders.set(callback, lender);
    this.#remember(callback, guard);
    return lender;
  }

  #watch(target: object, route: Route): object {
    // A proxy must return the members of a frozen object unchanged.
    const shell = typeof target === 'object' && Object.isFrozen(target) ? { ...target } : target;
    const proxy = new Proxy(shell, {
      apply: (_, self, args) => this.#call(target as AnyFunction, self, args, route),
      get: (_, key) => {
        const member: unknown = Reflect.get(target, key);
        const inner = { ...route, name: `${route.name}.${String(key)}` };
        if (!isCallable(member)) return this.expose(member, inner);
        if (key === 'constructor') return member;
        // `call`, `apply` and `bind` must go through the proxy.
        if (typeof target === 'function' && key in Function.prototype) return member;
        if (isLocal(key, member)) return member.bind(target);
        return (...args: unknown[]) => this.#call(member, target, args, inner);
      },
      set: (_, key, value) => Reflect.set(target, key, value),
    });
    this.#remember(target, proxy);
    return proxy;
  }

  #call(method: AnyFunction, self: unknown, args: unknown[], route: Route): unknown {
    const { name, options, isReturned } = route;
    if (isAsync(method)) return this.#send(name, method.bind(self), args, options);
    const before = this.#countRequests();
    const result = method.apply(
      self,
      args.map((arg) => this.original(arg)),
    );
    // The method is wrapped already, or calls one that is.
    if (this.#countRequests() > before) return result;
    if (isThenable(result) || !isReturned || args.some(isCallable))
      this.#doubt(
        `${name} is not scheduled, because it is not declared async. Declare it so, or pass its object through env.wrap.`,
      );
    return this.expose(result, { ...route, name: `${name}()`, isReturned: true });
  }

  #remember(original: object, proxy: object): void {
    this.#proxies.set(original, proxy).set(proxy, proxy);
    this.#originals.set(proxy, original);
  }

  #doubt(text: string): void {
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
