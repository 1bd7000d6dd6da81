/** Reads the timestamps of logs, exactly, as nanoseconds. */
import { isLongInteger } from '../../json.ts';
import { type Fields, fieldOf, type LogRecord } from './log-records.ts';

export interface Timestamp {
  readonly nanos: bigint;
  /** The value of the last digit, in nanoseconds. The true time is below `nanos + resolution`. */
  readonly resolution: bigint;
  /** `local`: a date without a time zone, read as UTC. `count`: a number that is no Unix time, read as milliseconds. */
  readonly kind: 'absolute' | 'local' | 'count';
  readonly text: string;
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

const dateTime =
  /(\d{4})[-/](\d\d)[-/](\d\d)[Tt ](\d\d):(\d\d):(\d\d)(?:[.,](\d{1,9})\d*)? ?([Zz]|UTC|[+-]\d\d(?::?\d\d)?)?/;
const million = 1_000_000n;

/**
 * The record's time: from its field, from the text before its message, or else from the collector that wrapped it.
 * Throws TypeError if the field is no time.
 */
export function timeOf(
  { fields, outer = {} }: LogRecord,
  prefix: string,
  field?: string,
): Timestamp | undefined {
  if (field !== undefined) return timeIn(fields, field) ?? timeIn(outer, field);
  const column = /^\d[\d.e+]{9,}(?=\t)/.exec(prefix)?.[0];
  return timeIn(fields) ?? parseTime(column) ?? dateIn(prefix) ?? timeIn(outer);
}

function timeIn(fields: Fields, field?: string): Timestamp | undefined {
  const name = field ?? timeFields.find((each) => Object.hasOwn(fields, each));
  const value = name === undefined ? undefined : fieldOf(fields, name);
  if (value === undefined) return undefined;
  const time = parseTime(value);
  if (time !== undefined) return time;
  throw new TypeError(
    `${name} is ${JSON.stringify(value)}, which is neither a number nor a time such as 2030-01-31T12:00:00.250Z`,
  );
}

export function parseTime(value: unknown): Timestamp | undefined {
  if (typeof value === 'number') return fromNumber(value);
  if (typeof value !== 'string') return undefined;
  if (!/^\d{1,20}(\.\d+)?(e\+?\d\d?)?$/.test(value)) return dateIn(value);
  const time = fromNumber(Number(value));
  const isNanos = time?.kind === 'absolute' && isLongInteger(value);
  return isNanos ? { ...time, nanos: BigInt(value), resolution: 1n, text: value } : time;
}

function dateIn(text: string): Timestamp | undefined {
  const found = dateTime.exec(text);
  if (found === null) return undefined;
  const [whole, year, month, day, hour, minute, second, fraction = '', zone] = found;
  const millis = Date.parse(`${year}-${month}-${day}T${hour}:${minute}:${second}${offsetOf(zone)}`);
  if (Number.isNaN(millis)) return undefined;
  return {
    nanos: BigInt(millis) * million + BigInt(fraction.padEnd(9, '0')),
    resolution: 10n ** BigInt(9 - fraction.length),
    kind: zone === undefined ? 'local' : 'absolute',
    text: whole.trim(),
  };
}

function offsetOf(zone: string | undefined): string {
  const [, hours, minutes = '00'] = /^([+-]\d\d):?(\d\d)?$/.exec(zone ?? '') ?? [];
  return hours === undefined ? 'Z' : `${hours}:${minutes}`;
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

/** Notices where the time of a log runs backwards. */
export class BackwardSteps {
  #last: Timestamp | undefined;
  #first = '';
  #count = 0;

  add(time: Timestamp | undefined, file: string, line: number): void {
    if (time === undefined) return;
    const last = this.#last ?? time;
    if (time.nanos < last.nanos && this.#count++ === 0)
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
