/**
 * For the abstraction of a further mapping, which most steps leave unchanged. The harness caches its conversion to TLA+ by object
 * identity, so a variable that equals its last value is returned as that same object.
 */
import type { World } from 'lockstep/model';

/** The variables may consist of numbers, strings, booleans, records, maps and sets. */
export function reusing<State extends Record<string, unknown>>(
  abstraction: (world: World) => State,
): (world: World) => State {
  let last: { readonly world: World; readonly state: State } | undefined;
  return (world) => {
    if (last?.world === world) return last.state;
    const old = last?.state;
    const entries = Object.entries(abstraction(world)).map(([name, value]) => [
      name,
      isSame(value, old?.[name]) ? old?.[name] : value,
    ]);
    last = { world, state: Object.fromEntries(entries) };
    return last.state;
  };
}

/** Entries must be in the same order. */
function isSame(one: unknown, other: unknown): boolean {
  if (one === other) return true;
  if (!(one instanceof Object && other instanceof Object)) return false;
  if (one.constructor !== other.constructor) return false;
  const [mine, theirs] = [partsOf(one), partsOf(other)];
  return mine.length === theirs.length && mine.every((part, index) => isSame(part, theirs[index]));
}

function partsOf(value: object): readonly unknown[] {
  if (value instanceof Map) return [...value.keys(), ...value.values()];
  return value instanceof Set ? [...value] : [...Object.keys(value), ...Object.values(value)];
}
