/** Sees the calls of modules in native code, for the guards of hosts and of `race`. */
import { basename } from 'node:path';

/** A call of a function, or a construction, which has no `self`. */
interface NativeCall {
  readonly name: string;
  readonly self?: unknown;
  readonly args: readonly unknown[];
}

/** Precedes each call, and may throw to stop it. A function that it returns gets the result. */
export type OnCall = (call: NativeCall) => ((result: unknown) => void) | undefined;

/** The packages whose addons only compute or profile. */
const harmless = [
  /^(argon2|bcrypt|keccak|secp256k1|sodium-native|@node-rs\/.*)$/,
  /^(bufferutil|cpu-features|utf-8-validate|re2|snappy|@mongodb-js\/zstd|@napi-rs\/snappy.*)$/,
  /^@?(cbor|msgpackr)-extract|^(@(oxc-\w+|rolldown|rollup|swc|unrs)\/|@next\/swc|lightningcss)/,
  /^@(datadog|newrelic|sentry|sentry-internal)\//,
];

/** The name of the package that has this file, or else the name of the file. */
export const packageNameOf = (file: string): string =>
  /.*\/node_modules\/((@[^/]+\/)?[^/]+)/.exec(file.replaceAll('\\', '/'))?.[1] ?? basename(file);

export const isHarmless = (file: string): boolean =>
  harmless.some((pattern) => pattern.test(packageNameOf(file)) || pattern.test(basename(file)));

/** The levels of nested objects in which functions are looked for. */
const depthMax = 2;

/** Calls no getter, because a native getter throws if it is called on a prototype. */
const membersOf = (object: object): readonly (readonly [name: string, value: unknown])[] =>
  Object.entries(Object.getOwnPropertyDescriptors(object))
    .filter(([name]) => !/^(constructor|prototype)$/.test(name))
    .map(([name, { value }]) => [name, value]);

/**
 * Watches the members of an object, and returns it. Node-API makes a member constant by default.
 * The result is then a derived object, which overrides it.
 */
function watchMembers(object: object, onCall: OnCall, depth: number): object {
  const members: PropertyDescriptorMap = Object.getOwnPropertyDescriptors(object);
  let hasConstant = false;
  for (const [name, member] of membersOf(object)) {
    const value = watchCalls(member, onCall, { name, depth: depth + 1 });
    if (Object.is(value, member)) continue;
    members[name]!.value = value;
    if (!Reflect.defineProperty(object, name, { value })) hasConstant = true;
  }
  return hasConstant ? Object.create(object, members) : object;
}

/** Makes each function of a native module call `onCall` first. Returns the module to be used. */
export function watchCalls(
  exports: unknown,
  onCall: OnCall,
  { name = '', depth = 0 } = {},
): unknown {
  if (Object(exports) !== exports || ArrayBuffer.isView(exports) || depth > depthMax)
    return exports;
  const watched = watchMembers(exports as object, onCall, depth);
  if (typeof exports !== 'function') return watched;
  const observe = <T>(call: NativeCall, body: () => T): T => {
    const onResult = onCall(call);
    const result = body();
    onResult?.(result);
    return result;
  };
  const proxy: object = new Proxy(exports, {
    apply: (real, self, args) =>
      observe({ name, self, args }, () => Reflect.apply(real, self, args)),
    construct: (real, args, target) =>
      observe({ name, args }, () =>
        Reflect.construct(real, args, target === proxy ? real : target),
      ),
  });
  const { prototype } = exports;
  if (Object(prototype) !== prototype) return proxy;
  if (prototype.constructor === exports)
    Reflect.defineProperty(prototype, 'constructor', { value: proxy });
  const derived = watchMembers(prototype, onCall, depthMax - 1);
  if (derived !== prototype) Reflect.set(exports, 'prototype', derived);
  return proxy;
}

/** `onLoad` gets each addon that the process loads, and may replace its exports. */
export function watchAddons(
  realProcess: NodeJS.Process,
  onLoad: (file: string, module: { exports: unknown }) => void,
): void {
  realProcess.dlopen = new Proxy(realProcess.dlopen, {
    apply(dlopen, self, args) {
      try {
        return Reflect.apply(dlopen, self, args);
      } finally {
        onLoad(args[1], args[0]);
      }
    },
  });
}
