/**
 * Finds the variables outside `create` that runs change: those of the modules and closures that it
 * can reach. It compares their contents before and after a check.
 */
import { basename } from 'node:path';
import { inspect, types } from 'node:util';
import { type Inspector, isCoverageDeclined, isInPackage, openInspector } from './inspector.ts';

const functionsMax = 1500;
const toolboxSize = 20;

/** The test's own tools keep state too. */
const tools =
  /[\\/]node_modules[\\/](vite|vite-node|@?vitest|@?jest[\w-]*|expect|chai|tinyspy|fast-check|pure-rand|@sinonjs)[\\/]/;

/** Istanbul adds a function with such a name to each file. It holds the counters of coverage. */
export const istanbulFunction = /\bcov_[a-z\d]{8,}\b/;

export interface Variable {
  /** As in `tail (lock.ts)`. */
  readonly name: string;
  /** A counter of ids or of calls seldom changes what a run does. */
  readonly isCounter: boolean;
  readonly isInPackage: boolean;
}

interface Reading extends Variable {
  readonly value: unknown;
  readonly content: string;
}

/** The readings of one scope, by keys that are unique in the process. */
type Scope = ReadonlyMap<string, Reading>;

/** The variables that some check of this process has changed, by their keys. */
const changed = new Set<string>();

/**
 * Returns a function to call after the check. It lists the variables which this check or an earlier
 * one has changed. Undefined without the inspector, or if the user has declined this.
 */
export function watchVariables(create: unknown): (() => readonly Variable[]) | undefined {
  if (isCoverageDeclined()) return undefined;
  const inspector = openInspector();
  if (inspector === undefined) return undefined;
  const before = new Map<string, Scope>();
  const closures = findClosures(inspector, create, before);
  return () => {
    const after = new Map<string, Scope>();
    for (const closure of closures) read(inspector, closure, after);
    inspector.release();
    const list = [...after].flatMap(([scope, readings]) =>
      [...readings].flatMap(([key, reading]) => {
        const { value, content } = before.get(scope)?.get(key) ?? reading;
        if (!Object.is(value, reading.value) || content !== reading.content) changed.add(key);
        return changed.has(key) ? reading : [];
      }),
    );
    // A module that imports an object is read before the one that made it.
    return [...new Map(list.map((one) => [isOpaque(one.value) ? one : one.value, one])).values()];
  };
}

/** A Map, a Set, an array or a flag. Loggers and counters change in nearly every service. */
const isState = (value: unknown): boolean =>
  !types.isProxy(value) &&
  (types.isMap(value) || types.isSet(value) || Array.isArray(value) || typeof value === 'boolean');

/**
 * The state in the project's modules that a function names, or that the functions which it names
 * do. Each name has the content of its variable. Undefined without the inspector.
 */
export function moduleStateOf(main: unknown): ReadonlyMap<string, string> | undefined {
  const inspector = openInspector();
  if (inspector === undefined) return undefined;
  const state = new Map<string, string>();
  const functions = new Set([main]);
  for (const code of functions) {
    const scriptId = inspector.scriptOf(code);
    const path = scriptId && inspector.pathOf(scriptId);
    if (!path || isInPackage(path)) continue;
    for (const { name, value, isInModule } of variablesNamedBy(inspector, code)) {
      if (isInModule && isState(value))
        state.set(`${name} (${basename(path)})`, inspect(value, wholeContent));
      const next =
        typeof value === 'function' || !isInModule || isOpaque(value) ? value : classOf(value);
      if (typeof next === 'function' && !types.isProxy(next) && functions.size < functionsMax)
        functions.add(next);
    }
  }
  inspector.release();
  return state;
}

const viteParameter = /^__vite_ssr_(import|import_meta|dynamic_import|exports)__$/;
const wholeContent = { depth: 2, customInspect: false, maxArrayLength: 1000 };

interface Named {
  readonly name: string;
  readonly value: unknown;
  readonly isInModule: boolean;
}

/** The variables whose names are in a function's text, with such members of a module's objects. */
function variablesNamedBy(inspector: Inspector, code: unknown): readonly Named[] {
  const words = new Set(Function.prototype.toString.call(code).match(/[\w$]+/g));
  // Vite puts each module into a function, whose parameters are a further scope.
  const scopes = inspector
    .scopesOf(code)
    .map(({ object }) => object)
    .filter((scope) => !Object.keys(scope).some((name) => viteParameter.test(name)));
  return [...words].flatMap((name) => {
    const scope = scopes.find((one) => Object.hasOwn(one, name));
    if (scope === undefined) return [];
    const value = unlessThrown(() => scope[name], undefined);
    const isInModule = scope === scopes.at(-1);
    const members = isInModule && !isOpaque(value) ? unlessThrown(() => membersOf(value), []) : [];
    return [[name, value] as const, ...members.filter(([key]) => words.has(key))].map(
      ([name, value]) => ({ name, value, isInModule }),
    );
  });
}

interface Closure {
  readonly code: unknown;
  readonly scriptId: string;
  readonly path: string;
}

/** The functions that have a scope to read, from `create` on. */
function findClosures(
  inspector: Inspector,
  create: unknown,
  scopes: Map<string, Scope>,
): readonly Closure[] {
  const closures: Closure[] = [];
  const functions = new Set([create]);
  for (const code of functions) {
    const scriptId = inspector.scriptOf(code);
    const path = scriptId && inspector.pathOf(scriptId);
    if (!path || tools.test(path)) continue;
    const closure = { code, scriptId, path };
    const values = read(inspector, closure, scopes);
    if (values.length > 0) closures.push(closure);
    for (const members of values.map((value) => unlessThrown(() => functionsIn(value), [])))
      if (!isToolbox(inspector, members))
        for (const member of members) if (functions.size < functionsMax) functions.add(member);
  }
  inspector.release();
  return closures;
}

/** Asking about each of the exports of fast-check would cost more than all the rest. */
function isToolbox(inspector: Inspector, members: readonly unknown[]): boolean {
  const scriptId = members.length > toolboxSize ? inspector.scriptOf(members[0]) : undefined;
  return scriptId !== undefined && tools.test(inspector.pathOf(scriptId) ?? '');
}

/** Adds the variables around a function to `scopes`, and returns the values of the new ones. */
function read(
  inspector: Inspector,
  { code, scriptId, path }: Closure,
  scopes: Map<string, Scope>,
): readonly unknown[] {
  const file = /.*[\\/]node_modules[\\/](.*)/.exec(path)?.[1] ?? basename(path);
  return inspector.scopesOf(code).flatMap(({ description, object }) => {
    const scope = `${scriptId} ${description} ${Object.keys(object)}`;
    if (scopes.has(scope)) return [];
    const readings = new Map<string, Reading>();
    scopes.set(scope, readings);
    return Object.keys(object)
      .filter((name) => !istanbulFunction.test(name))
      .map((name) => [name, unlessThrown(() => object[name], undefined)] as const)
      .flatMap(([name, value]) => [
        [name, name, value] as const,
        ...unlessThrown(() => exportsOf(name, value), []),
      ])
      .map(([key, name, value]) => {
        readings.set(`${scriptId} ${description} ${key}`, {
          name: `${name} (${file})`,
          isCounter: /number|bigint/.test(typeof value),
          isInPackage: isInPackage(path),
          value,
          content: unlessThrown(() => contentOf(inspector, value), ''),
        });
        return value;
      });
  });
}

const isOpaque = (value: unknown): boolean =>
  Object(value) !== value || types.isProxy(value) || value === globalThis || value === process;

/** The exports of an ES module, also after a compiler or a test runner has rewritten it. */
function isNamespace(value: unknown): boolean {
  const own = (key: PropertyKey): unknown => Object.getOwnPropertyDescriptor(value, key)?.value;
  return own(Symbol.toStringTag) === 'Module' || own('__esModule') === true;
}

/** The exports that are objects, each with a key and a name. */
function exportsOf(key: string, value: unknown): readonly (readonly [string, string, unknown])[] {
  if (isOpaque(value) || !isNamespace(value)) return [];
  return membersOf(value).flatMap(([name, member]) =>
    typeof member === 'object' ? [[`${key}.${name}`, name, member] as const] : [],
  );
}

function contentOf(inspector: Inspector, value: unknown): string {
  if (isOpaque(value) || isNamespace(value)) return '';
  const Class = typeof value === 'function' ? value : classOf(value);
  const hasPrivate =
    typeof Class === 'function' && /\.#\w/.test(Function.prototype.toString.call(Class));
  const parts = [value, ...(hasPrivate ? inspector.privateFieldsOf(value) : [])];
  return inspect(parts, { depth: 3, customInspect: false, showProxy: true, maxArrayLength: 20 });
}

function classOf(value: unknown): unknown {
  return Object.getOwnPropertyDescriptor(Object.getPrototypeOf(value) ?? {}, 'constructor')?.value;
}

function membersOf(value: unknown): readonly (readonly [string, unknown])[] {
  if (Array.isArray(value) || ArrayBuffer.isView(value)) return [];
  return Object.entries(Object.getOwnPropertyDescriptors(value)).map(([name, member]) => [
    name,
    member.get && isNamespace(value) ? unlessThrown(member.get, undefined) : member.value,
  ]);
}

/** The value itself, its members, and its class. */
function functionsIn(value: unknown): readonly unknown[] {
  if (isOpaque(value)) return [];
  if (typeof value === 'function') return [value];
  const members = membersOf(value).map(([, member]) => member);
  return [...members, classOf(value)].filter((member) => typeof member === 'function');
}

/** A variable may have no value yet, and `inspect` calls a few getters, such as that of a tag. */
function unlessThrown<T>(get: () => T, fallback: T): T {
  try {
    return get();
  } catch {
    return fallback;
  }
}
