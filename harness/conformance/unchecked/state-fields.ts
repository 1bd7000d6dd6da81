/**
 * The fields of node states, by path. A path leads through records and through the values of maps
 * (`peers.*.next`). Lists and sets are single fields, and so is a record whose keys are data, such
 * as the names of nodes.
 */
import type { NodeId } from '../../../impl/protocol.ts';

type Fields = Readonly<Record<string, unknown>>;

export interface Field {
  /** With `*` for the key of a map. */
  readonly path: string;
  readonly keys: readonly unknown[];
  readonly value: unknown;
}

const depthMax = 4;

export function isRecord(value: unknown): value is Fields {
  if (typeof value !== 'object' || value === null) return false;
  return [Object.prototype, null].includes(Object.getPrototypeOf(value));
}

/** Whether the keys of a record are names of fields, and not data. */
export function hasFields(value: unknown, nodes: readonly NodeId[]): value is Fields {
  const isName = (key: string) => /^[a-z][A-Za-z]+\d*$/.test(key) && !nodes.includes(key);
  return isRecord(value) && Object.keys(value).some(isName) && !nodes.some((node) => node in value);
}

export function pathBelow(path: string, key: string): string {
  return path === '' ? key : `${path}.${key}`;
}

/** All fields of a state, each before those inside it. */
export function fieldsOf(state: unknown, nodes: readonly NodeId[]): readonly Field[] {
  const found: Field[] = [];
  const visit = (value: unknown, path: string, keys: readonly unknown[]): void => {
    if (keys.length >= depthMax) return;
    if (value instanceof Map) {
      for (const [key, item] of value) visit(item, pathBelow(path, '*'), [...keys, key]);
    } else if (keys.length === 0 ? isRecord(value) : hasFields(value, nodes)) {
      for (const [key, item] of Object.entries(value as Fields)) {
        const field = { path: pathBelow(path, key), keys: [...keys, key], value: item };
        found.push(field);
        visit(item, field.path, field.keys);
      }
    }
  };
  visit(state, '', []);
  return found;
}

/** The value at these keys, in a list that is empty if there is none. */
export function lookUp(value: unknown, [key, ...rest]: readonly unknown[]): readonly unknown[] {
  if (key === undefined) return [value];
  if (value instanceof Map) return value.has(key) ? lookUp(value.get(key), rest) : [];
  const has = isRecord(value) && Object.hasOwn(value, key as string);
  return has ? lookUp(value[key as string], rest) : [];
}

/** A copy with another value at these keys, which must exist. */
export function replaced(value: unknown, [key, ...rest]: readonly unknown[], by: unknown): unknown {
  if (key === undefined) return by;
  if (value instanceof Map) return new Map(value).set(key, replaced(value.get(key), rest, by));
  const record = value as Fields;
  return { ...record, [key as string]: replaced(record[key as string], rest, by) };
}

/** Nodes whose initial states have the same fields have the same role. */
export function roleOf(initial: unknown): string {
  return isRecord(initial) ? Object.keys(initial).sort().join() : '';
}
