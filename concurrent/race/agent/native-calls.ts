/** Sees the calls of modules in native code. */
import { type Method, patch } from './work.ts';

/** The levels of nested objects in which functions are looked for. */
const depthMax = 2;

type Members = readonly (readonly [name: string, value: unknown])[];

/** Calls no getter, because a native getter throws if it is called on a prototype. */
const membersOf = (object: object): Members =>
  Object.entries(Object.getOwnPropertyDescriptors(object))
    .filter(([name]) => !/^(constructor|prototype)$/.test(name))
    .map(([name, { value }]) => [name, value]);

const methodsOf = (object: object = {}): Members =>
  membersOf(object).filter(([, value]) => typeof value === 'function');

/** Makes each function of a native module call `onCall` first. Returns the module. */
export function watchCalls(exports: unknown, onCall: () => void, depth = 0): unknown {
  if (Object(exports) !== exports || ArrayBuffer.isView(exports) || depth > depthMax)
    return exports;
  const watched = (method: unknown): Method =>
    new Proxy(method as Method, {
      apply(original, self, args) {
        onCall();
        return Reflect.apply(original, self, args);
      },
    });
  const owner = exports as Method;
  for (const [name, value] of membersOf(owner)) {
    const replacement = watchCalls(value, onCall, depth + 1);
    if (!Object.is(replacement, value)) Reflect.defineProperty(owner, name, { value: replacement });
  }
  if (typeof exports !== 'function') return exports;
  const { prototype } = owner;
  const methods = methodsOf(prototype);
  // A class keeps its identity, on which native code may rely.
  if (methods.length === 0) return watched(exports);
  for (const [name, method] of methods) {
    const value = watched(method);
    if (Reflect.defineProperty(prototype, name, { value })) continue;
    // Node-API makes a method constant by default, so a derived prototype overrides it.
    if (owner.prototype === prototype) Reflect.set(owner, 'prototype', Object.create(prototype));
    Reflect.defineProperty(owner.prototype, name, { value });
  }
  return exports;
}

/** `onLoad` gets each addon that the process loads, and may replace its exports. */
export function watchAddons(onLoad: (file: string, module: { exports: unknown }) => void): void {
  patch(
    process,
    'dlopen',
    (dlopen) =>
      function (...args) {
        try {
          return dlopen.apply(this, args);
        } finally {
          onLoad(args[1], args[0]);
        }
      },
  );
}
