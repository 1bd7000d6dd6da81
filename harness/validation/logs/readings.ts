/**
 * Gives types to the values of a log. Text logs have none, and many JSON encoders put numbers in
 * quotes, so `"7"` may be the number or the string. The likelier reading comes first: the string if
 * the specification contains it, and otherwise the number. The search tries the other readings only
 * where the specification refuses that one.
 */
import { isLongInteger } from '../../json.ts';
import type { LoadedSpec } from '../../tla/engine.ts';
import { type Fields, textOf } from './log-records.ts';

/** The strings that the specification and its configuration contain. */
export type Strings = ReadonlySet<string>;

/**
 * All combinations are tried for this many fields that the specification has in both types, and for
 * this many of any kind.
 */
const contestedMax = 8;
const combinedMax = 4;

/**
 * The vocabulary also has every identifier and numeral, so only model values and what stands in
 * quotes count.
 */
export function stringsOf({ specification, files }: LoadedSpec): Strings {
  const source = [...specification.texts.values(), files.config?.text].join('\n');
  const quoted = new Set(source.split('"'));
  return new Set(
    specification.vocabulary.names.flatMap((name) =>
      'text' in name ? (quoted.has(name.text) ? [name.text] : []) : [name.name],
    ),
  );
}

/** The number or Boolean that a string spells, or else the value itself. */
export function typed(value: unknown): unknown {
  if (typeof value !== 'string') return value;
  if (/^(?:0|-?[1-9]\d*)$/.test(value)) return isLongInteger(value) ? value : Number(value);
  return /^(?:true|false)$/i.test(value) ? value.toLowerCase() === 'true' : value;
}

export function withLeaves(value: unknown, change: (leaf: unknown) => unknown): unknown {
  if (typeof value !== 'object' || value === null) return change(value);
  if (Array.isArray(value)) return value.map((item) => withLeaves(item, change));
  if ('#bigint' in value) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, item]) => [key, withLeaves(item, change)]),
  );
}

export interface Reading {
  readonly values: Fields;
  /** Why none of the readings may be the right one. */
  readonly caveat: string | undefined;
}

export function likeliest(logged: Fields, strings: Strings): Reading {
  let caveat: string | undefined;
  const values = withLeaves(logged, (leaf) => {
    if (typeof leaf !== 'string' || strings.has(leaf)) return leaf;
    const value = typed(leaf);
    if (value === leaf) caveat ??= oddityOf(leaf, strings);
    return value;
  });
  if (Object.keys(logged).length > contestedMax && contested(logged, strings).length > contestedMax)
    caveat ??= `more than ${contestedMax} fields may be numbers or strings, and not all combinations were tried`;
  return { values: values as Fields, caveat };
}

/**
 * A string that the specification lacks may be a value in another notation, or with the text around
 * it.
 */
function oddityOf(text: string, strings: Strings): string | undefined {
  const hint = 'replace it through "values" in the mapping';
  if (/^[-+]?(?:\d[\d.,_]*(?:e[-+]?\d+|[nuµm]?s)?|0x[\da-f]+|NaN|Inf(?:inity)?)$/i.test(text))
    return `${text} is not a decimal integer within 2^53, so it is read as a string; ${hint}`;
  const [, core] = /^["'([<]*([\w-]+)(?:["')\]>,;:.]*(?:\s|$)|[,;])/.exec(text) ?? [];
  return core !== undefined && (strings.has(core) || typed(core) !== core)
    ? `${JSON.stringify(text)} is read as a string, but may stand for ${core}; match the text around it with a pattern, or ${hint}`
    : undefined;
}

function named(value: unknown, strings: Strings): unknown {
  return withLeaves(value, (leaf) =>
    leaf !== null && strings.has(textOf(leaf)) ? textOf(leaf) : leaf,
  );
}

/** The fields that spell a number or a Boolean which the specification also has as a string. */
function contested(logged: Fields, strings: Strings): readonly string[] {
  return Object.keys(logged).filter((name) => {
    const value = withLeaves(logged[name], typed);
    return distinct([value, named(value, strings)]).length > 1;
  });
}

/**
 * The other readings. Each field is as logged, or has numbers for its strings, or has known strings
 * for its numbers.
 */
export function alternatives(logged: Fields, first: Fields, strings: Strings): readonly Fields[] {
  const formsOf = (name: string): readonly unknown[] =>
    distinct([
      first[name],
      logged[name],
      withLeaves(logged[name], typed),
      named(logged[name], strings),
    ]);
  const combined = (names: readonly string[]): readonly Fields[] =>
    names.reduce<readonly Fields[]>(
      (all, name) =>
        formsOf(name).flatMap((form) => all.map((each) => ({ ...each, [name]: form }))),
      [first],
    );
  const open = Object.keys(logged).filter((name) => formsOf(name).length > 1);
  // A specification can also compute a string, with ToString.
  const groups = [
    contested(logged, strings).slice(0, contestedMax),
    open.slice(0, combinedMax),
    ...open.slice(combinedMax).map((name) => [name]),
  ];
  return distinct([...groups.flatMap(combined), logged]).slice(1);
}

function distinct<T>(items: readonly T[]): readonly T[] {
  return [...new Map(items.map((item) => [JSON.stringify(item), item])).values()];
}
