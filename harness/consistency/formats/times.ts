/**
 * Normalises timestamps. Nanoseconds since 1970 have more digits than a double holds, so they are
 * made relative to the first one. Only the order of positions and their distances matter.
 */
import type { Form } from './json-forms.ts';
import { Unread } from './unread.ts';

const names = ['invoke', 'return', 'from', 'to'] as const;
const isLong = (time: unknown): time is Unread =>
  time instanceof Unread && /^-?\d+(\.\d+)?$/.test(time.text);

/** The same forms with numeric times, or an error message. */
export function inNumbers(forms: readonly Form[]): readonly Form[] | string {
  const long = forms.filter(hasLong).flatMap(({ value }) => timesOf(value).filter(isLong));
  if (long.length === 0) return forms;
  const digits = Math.max(0, ...new Set(long.map(({ text }) => fractionOf(text).length)));
  const exact = (time: unknown): bigint | undefined => {
    if (digits === 0 && isLong(time)) return BigInt(time.text);
    const text = isLong(time) ? time.text : typeof time === 'number' ? String(time) : '';
    if (!/^-?\d+(\.\d+)?$/.test(text) || fractionOf(text).length > digits) return undefined;
    return BigInt(`${text.split('.')[0]}${fractionOf(text).padEnd(digits, '0')}`);
  };
  let first = exact(long[0])!;
  let last = exact(long[0])!;
  for (const { value } of forms)
    for (const time of timesOf(value)) {
      const at = exact(time);
      if (at !== undefined && at < first) first = at;
      if (at !== undefined && at > last) last = at;
    }
  if (last - first >= 2n ** 50n)
    return `its times lie between ${first} and ${last}: are all of them in one unit?`;
  const counted = (time: unknown) => {
    const at = exact(time);
    return at === undefined ? time : Number(at - first) / 10 ** digits;
  };
  return forms.map(({ value, line }) => ({ line, value: withTimes(value, counted) }));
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
  return names.map((name) => (value as Record<string, unknown>)[name]);
}

function withTimes(value: unknown, counted: (time: unknown) => unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  const changed: Record<string, unknown> = { ...value };
  for (const name of names) if (name in changed) changed[name] = counted(changed[name]);
  return changed;
}
