/**
 * Copies what `observe` returns. The values may be the code's live objects, and the engine caches
 * conversions by identity, so a snapshot shares nothing with them. It shares its unchanged parts
 * with the previous snapshot. If nothing has changed, the previous snapshot itself is returned.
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
  return copyOf(values, last, []) as Snapshot;
}

/** Where a state is undefined: as a whole, in a variable, or in its entry for an argument. */
export type Hole = readonly [variable?: string, argument?: unknown];

export function holesIn(values: Snapshot | undefined): readonly Hole[] {
  if (values === undefined) return [[]];
  const holes: Hole[] = [];
  for (const [name, value] of Object.entries(values)) {
    if (value === undefined) holes.push([name]);
    else if (typeof value === 'object') addUndefinedEntries(holes, name, value!);
  }
  return holes;
}

function addUndefinedEntries(holes: Hole[], name: string, variable: object): void {
  if (Array.isArray(variable)) {
    // An array stands for a TLA+ sequence, whose indexes begin at 1.
    for (let index = 0; index < variable.length; index++)
      if (variable[index] === undefined) holes.push([name, index + 1]);
    return;
  }
  for (const [key, entry] of types.isMap(variable) ? variable : Object.entries(variable))
    if (entry === undefined) holes.push([name, key]);
}

export function remarksOnUndefined(names: ReadonlySet<string>): readonly string[] {
  if (names.size === 0) return [];
  return [
    `Where observe returned undefined, the last value was assumed: ${[...names].join(', ')}.`,
  ];
}

/**
 * Whether the live value equals `last`, a part of the previous snapshot. Down to `entryDepth`, an
 * undefined value means "unchanged"; a depth of `Infinity` switches that rule off. Most calls find
 * no change, so this allocates little. `last` is finite, so a circular value ends the recursion
 * too.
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

/** The keys of a snapshot are copies, so a key that is an object is looked up by its content. */
function entryOf(last: Entries, key: unknown): unknown {
  if (typeof key !== 'object') return last.get(key);
  return [...last].find(([lastKey]) => isSame(key, lastKey, Infinity))?.[1];
}

/** Copies a value, and reuses the parts of `last` that are equal. `path` leads to the value. */
function copyOf(value: unknown, last: unknown, path: readonly unknown[]): unknown {
  if (isSame(value, last, path.length)) return last;
  if (typeof value !== 'object' && value !== undefined) return value;
  const kind = kindOf(value);
  if (kind === undefined) throw refusal(show(value), path);
  if (path.length > depthMax) throw refusal('a circular structure', path.slice(0, entryDepth));
  const reusable = kindOf(last) === kind ? last : undefined;
  if (types.isMap(value)) return copyOfMap(value, reusable as Entries | undefined, path);
  if (types.isSet(value))
    return new Set(Array.from(value, (item, index) => copyOf(item, undefined, [...path, index])));
  if (Array.isArray(value)) {
    const lastItems = reusable as readonly unknown[] | undefined;
    return Array.from(value, (item, index) => copyOf(item, lastItems?.[index], [...path, index]));
  }
  return copyOfRecord(value!, reusable as Snapshot | undefined, path);
}

function copyOfMap(map: Entries, last: Entries | undefined, path: readonly unknown[]): Entries {
  return new Map(
    Array.from(map, ([key, entry]) => [
      copyOf(key, undefined, [...path, key]),
      copyOf(entry, last && entryOf(last, key), [...path, key]),
    ]),
  );
}

function copyOfRecord(
  record: object,
  last: Snapshot | undefined,
  path: readonly unknown[],
): object {
  const fields = Object.entries(record);
  const { name = 'Object' } = record.constructor ?? {};
  if (fields.length === 0 && name !== 'Object')
    throw refusal(`a ${name} without public fields`, path);
  return Object.fromEntries(
    fields.map(([key, field]) => [key, copyOf(field, last?.[key], [...path, key])]),
  );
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
    const previous = before[name];
    if (value === previous) return [];
    if (!types.isMap(value) || !types.isMap(previous)) return [text(name, value)];
    const entries = [...value].filter(([key, entry]) => entry !== entryOf(previous, key));
    return entries.length === 0
      ? [text(name, value)]
      : entries.map(([key, entry]) => text(`${name}[${show(key)}]`, entry));
  });
  return changes.join(', ');
}
