/**
 * Compares the results and data of runs without their generated values: times, random values and
 * the numbers of sequences. A field counts as generated once it has differed between two serial
 * runs of the same calls. If only the times and UUIDs in it differed, the text around them is still
 * compared. So are times that only moved with the clock, as exactly as the runs allow.
 */
import { contentKey } from '../../harness/consistency/plain.ts';
import { GeneratedKeys, type KeysByField } from './generated-keys.ts';

/** The rows of each table, or the entries of each kind of Redis key. */
export type Tables = Readonly<Record<string, readonly unknown[]>>;

/** A result or a row, with the name of its method or table. */
export type Item = readonly [name: string, value: unknown];

/** In a probing run, sequences continue from here, so that their numbers can be recognised. */
export const sequenceMark = 1_357_000_000;
const marked = /(?<!\d)1357\d{6}(?!\d)/;
const uuid = /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/i;

/**
 * A date with a time, or the seconds or milliseconds since 1970 in the decades around the virtual
 * clock.
 */
const time =
  /\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(\.\d+)?|(?<![\d.])(1[6-9]|2\d)\d{8}(\d{3})?(\.\d+)?(?!\d)/g;
const randomWord = /[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}|[\da-f]{20,}/gi;
/**
 * A time may be rounded to seconds. A comparison also allows for jitter that is too small to be
 * learnt.
 */
const roundingMillis = 1000;
const jitterMillis = 10_000;

const patternOf = (value: unknown): string =>
  String(value).replace(randomWord, '*').replace(time, '*');

function millisOf(text: string): number {
  if (text.includes(':')) return Date.parse(`${text.replace(' ', 'T')}Z`);
  return Number(text) < 1e10 ? 1000 * Number(text) : Number(text);
}

/** The times in these values, the earliest first. */
function timesIn(values: readonly string[] = []): readonly number[] {
  return values
    .flatMap((value) => value.replace(randomWord, '*').match(time) ?? [])
    .map(millisOf)
    .sort((a, b) => a - b);
}

/** The greatest difference between corresponding times, with its sign. */
function shiftOf(one: readonly string[], other: readonly string[] | undefined): number {
  const others = timesIn(other);
  return timesIn(one)
    .map((millis, at) => millis - (others[at] ?? millis))
    .reduce((most, shift) => (Math.abs(shift) > Math.abs(most) ? shift : most), 0);
}

const areEqual = (one: readonly string[], other: readonly string[]): boolean =>
  String(one.toSorted()) === String(other.toSorted());

function parsed(value: unknown): unknown {
  try {
    return typeof value === 'string' && /^[[{]/.test(value) ? JSON.parse(value) : value;
  } catch {
    return value;
  }
}

/** Whether this key of an object in this field is generated. */
type KeyTest = (field: string, key: string) => boolean;

/**
 * Replaces the strings and numbers, also within JSON text. The objects of an array share their
 * fields, and so do the values under generated keys. These keys become `*1`, `*2` and so on.
 */
function mapLeaves(
  [name, item]: Item,
  isGenerated: KeyTest,
  leaf: (field: string, value: unknown) => unknown,
): unknown {
  const map = (field: string, given: unknown): unknown => {
    const value = parsed(given) ?? null;
    if (value === null || typeof value === 'boolean') return value;
    if (typeof value !== 'object') return leaf(field, value);
    if (Array.isArray(value))
      return value.map((part, at) => map(`${field}[${typeof part === 'object' ? '' : at}]`, part));
    const named: [string, unknown][] = [];
    const unnamed: unknown[] = [];
    for (const [key, part] of Object.entries(value))
      if (field !== name && isGenerated(field, key)) unnamed.push(map(`${field}.*`, part));
      else named.push([key, map(`${field}.${key}`, part)]);
    unnamed.sort((first, second) => contentKey(first).localeCompare(contentKey(second)));
    return Object.fromEntries([...named, ...unnamed.map((part, at) => [`*${at + 1}`, part])]);
  };
  return map(name, item);
}

function append(lists: Map<string, string[]>, name: string, value: string): void {
  (lists.get(name) ?? lists.set(name, []).get(name)!).push(value);
}

export class Generated {
  readonly fields = new Set<string>();
  readonly #ids = new Set<string>();
  /** The fields that vary in more than their times and UUIDs. */
  readonly #opaque = new Set<string>();
  /** The fields whose times have moved further than the clock, such as an expiry with jitter. */
  readonly #erratic = new Set<string>();
  readonly #keys = new GeneratedKeys();
  readonly #isGeneratedKey: KeyTest = (field, key) => this.#keys.has(field, key);

  /**
   * `other` comes from a run at another time, with other random numbers. Neither took more than
   * `millis`.
   */
  learnFromRepeat(one: readonly Item[], other: readonly Item[], millis: number): void {
    while (this.#keys.learn(this.#keysByField(one), this.#keysByField(other)));
    const repeated = this.#valuesByField(other);
    for (const [field, values] of this.#valuesByField(one)) {
      const others = repeated.get(field);
      if (others?.length !== values.length || areEqual(values, others)) continue;
      this.fields.add(field);
      if (!areEqual(values.map(patternOf), others.map(patternOf))) this.#opaque.add(field);
      if (Math.abs(shiftOf(values, others)) > millis + roundingMillis) this.#erratic.add(field);
    }
  }

  /**
   * `other` comes from a run with marked sequences. It may differ in more, if the test names an id.
   */
  learnFromSequences(one: readonly Item[], other: readonly Item[]): void {
    const usual = this.#valuesByField(one);
    for (const [field, values] of this.#valuesByField(other)) {
      if (!values.some((value) => marked.test(value) && !usual.get(field)?.includes(value)))
        continue;
      this.fields.add(field);
      this.#ids.add(field);
      this.#opaque.add(field);
    }
  }

  /** Ids are numbered as they appear, so it still matters whether two calls got the same one. */
  results(items: readonly Item[]): readonly string[] {
    const seen: string[] = [];
    const numbered = (field: string, value: unknown): unknown => {
      if (!this.fields.has(field)) return value;
      if (!this.#ids.has(field) && !uuid.test(String(value)))
        return [typeof value, this.#masked(field, value)];
      seen.push(`${field} ${value}`);
      return seen.indexOf(seen.at(-1)!);
    };
    return items.map((item) => contentKey(mapLeaves(item, this.#isGeneratedKey, numbered)));
  }

  /** One sorted line for each row. */
  rows(items: readonly Item[]): readonly string[] {
    return items.map((item) => this.#line(item)).sort();
  }

  /**
   * For items that are otherwise equal: the times that differ by more than runs of at most `millis`
   * can explain.
   */
  shifts(one: readonly Item[], other: readonly Item[], millis: number): readonly string[] {
    const others = this.#timed(other);
    return [...this.#timed(one)].flatMap(([place, values]) => {
      const shift = shiftOf(values, others.get(place));
      if (Math.abs(shift) <= millis + jitterMillis) return [];
      return `this run has a time that is ${Math.round(Math.abs(shift) / 1000)} s ${shift < 0 ? 'earlier' : 'later'} in ${place}`;
    });
  }

  /** The values whose times can be compared, by their field and row. */
  #timed(items: readonly Item[]): ReadonlyMap<string, readonly string[]> {
    const places = new Map<string, string[]>();
    for (const item of this.fields.size > 0 ? items : [])
      for (const [field, values] of this.#valuesByField([item])) {
        if (!this.fields.has(field) || this.#opaque.has(field) || this.#erratic.has(field))
          continue;
        const place = `${field} of ${this.#line(item)}`;
        (places.get(place) ?? places.set(place, []).get(place)!).push(...values);
      }
    return places;
  }

  #valuesByField(items: readonly Item[]): ReadonlyMap<string, readonly string[]> {
    const fields = new Map<string, string[]>();
    for (const item of items)
      mapLeaves(item, this.#isGeneratedKey, (field, value) => append(fields, field, String(value)));
    return fields;
  }

  #keysByField(items: readonly Item[]): KeysByField {
    const fields = new Map<string, string[]>();
    const collect: KeyTest = (field, key) => {
      append(fields, field, key);
      return this.#isGeneratedKey(field, key);
    };
    for (const item of items) mapLeaves(item, collect, () => null);
    return fields;
  }

  #line(item: Item): string {
    return `${item[0]} ${JSON.stringify(mapLeaves(item, this.#isGeneratedKey, (field, value) => this.#masked(field, value)))}`;
  }

  #masked(field: string, value: unknown): unknown {
    if (!this.fields.has(field)) return value;
    return this.#opaque.has(field) ? '*' : patternOf(value);
  }
}
