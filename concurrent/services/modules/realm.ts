/**
 * What the modules of a run's hosts have in common with the test: the global object and Node's own
 * modules. Each process gets its own global variables. A function of Node that a service replaces
 * is named, and restored after the run.
 */
import { runInThisContext } from 'node:vm';
import type { AnyFunction } from '../../control/globals.ts';
import { nodeRequire } from '../../control/real-process.ts';
import type { World } from '../world.ts';

/** Where the modules look up plain names. Under Jest the test has another one. */
const realGlobal: object = runInThisContext('globalThis');

/**
 * Libraries keep their singletons under symbols, and names such as `__db`, and a test may have
 * loaded the same ones.
 */
const nodeGlobals = new Set<unknown>([
  ...Object.getOwnPropertyNames(globalThis),
  Symbol.toStringTag,
]);
const isNodes = (key: string | symbol): boolean =>
  nodeGlobals.has(key) &&
  (!Object.prototype.propertyIsEnumerable.call(globalThis, key) ||
    enumerableGlobals.test(String(key)));
const enumerableGlobals =
  /^((set|clear)(Timeout|Interval|Immediate)|queueMicrotask|structuredClone|atob|btoa|performance|fetch|crypto|navigator|process|console|[A-Z][a-zA-Z\d]+)$/;

/** The objects that Node keeps until the process ends, with the methods that free them. */
const lasting: Readonly<Record<string, Readonly<Record<string, readonly string[]>>>> = {
  'node:async_hooks': { AsyncLocalStorage: ['disable'], createHook: ['disable'] },
  'node:perf_hooks': { PerformanceObserver: ['disconnect'], monitorEventLoopDelay: ['disable'] },
  'node:worker_threads': { Worker: ['removeAllListeners', 'terminate'] },
};

export class Realm {
  readonly #world: World;
  readonly #builtins = new Map<string, unknown>();
  readonly #declared = new Set<string>();

  constructor(world: World) {
    this.#world = world;
    for (const owner of [globalThis, console, process, Error]) this.#watch(owner);
    // Node does not let this property be intercepted.
    const { exitCode } = process;
    world.onEnd.push(() => Object.assign(process, { exitCode }));
    for (const stream of [process.stdout, process.stderr]) this.#watchListeners(stream);
  }

  builtin(name: string): unknown {
    if (name === 'node:process') return this.processObject();
    if (!this.#builtins.has(name))
      this.#builtins.set(
        name,
        this.#world.parts.control.outside(() => this.#load(name)),
      );
    return this.#builtins.get(name);
  }

  /** The `process` of the running program. What that stores or replaces there is its own. */
  processObject(): object {
    const own = this.#world.process.properties;
    const isNodes = (key: string | symbol): boolean =>
      typeof key === 'symbol' ? Symbol.keyFor(key) === undefined : !/^__(?!proto__)/.test(key);
    const ownerOf = (key: string | symbol): object =>
      !Object.hasOwn(own, key) && isNodes(key) ? process : own;
    const traps: ProxyHandler<object> = {
      get: (_, key) => Reflect.get(ownerOf(key), key),
      set: (_, key, value) => Reflect.set(own, key, value),
      has: (_, key) => key in ownerOf(key),
      ownKeys: () => [...new Set([...Reflect.ownKeys(own), ...Reflect.ownKeys(process)])],
      getPrototypeOf: () => Object.getPrototypeOf(process),
      getOwnPropertyDescriptor(_, key) {
        const found = Reflect.getOwnPropertyDescriptor(ownerOf(key), key);
        return found && ownerOf(key) !== own ? { ...found, configurable: true } : found;
      },
    };
    return this.#world.process.own(process, () => new Proxy(own, traps));
  }

  /** The `globalThis` of the running process. */
  globalObject(): object {
    const own = this.#world.process.own(this, () => ({}));
    Object.assign(own, { process: this.processObject() });
    const ownerOf = (key: string | symbol): object =>
      !(key in own) && isNodes(key) ? globalThis : own;
    const proxy: object = new Proxy(own, {
      get: (_, key) =>
        key === 'globalThis' || key === 'global' ? proxy : Reflect.get(ownerOf(key), key),
      has: (_, key) => key in ownerOf(key),
      ownKeys: () => [
        ...new Set([...Reflect.ownKeys(own), ...Reflect.ownKeys(globalThis).filter(isNodes)]),
      ],
      getOwnPropertyDescriptor: (_, key) =>
        ownerOf(key) === own
          ? Reflect.getOwnPropertyDescriptor(own, key)
          : { value: Reflect.get(globalThis, key), writable: true, configurable: true },
      set: (_, key, value) => Reflect.set(own, this.#declare(key), value),
      defineProperty: (_, key, how) => Reflect.defineProperty(own, this.#declare(key), how),
    });
    return proxy;
  }

  /** Lets the plain name of a global variable mean that of the running process. */
  #declare(key: string | symbol): string | symbol {
    if (typeof key === 'symbol' || this.#declared.has(key)) return key;
    this.#declared.add(key);
    const before = Object.getOwnPropertyDescriptor(realGlobal, key);
    const common = { [key]: Reflect.get(realGlobal, key) };
    const owner = (): object => {
      const own = this.#world.process.own(this, () => ({}));
      return key in own ? own : common;
    };
    Reflect.defineProperty(realGlobal, key, {
      get: () => Reflect.get(owner(), key),
      set: (value) => void Reflect.set(owner(), key, value),
      configurable: true,
    });
    this.#world.onEnd.push(() => restore(realGlobal, key, before));
    return key;
  }

  #load(name: string): unknown {
    const real = nodeRequire(name);
    this.#watch(real);
    if (!(name in lasting)) return real;
    const tracked = Object.entries(lasting[name]!).map(([key, methods]) => [
      key,
      this.#track(real[key], methods),
    ]);
    return { ...real, ...Object.fromEntries(tracked) };
  }

  #track(create: AnyFunction, methods: readonly string[]): AnyFunction {
    const track = (made: object): object => {
      this.#world.onEnd.push(...methods.map((key) => () => Object(made)[key]()));
      return made;
    };
    return new Proxy(create, {
      apply: (real, self, args) => track(Reflect.apply(real, self, args) as object),
      construct: (real, args, target) => track(Reflect.construct(real, args, target)),
    });
  }

  /** Without this, each start would wrap the wrapper of the one before. */
  #watch(owner: object): void {
    const before: PropertyDescriptorMap = Object.getOwnPropertyDescriptors(owner);
    this.#world.onEnd.push(() => {
      for (const key of Object.getOwnPropertyNames(owner)) {
        const { value } = Object.getOwnPropertyDescriptor(owner, key)!;
        const old = Object.hasOwn(before, key) ? before[key] : undefined;
        const isNewGlobal = old === undefined && owner === globalThis && value !== undefined;
        const isReplaced = typeof old?.value === 'function' && value && value !== old.value;
        if (isNewGlobal || isReplaced) restore(owner, key, old);
      }
    });
  }

  #watchListeners(emitter: NodeJS.EventEmitter): void {
    const before = new Set(emitter.eventNames().flatMap((event) => emitter.listeners(event)));
    this.#world.onEnd.push(() => {
      for (const event of emitter.eventNames())
        for (const listener of emitter.listeners(event))
          if (!before.has(listener)) emitter.off(event, listener as () => void);
    });
  }
}

function restore(owner: object, key: string, before: PropertyDescriptor | undefined): void {
  if (before === undefined) Reflect.deleteProperty(owner, key);
  else Reflect.defineProperty(owner, key, before);
}
