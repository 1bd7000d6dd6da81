/**
 * Compares the results and data of runs without their generated values: times, random values and the numbers of sequences.
 * A field counts as generated once it has differed between two serial runs of the same calls.
 */
import { contentKey } from '../../harness/consistency/plain.ts';

/** The rows of each table, or the entries of each kind of Redis key. */
export type Tables = Readonly<Record<string, readonly unknown[]>>;

/** A result or a row, with the name of its method or table. */
export type Item = readonly [name: string, value: unknown];

/** In a probing run, sequences continue from here, so that their numbers can be recognised. */
export const sequenceMark = 1_357_000_000;
const marked = /(?<!\d)1357\d{6}(?!\d)/;
const uuid = /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/i;

function parsed(value: unknown): unknown {
  try {
    return typeof value === 'string' && /^[[{]/.test(value) ? JSON.parse(value) : value;
  } catch {
    return value;
  }
}

/** Replaces the strings and numbers, also within JSON text. The objects of an array share their fields. */
function mapLeaves(
  [field, given]: Item,
  leaf: (field: string, value: unknown) => unknown,
): unknown {
  const value = parsed(given) ?? null;
  if (value === null || typeof value === 'boolean') return value;
  if (typeof value !== 'object') return leaf(field, value);
  if (Array.isArray(value))
    return value.map((part, at) =>
      mapLeaves([`${field}[${typeof part === 'object' ? '' : at}]`, part], leaf),
    );
  return Object.fromEntries(
    Object.entries(value).map(([key, part]) => [key, mapLeaves([`${field}.${key}`, part], leaf)]),
  );
}

function valuesByField(items: readonly Item[]): ReadonlyMap<string, readonly string[]> {
  const fields = new Map<string, string[]>();
  for (const item of items)
    mapLeaves(item, (field, value) =>
      (fields.get(field) ?? fields.set(field, []).get(field)!).push(String(value)),
    );
  return fields;
}

export class Generated {
  readonly fields = new Set<string>();
  readonly #ids = new Set<string>();

  /** `other` comes from a run at another time, with other random numbers. */
  learnFromRepeat(one: readonly Item[], other: readonly Item[]): void {
    const others = valuesByField(other);
    for (const [field, values] of valuesByField(one))
      if (
        others.get(field)?.length === values.length &&
        String(values.toSorted()) !== String(others.get(field)!.toSorted())
      )
        this.fields.add(field);
  }

  /** `other` comes from a run with marked sequences. It may differ in more, if the test names an id. */
  learnFromSequences(one: readonly Item[], other: readonly Item[]): void {
    const usual = valuesByField(one);
    for (const [field, values] of valuesByField(other)) {
      if (!values.some((value) => marked.test(value) && !usual.get(field)?.includes(value)))
        continue;
      this.fields.add(field);
      this.#ids.add(field);
    }
  }

  /** Ids are numbered as they appear, so it still matters whether two calls got the same one. */
  results(items: readonly Item[]): readonly string[] {
    const seen: string[] = [];
    const numbered = (field: string, value: unknown): unknown => {
      if (!this.fields.has(field)) return value;
      if (!this.#ids.has(field) && !uuid.test(String(value))) return typeof value;
      seen.push(`${field} ${value}`);
      return seen.indexOf(seen.at(-1)!);
    };
    return items.map((item) => contentKey(mapLeaves(item, numbered)));
  }

  /** One sorted line for each row. */
  rows(items: readonly Item[]): readonly string[] {
    const masked = (field: string, value: unknown): unknown =>
      this.fields.has(field) ? '*' : value;
    return items.map((item) => `${item[0]} ${JSON.stringify(mapLeaves(item, masked))}`).sort();
  }
}
