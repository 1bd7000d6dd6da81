/** Finds the innermost places at which two pieces of plain data differ. Used only for reports. */
import { fieldStep } from '../../lib/text.ts';
import { keyOf } from '../../simulation/key.ts';
import { sameData } from '../../simulation/same.ts';

interface DataDifference {
  /** Such as `.log[2].term`. Empty if the values have no parts to compare. */
  readonly path: string;
  readonly values: readonly [unknown, unknown];
}

/**
 * Yields the differences, in the order of the keys. Two values that are both `isAtom` are not taken
 * apart.
 */
export function* dataDifferences(
  a: unknown,
  b: unknown,
  path = '',
  isAtom?: (value: unknown) => boolean,
): Generator<DataDifference> {
  if (sameData(a, b)) return;
  const [left, right] = isAtom?.(a) && isAtom(b) ? [] : [partsOf(a), partsOf(b)];
  if (left === undefined || right === undefined || a?.constructor !== b?.constructor) {
    yield { path, values: [a, b] };
    return;
  }
  for (const key of new Set([...left.keys(), ...right.keys()]))
    yield* dataDifferences(left.get(key), right.get(key), `${path}${key}`, isAtom);
}

/**
 * An empty map under a numeric key is an empty bucket of a hashed map, and equals an absent one.
 */
function partsOf(value: unknown): ReadonlyMap<string, unknown> | undefined {
  if (value instanceof Map) {
    const entries = [...value].filter(
      ([key, item]) => !(typeof key === 'number' && item instanceof Map && item.size === 0),
    );
    return new Map(entries.map(([key, item]) => [`[${keyOf(key)}]`, item]));
  }
  if (Array.isArray(value))
    return new Map([
      ...value.map((item, i) => [`[${i}]`, item] as const),
      ['.length', value.length],
    ]);
  if (value?.constructor !== Object) return undefined;
  return new Map(Object.entries(value as object).map(([name, item]) => [fieldStep(name), item]));
}
