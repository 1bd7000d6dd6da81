/** Chooses the timestamp of a record, and reads it exactly, as nanoseconds. */
import { isLongInteger } from '../../json.ts';
import { dateIn, type Timestamp } from './dates.ts';
import { type Fields, fieldOf, type LogRecord, shadowedIn } from './log-records.ts';

/** Where the record's message is, and the fields with those that a pattern took from it. */
interface Message {
  readonly prefix: string;
  readonly field: string | undefined;
  readonly fields: Fields;
}

interface Sourced {
  readonly time: Timestamp;
  /** `the field ts`. */
  readonly source: string;
}

export const timeFields: readonly string[] = [
  'time',
  'ts',
  'timestamp',
  '@timestamp',
  '@t',
  'asctime',
  '__REALTIME_TIMESTAMP',
];

/**
 * The record's time, and perhaps a second one that could be it. A date beats a small number, and
 * the logger's time beats a collector's. The logger's is in a field if the message is, and
 * otherwise before the message. Throws TypeError if the only candidate is a field that is no time.
 */
export function timesOf(record: LogRecord, message: Message, field?: string): readonly Sourced[] {
  const { outer = {} } = record;
  const names = field === undefined ? timeFields : [field];
  // The logger's own field comes before an attribute or a placeholder of the same name.
  const fields = {
    ...(record.outer ? {} : message.fields),
    ...(field === undefined || record.outer ? record.fields : {}),
    ...shadowedIn(record, names),
  };
  const own = timesIn(fields, names, 'the field');
  const wrapped = record.outer ? timesIn(outer, names, "the envelope's") : [];
  const named = fieldOf(fields, names[0] as string) === undefined ? wrapped : own;
  const found = field === undefined ? ranked(own, wrapped, message, record.text) : named;
  if (field === undefined && found[0]?.time.kind === 'count')
    return [
      found[0],
      ...timesIn(fields, Object.keys(fields), 'the field').filter(isDate),
      ...found.slice(1),
    ];
  for (const name of found.length > 0 ? [] : names) {
    const value = fieldOf(fields, name) ?? fieldOf(outer, name);
    if (value !== undefined && parseTime(value) === undefined)
      throw new TypeError(
        `${name} is ${JSON.stringify(value)}, which is neither a number nor a time such as 2030-01-31T12:00:00.250Z`,
      );
  }
  return found;
}

function ranked(
  own: readonly Sourced[],
  wrapped: readonly Sourced[],
  { prefix, field }: Message,
  text: string,
): readonly Sourced[] {
  // A pattern may cover the whole line, with its date.
  const start = prefix === '' && field === undefined ? dateIn(text)?.text : undefined;
  const leading = timesBefore(start !== undefined && text.indexOf(start) <= 1 ? start : prefix);
  const dates = own.filter(isDate);
  const logged = field !== undefined || leading.length === 0 ? [...dates, ...leading] : leading;
  const kind = logged[0]?.time.kind;
  if (kind === 'absolute' || kind === 'local') return logged;
  if (wrapped.length > 0 || logged.length > 0) return [...wrapped.slice(0, 1), ...logged];
  // A date in an unknown form is still the line's time, and a small number is not.
  return /\d:\d\d\b/.test(prefix) ? [] : own;
}

/**
 * A collector, such as `docker logs -t`, puts its date before the logger's. It is preferred only
 * for its time zone.
 */
function timesBefore(prefix: string): readonly Sourced[] {
  if (prefix === '') return [];
  const time = dateIn(prefix) ?? parseTime(/^\[?(\d[\d.e+]{9,})[\]\s]/.exec(prefix)?.[1]);
  if (time === undefined) return [];
  const rest = prefix.slice(prefix.indexOf(time.text) + time.text.length).trimStart();
  const later = /\d:\d\d:/.test(rest) ? dateIn(rest) : undefined;
  const first = { time, source: 'the text before the message' };
  if (later === undefined) return [first];
  const second = { time: later, source: 'the second date before the message' };
  return later.kind === 'absolute' && rest.startsWith(later.text) ? [second] : [first, second];
}

function isDate({ time }: Sourced): boolean {
  return time.kind !== 'count';
}

function timesIn(fields: Fields, names: readonly string[], place: string): readonly Sourced[] {
  const found: Sourced[] = [];
  for (const name of names) {
    const time = parseTime(fieldOf(fields, name));
    if (time !== undefined) found.push({ time, source: `${place} ${name}` });
  }
  return found;
}

/** Also reads the `text` of every timestamp. */
export function parseTime(value: unknown): Timestamp | undefined {
  if (typeof value === 'number') return fromNumber(value);
  if (typeof value !== 'string') return undefined;
  if (!/^-?\d{1,21}(\.\d+)?(e[-+]?\d{1,3})?$/.test(value)) return dateIn(value);
  const time = fromNumber(Number(value), /^\d+\.\d+$/.test(value) ? value : undefined);
  const isNanos = time?.kind === 'absolute' && isLongInteger(value);
  return isNanos ? { ...time, nanos: BigInt(value), resolution: 1n, text: value } : time;
}

/** Seconds, milliseconds, microseconds and nanoseconds. */
const units: readonly number[] = [1e9, 1e6, 1e3, 1];

/** A number is a Unix time in the unit that puts it between the years 2001 and 2100. */
function fromNumber(value: number, text = String(value)): Timestamp | undefined {
  if (!Number.isFinite(value)) return undefined;
  const epochUnit = units.find((unit) => value * unit >= 1e18 && value * unit < 4.1e18);
  const unit = epochUnit ?? 1e6;
  const whole = Math.floor(value);
  // A double has about a microsecond of precision at today's Unix time, so finer digits are noise.
  const grain = epochUnit === undefined ? 1 : 1e3;
  const fraction = Math.round(((value - whole) * unit) / grain) * grain;
  const decimals = text.includes('e') ? Infinity : (text.split('.')[1]?.length ?? 0);
  const digit = Number.isInteger(value) && decimals === Infinity ? unit : unit / 10 ** decimals;
  return {
    nanos: BigInt(whole) * BigInt(unit) + BigInt(fraction),
    resolution: BigInt(Math.max(Math.round(digit), grain)),
    kind: epochUnit === undefined ? 'count' : 'absolute',
    text,
  };
}

export function smaller(a: bigint, b: bigint): bigint {
  return a < b ? a : b;
}

/** A coarse timestamp may be below a finer one before it, and still be later. */
export function runsBackwards(before: Timestamp, time: Timestamp): boolean {
  return time.nanos + time.resolution <= before.nanos;
}

/** Notices where the time of a log runs backwards. */
export class BackwardSteps {
  #last: Timestamp | undefined;
  #first = '';
  #count = 0;

  add(time: Timestamp | undefined, file: string, line: number): void {
    if (time === undefined) return;
    const last = this.#last ?? time;
    if (runsBackwards(last, time) && this.#count++ === 0)
      this.#first = `${file}:${line}, from ${last.text} to ${time.text}`;
    this.#last = time;
  }

  remarks(consequence: string): readonly string[] {
    const more = this.#count > 1 ? `, and at ${this.#count - 1} more` : '';
    return this.#count === 0
      ? []
      : [`time runs backwards at ${this.#first}${more}: ${consequence}`];
  }
}
