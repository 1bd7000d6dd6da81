/**
 * Turns the timestamps of ndjson into numbers. Nanoseconds since 1970 have more digits than a
 * double holds, so the parser keeps such a *long* time as text. Only the order of times and their
 * distances matter. So if a history has a long time, the earliest time is subtracted from all of
 * them:
 *
 *     1700000000000000001, 1700000000000000250    become    0, 249
 *
 * The subtraction is exact, because it uses BigInts. Times with a fraction are first scaled to
 * integers.
 */
import type { Form } from './json-forms.ts';
import { Unread } from './unread.ts';

/** The fields that hold a time, in an operation and in a fault. */
const timeFields = ['invoke', 'return', 'from', 'to'] as const;
const decimalNumber = /^-?\d+(\.\d+)?$/;

const isLong = (time: unknown): time is Unread =>
  time instanceof Unread && decimalNumber.test(time.text);

/**
 * A double holds the distance of two times exactly, with room to spare, if it is less than this.
 */
const spanMax = 2n ** 50n;

/** The same forms with numeric times, or an error message. */
export function inNumbers(forms: readonly Form[]): readonly Form[] | string {
  const longTimes = forms.filter(hasLongTime).flatMap(({ value }) => timesOf(value).filter(isLong));
  if (longTimes.length === 0) return forms;
  // The set keeps the list of arguments short, however many times there are.
  const decimals = Math.max(0, ...new Set(longTimes.map(({ text }) => fractionOf(text).length)));
  let earliest = scaled(longTimes[0], decimals)!;
  let latest = earliest;
  for (const { value } of forms)
    for (const time of timesOf(value)) {
      const exact = scaled(time, decimals);
      if (exact === undefined) continue;
      if (exact < earliest) earliest = exact;
      if (exact > latest) latest = exact;
    }
  if (latest - earliest >= spanMax)
    return `its times lie between ${earliest} and ${latest}: are all of them in one unit?`;
  const sinceEarliest = (time: unknown): unknown => {
    const exact = scaled(time, decimals);
    return exact === undefined ? time : Number(exact - earliest) / 10 ** decimals;
  };
  return forms.map(({ value, line }) => ({ line, value: withTimes(value, sinceEarliest) }));
}

/** The time multiplied by 10 ** decimals, or `undefined` if that is not an integer. */
function scaled(time: unknown, decimals: number): bigint | undefined {
  // This is the usual case, which needs none of the work on strings below.
  if (decimals === 0 && isLong(time)) return BigInt(time.text);
  if (!isLong(time) && typeof time !== 'number') return undefined;
  const text = typeof time === 'number' ? String(time) : time.text;
  if (!decimalNumber.test(text) || fractionOf(text).length > decimals) return undefined;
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

/** This runs for every operation of every history, so it names the fields and builds no list. */
function hasLongTime({ value }: Form): boolean {
  if (typeof value !== 'object' || value === null) return false;
  const { invoke, return: returned, from, to } = value as Record<string, unknown>;
  return isLong(invoke) || isLong(returned) || isLong(from) || isLong(to);
}

/** The digits after the decimal point. */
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
