/** Sees the calls of modules in native code. */
import { type Method, patch } from './work.ts';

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
function watchMembers(object: object, onCall: () => void, depth: number): object {
  const members: PropertyDescriptorMap = Object.getOwnPropertyDescriptors(object);
  let hasConstant = false;
  for (const [name, member] of membersOf(object)) {
    const value = watchCalls(member, onCall, depth + 1);
    if (Object.is(value, member)) continue;
    members[name]!.value = value;
    if (!Reflect.defineProperty(object, name, { value })) hasConstant = true;
  }
  return hasConstant ? Object.create(object, members) : object;
}

/** Makes each function of a native module call `onCall` first. Returns the module to be used. */
export function watchCalls(exports: unknown, onCall: () => void, depth = 0): unknown {
  if (Object(exports) !== exports || ArrayBuffer.isView(exports) || depth > depthMax)
    return exports;
  const watched = watchMembers(exports as object, onCall, depth);
  if (typeof exports !== 'function') return watched;
  const { prototype = {} } = exports;
  if (membersOf(prototype).some(([, value]) => typeof value === 'function')) {
    // A class keeps its identity, on which native code may rely.
    const derived = watchMembers(prototype, onCall, depthMax - 1);
    if (derived !== prototype) Reflect.set(exports, 'prototype', derived);
    return exports;
  }
  return new Proxy(exports as Method, {
    apply(original, self, args) {
      onCall();
      return Reflect.apply(original, self, args);
    },
  });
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
