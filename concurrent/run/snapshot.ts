/**
 * Copies what `observe` returns. The values may be the code's live objects, and the engine caches
 * conversions by identity, so a snapshot shares nothing with them. It shares its unchanged parts
 * with the snapshot before, and is that one if nothing changed.
 */
import { types } from 'node:util';
import { isThenable, show } from '../data.ts';

export type Snapshot = Readonly<Record<string, unknown>>;

const depthMax = 200;
/** A variable has depth 1, and its entry for one host has depth 2. */
const entryDepth = 2;

type Entries = ReadonlyMap<unknown, unknown>;
type Kind = 'array' | 'map' | 'set' | 'record';

function kindOf(value: unknown): Kind | undefined {
  if (typeof value !== 'object' || value === null) return undefined;
  if (Array.isArray(value)) return 'array';
  const tag = Object.prototype.toString.call(value);
  if (tag === '[object Object]') return 'record';
  return types.isMap(value) ? 'map' : types.isSet(value) ? 'set' : undefined;
}

/**
 * An undefined variable or entry keeps its last value. Throws TypeError for what has no TLA+ value.
 */
export function snapshotOf(values: unknown, last: Snapshot | undefined): Snapshot {
  if (isThenable(values)) throw new TypeError('observe must be synchronous');
  if (kindOf(values) !== 'record')
    throw new TypeError(`observe must return the variables as an object, not ${show(values)}`);
  return copied(values, last, []) as Snapshot;
}

/** Where a state is undefined: as a whole, in a variable, or in its entry for an argument. */
export type Hole = readonly [variable?: string, argument?: unknown];

export function holesIn(values: Snapshot | undefined): readonly Hole[] {
  if (values === undefined) return [[]];
  const holes: Hole[] = [];
  for (const [name, value] of Object.entries(values)) {
    if (value === undefined) holes.push([name]);
    else if (Array.isArray(value)) {
      for (let at = 0; at < value.length; at++)
        if (value[at] === undefined) holes.push([name, at + 1]);
    } else if (typeof value === 'object')
      for (const [key, entry] of types.isMap(value) ? value : Object.entries(value!))
        if (entry === undefined) holes.push([name, key]);
  }
  return holes;
}

export function remarksOnUndefined(names: ReadonlySet<string>): readonly string[] {
  if (names.size === 0) return [];
  return [
    `Where observe returned undefined, the last value was assumed: ${[...names].join(', ')}.`,
  ];
}

/**
 * Most looks find no change, so this allocates little. `last` is finite, so it ends on a circular
 * value too.
 */
function isSame(value: unknown, last: unknown, depth: number): boolean {
  if (value === undefined) return last !== undefined && depth <= entryDepth;
  if (typeof last !== 'object') return value === last;
  if (Array.isArray(last)) return Array.isArray(value) && areSame(value, last, depth + 1);
  if (last instanceof Set) return types.isSet(value) && areSame([...value], [...last], Infinity);
  if (last instanceof Map) return types.isMap(value) && isSameMap(value, last, depth + 1);
  return (
    kindOf(value) === 'record' &&
    areSame(Object.keys(value!), Object.keys(last!), Infinity) &&
    areSame(Object.values(value!), Object.values(last!), depth + 1)
  );
}

function areSame(items: readonly unknown[], last: readonly unknown[], depth: number): boolean {
  if (items.length !== last.length) return false;
  for (let at = 0; at < last.length; at++) if (!isSame(items[at], last[at], depth)) return false;
  return true;
}

function isSameMap(map: Entries, last: Entries, depth: number): boolean {
  if (map.size !== last.size) return false;
  for (const key of map.keys()) if (!isSame(map.get(key), entryOf(last, key), depth)) return false;
  return true;
}

function entryOf(last: Entries, key: unknown): unknown {
  if (typeof key !== 'object') return last.get(key);
  return [...last].find(([other]) => isSame(key, other, Infinity))?.[1];
}

function copied(value: unknown, last: unknown, path: readonly unknown[]): unknown {
  if (isSame(value, last, path.length)) return last;
  if (typeof value !== 'object' && value !== undefined) return value;
  const kind = kindOf(value);
  if (kind === undefined) throw refusal(show(value), path);
  if (path.length > depthMax) throw refusal('a circular structure', path.slice(0, entryDepth));
  const old = kindOf(last) === kind ? last : undefined;
  const part = (key: unknown, one: unknown, was?: unknown) => copied(one, was, [...path, key]);
  const field = (key: string | number, one: unknown) => part(key, one, (old as Snapshot)?.[key]);
  if (Array.isArray(value)) return Array.from(value, (one, at) => field(at, one));
  if (types.isSet(value)) return new Set(Array.from(value, (one, at) => part(at, one)));
  if (types.isMap(value))
    return new Map(
      Array.from(value, ([key, one]) => [
        part(key, key),
        part(key, one, old && entryOf(old as Entries, key)),
      ]),
    );
  const fields = Object.entries(value!);
  const { name = 'Object' } = value!.constructor ?? {};
  if (fields.length === 0 && name !== 'Object')
    throw refusal(`a ${name} without public fields`, path);
  return Object.fromEntries(fields.map(([key, one]) => [key, field(key, one)]));
}

function refusal(what: string, [variable = 'the state', ...keys]: readonly unknown[]): TypeError {
  const place = `${variable}${keys.map((key) => `[${show(key)}]`).join('')}`;
  return new TypeError(`observe returned ${what} for ${place}, which has no TLA+ value`);
}

/** A longer collection would widen the table of the run. */
const shownMax = 24;

/** The changed variables, or their changed entries: `view[r1] = 2, log[r1] changes`. */
export function changesOf(before: Snapshot, after: Snapshot): string {
  const text = (place: string, value: unknown): string => {
    const shown = show(value);
    const isLong = typeof value === 'object' && shown.length > shownMax;
    return isLong ? `${place} changes` : `${place} = ${shown}`;
  };
  const changes = Object.entries(after).flatMap(([name, value]) => {
    const old = before[name];
    if (value === old) return [];
    if (!types.isMap(value) || !types.isMap(old)) return [text(name, value)];
    const entries = [...value].filter(([key, one]) => one !== old.get(key));
    return entries.length === 0
      ? [text(name, value)]
      : entries.map(([key, one]) => text(`${name}[${show(key)}]`, one));
  });
  return changes.join(', ');
}
