/**
 * Gives types to the values of a log. Text logs have none, and many JSON encoders put numbers in quotes, so `"7"` may be
 * the number or the string. The likelier reading comes first: the string if the specification contains it, and otherwise
 * the number. The search tries the other readings only where the specification refuses that one.
 */
import { isLongInteger } from '../../json.ts';
import { type Fields, textOf } from './log-records.ts';

/** The strings that the specification and its configuration contain. */
export type Strings = ReadonlySet<string>;

const readingsMax = 16;

/** The number or Boolean that a string spells, or else the value itself. */
function typed(value: unknown): unknown {
  if (typeof value !== 'string') return value;
  if (/^(?:0|-?[1-9]\d*)$/.test(value)) return isLongInteger(value) ? value : Number(value);
  return /^(?:true|false)$/i.test(value) ? value.toLowerCase() === 'true' : value;
}

function withLeaves(value: unknown, change: (leaf: unknown) => unknown): unknown {
  if (typeof value !== 'object' || value === null) return change(value);
  if (Array.isArray(value)) return value.map((item) => withLeaves(item, change));
  if ('#bigint' in value) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, item]) => [key, withLeaves(item, change)]),
  );
}

export interface Reading {
  readonly values: Fields;
  /** A value that looks like a number, but is not a TLA+ number. */
  readonly odd: string | undefined;
}

export function likeliest(logged: Fields, strings: Strings): Reading {
  let odd: string | undefined;
  const values = withLeaves(logged, (leaf) => {
    if (typeof leaf !== 'string' || strings.has(leaf)) return leaf;
    const value = typed(leaf);
    if (
      value === leaf &&
      /^[-+]?(?:\d+(?:\.\d+)?(?:e[-+]?\d+)?|0x[\da-f]+|NaN|Inf(?:inity)?)$/i.test(leaf)
    )
      odd = leaf;
    return value;
  });
  return { values: values as Fields, odd };
}

/** The other readings. Each field is as logged, or has numbers for its strings, or has known strings for its numbers. */
export function alternatives(logged: Fields, first: Fields, strings: Strings): readonly Fields[] {
  const named = (leaf: unknown): unknown =>
    leaf !== null && strings.has(textOf(leaf)) ? textOf(leaf) : leaf;
  let all: readonly Fields[] = [first];
  for (const [name, value] of Object.entries(logged)) {
    const forms = distinct([
      first[name],
      value,
      withLeaves(value, typed),
      withLeaves(value, named),
    ]);
    all = forms
      .flatMap((form) => all.map((each) => ({ ...each, [name]: form })))
      .slice(0, readingsMax);
  }
  return distinct([...all, logged]).slice(1);
}

function distinct<T>(items: readonly T[]): readonly T[] {
  return [...new Map(items.map((item) => [JSON.stringify(item), item])).values()];
}
