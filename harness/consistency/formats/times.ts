/**
 * Normalises timestamps. Nanoseconds since 1970 have more digits than a double holds, so they are
 * made relative to the first one. Only the order of positions and their distances matter.
 */
import type { Form } from './json-forms.ts';
import { Unread } from './unread.ts';

const timeFields = ['invoke', 'return', 'from', 'to'] as const;
const decimal = /^-?\d+(\.\d+)?$/;

/** A long time has too many digits for a double, so the parser has kept it as text. */
const isLong = (time: unknown): time is Unread => time instanceof Unread && decimal.test(time.text);

/**
 * A double holds the distance of two times exactly, with room to spare, if it is less than this.
 */
const spanMax = 2n ** 50n;

/** The same forms with numeric times, or an error message. */
export function inNumbers(forms: readonly Form[]): readonly Form[] | string {
  const longTimes = forms.filter(hasLong).flatMap(({ value }) => timesOf(value).filter(isLong));
  if (longTimes.length === 0) return forms;
  const decimals = Math.max(0, ...new Set(longTimes.map(({ text }) => fractionOf(text).length)));
  let first = scaled(longTimes[0], decimals)!;
  let last = first;
  for (const { value } of forms)
    for (const time of timesOf(value)) {
      const exact = scaled(time, decimals);
      if (exact !== undefined && exact < first) first = exact;
      if (exact !== undefined && exact > last) last = exact;
    }
  if (last - first >= spanMax)
    return `its times lie between ${first} and ${last}: are all of them in one unit?`;
  const sinceFirst = (time: unknown) => {
    const exact = scaled(time, decimals);
    return exact === undefined ? time : Number(exact - first) / 10 ** decimals;
  };
  return forms.map(({ value, line }) => ({ line, value: withTimes(value, sinceFirst) }));
}

/** The time multiplied by 10 ** decimals, or `undefined` if that is not an integer. */
function scaled(time: unknown, decimals: number): bigint | undefined {
  if (decimals === 0 && isLong(time)) return BigInt(time.text);
  if (!isLong(time) && typeof time !== 'number') return undefined;
  const text = typeof time === 'number' ? String(time) : time.text;
  if (!decimal.test(text) || fractionOf(text).length > decimals) return undefined;
  return BigInt(`${text.split('.')[0]}${fractionOf(text).padEnd(decimals, '0')}`);
}

/**
 * A time for reports: a number, or the original text of a timestamp or of a number with too many
 * digits.
 */
export function asWritten(time: unknown): number | string | undefined {
  if (typeof time === 'number' || typeof time === 'string') return time;
  return isLong(time) ? time.text : undefined;
}

function hasLong({ value }: Form): boolean {
  if (typeof value !== 'object' || value === null) return false;
  const { invoke, return: returned, from, to } = value as Record<string, unknown>;
  return isLong(invoke) || isLong(returned) || isLong(from) || isLong(to);
}

const fractionOf = (text: string) => text.split('.')[1] ?? '';

function timesOf(value: unknown): unknown[] {
  if (typeof value !== 'object' || value === null) return [];
  return timeFields.map((name) => (value as Record<string, unknown>)[name]);
}

function withTimes(value: unknown, convert: (time: unknown) => unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  const changed: Record<string, unknown> = { ...value };
  for (const name of timeFields) if (name in changed) changed[name] = convert(changed[name]);
  return changed;
}
