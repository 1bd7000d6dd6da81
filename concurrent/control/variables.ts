/**
 * Finds the variables outside `create` that runs change: those of the modules and closures that it
 * can reach. Modules cannot be loaded afresh for that, because the test's file would run again.
 */
import { basename } from 'node:path';
import { inspect, types } from 'node:util';
import { type Inspector, openInspector } from './inspector.ts';

const functionsMax = 1500;

/** The test's own tools keep state too. */
const tools =
  /[\\/]node_modules[\\/](@?vitest|@?jest[\w-]*|expect|chai|tinyspy|fast-check|pure-rand|@sinonjs)[\\/]/;

export interface Variable {
  /** As in `tail (lock.ts)`. */
  readonly name: string;
  /** A counter of ids or of calls seldom changes what a run does. */
  readonly isCounter: boolean;
}

interface Reading {
  readonly value: unknown;
  readonly content: string;
}

/**
 * Returns a function that lists the variables which have changed since. Undefined without the
 * inspector.
 */
export function watchVariables(create: unknown): (() => readonly Variable[]) | undefined {
  const inspector = openInspector();
  if (inspector === undefined) return undefined;
  const { readings: before, closures } = read(inspector, [create], true);
  return () =>
    [...read(inspector, closures, false).readings].flatMap(([key, { value, content }]) => {
      const old = before.get(key);
      if (old === undefined || (Object.is(old.value, value) && old.content === content)) return [];
      return { name: key.replace(/\n.*/s, ''), isCounter: /number|bigint/.test(typeof value) };
    });
}

/** `closures` has one function for each scope that was read. */
function read(
  inspector: Inspector,
  roots: readonly unknown[],
  follows: boolean,
): { readings: ReadonlyMap<string, Reading>; closures: readonly unknown[] } {
  const readings = new Map<string, Reading>();
  const closures = new Set<unknown>();
  const seen = new Set<string>();
  const functions = new Set(roots);
  for (const code of functions) {
    const { scriptId = '', scopes } = inspector.closureOf(code);
    const path = inspector.paths.get(scriptId);
    if (path === undefined || tools.test(path)) continue;
    const file = /.*[\\/]node_modules[\\/](.*)/.exec(path)?.[1] ?? basename(path);
    for (const { description, object } of scopes) {
      const scope = `${scriptId} ${description} ${Object.keys(object)}`;
      if (seen.has(scope)) continue;
      seen.add(scope);
      closures.add(code);
      for (const [name, value] of Object.entries(object)) {
        readings.set(`${name} (${file})\n${scope}`, { value, content: contentOf(value) });
        for (const member of follows ? functionsIn(value) : [])
          if (functions.size < functionsMax) functions.add(member);
      }
    }
  }
  return { readings, closures: [...closures] };
}

const isOpaque = (value: unknown): boolean =>
  Object(value) !== value || types.isProxy(value) || value === globalThis || value === process;

/** The exports of an ES module, also after a compiler or a test runner has rewritten it. */
function isNamespace(value: unknown): boolean {
  const own = (key: PropertyKey): unknown => Object.getOwnPropertyDescriptor(value, key)?.value;
  return own(Symbol.toStringTag) === 'Module' || own('__esModule') === true;
}

/** It calls none of the value's code. */
function contentOf(value: unknown): string {
  if (isOpaque(value) || isNamespace(value)) return '';
  return inspect(value, { depth: 2, customInspect: false, showProxy: true, maxArrayLength: 20 });
}

/** The value itself, its members, and its class. */
function functionsIn(value: unknown): readonly unknown[] {
  if (isOpaque(value)) return [];
  if (typeof value === 'function') return [value];
  const isPlain = !Array.isArray(value) && !ArrayBuffer.isView(value);
  const members = Object.values(isPlain ? descriptorsOf(value) : {}).map((member) =>
    member.get && isNamespace(value) ? exportOf(member.get) : member.value,
  );
  const prototype = Object.getPrototypeOf(value) ?? {};
  const Class: unknown = Object.getOwnPropertyDescriptor(prototype, 'constructor')?.value;
  return [...members, Class].filter((member) => typeof member === 'function');
}

/** An export of a module that is still being evaluated may have no value yet. */
function descriptorsOf(value: unknown): PropertyDescriptorMap {
  try {
    return Object.getOwnPropertyDescriptors(value);
  } catch {
    return {};
  }
}

function exportOf(get: () => unknown): unknown {
  try {
    return get();
  } catch {
    return undefined;
  }
}
