/** Chooses the timestamp of a record, and reads it exactly, as nanoseconds. */
import { isLongInteger } from '../../json.ts';
import { dateIn, type Timestamp } from './dates.ts';
import { type Fields, fieldOf, type LogRecord } from './log-records.ts';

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
 * The record's time, and perhaps a second one that could be it. A date beats a small number, and the logger's time beats a
 * collector's. The logger's is in a field if the message is (`isStructured`), and otherwise before the message.
 * Throws TypeError if the only candidate is a field that is no time.
 */
export function timesOf(
  { fields, outer = {} }: LogRecord,
  { prefix, isStructured }: { readonly prefix: string; readonly isStructured: boolean },
  field?: string,
): readonly Sourced[] {
  const names = field === undefined ? timeFields : [field];
  const [own, wrapped] = [
    timesIn(fields, names, 'the field'),
    timesIn(outer, names, "the envelope's"),
  ];
  const found =
    field === undefined
      ? ranked(own, wrapped, prefix, isStructured)
      : fieldOf(fields, field) === undefined
        ? wrapped
        : own;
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
  prefix: string,
  isStructured: boolean,
): readonly Sourced[] {
  const column = /^\[?(\d[\d.e+]{9,})[\]\s]/.exec(prefix)?.[1];
  const time = prefix === '' ? undefined : (dateIn(prefix) ?? parseTime(column));
  const leading = time === undefined ? [] : [{ time, source: 'the text before the message' }];
  const dates = own.filter(isDate);
  const logged = dates.length > 0 && (isStructured || time === undefined) ? dates : leading;
  const kind = logged[0]?.time.kind;
  if (kind === 'absolute' || kind === 'local') return logged;
  if (wrapped.length > 0 || logged.length > 0) return [...wrapped.slice(0, 1), ...logged];
  // A date in an unknown form is still the line's time, and a small number is not.
  return /\d:\d\d\b/.test(prefix) ? [] : own;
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
  const time = fromNumber(Number(value));
  const isNanos = time?.kind === 'absolute' && isLongInteger(value);
  return isNanos ? { ...time, nanos: BigInt(value), resolution: 1n, text: value } : time;
}

/** Seconds, milliseconds, microseconds and nanoseconds. */
const units: readonly number[] = [1e9, 1e6, 1e3, 1];

/** A number is a Unix time in the unit that puts it between the years 2001 and 2100. */
function fromNumber(value: number): Timestamp | undefined {
  if (!Number.isFinite(value)) return undefined;
  const epochUnit = units.find((unit) => value * unit >= 1e18 && value * unit < 4.1e18);
  const unit = epochUnit ?? 1e6;
  const whole = Math.floor(value);
  // A double has about a microsecond of precision at today's Unix time, so finer digits are noise.
  const grain = epochUnit === undefined ? 1 : 1e3;
  const fraction = Math.round(((value - whole) * unit) / grain) * grain;
  return {
    nanos: BigInt(whole) * BigInt(unit) + BigInt(fraction),
    resolution: BigInt(Number.isInteger(value) ? Math.max(unit, grain) : grain),
    kind: epochUnit === undefined ? 'count' : 'absolute',
    text: String(value),
  };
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
