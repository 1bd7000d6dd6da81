/**
 * Finds a date in text, in the forms of common loggers. Forms whose day and month can be confused
 * are not read.
 */

export interface Timestamp {
  readonly nanos: bigint;
  /** The value of the last digit, in nanoseconds. The true time is below `nanos + resolution`. */
  readonly resolution: bigint;
  /**
   * `local`: a date without a known offset, read as UTC. `yearless` and `dateless` lack those
   * parts. `count`: a number that is no Unix time, read as milliseconds.
   */
  readonly kind: 'absolute' | 'local' | 'yearless' | 'dateless' | 'count';
  readonly text: string;
  /** The name of the time zone, and its offset from UTC in minutes, as far as they are known. */
  readonly zone?: string | undefined;
  readonly offset?: number | undefined;
}

/**
 * The abbreviations of the tz database, by hours east of UTC. Each of the last group has several
 * common meanings.
 */
const zonesByHours: readonly (readonly [number | undefined, string])[] = [
  [-10, 'HST'],
  [-9, 'AKST HDT'],
  [-8, 'PST AKDT'],
  [-7, 'MST PDT'],
  [-6, 'MDT'],
  [-5, 'EST CDT'],
  [-4, 'EDT'],
  [-3.5, 'NST'],
  [-3, 'ADT'],
  [-2.5, 'NDT'],
  [0, 'Z z UTC GMT WET'],
  [1, 'CET MET WEST WAT'],
  [2, 'CEST MEST EET SAST CAT'],
  [3, 'EEST MSK EAT IDT'],
  [5, 'PKT'],
  [7, 'WIB'],
  [8, 'HKT SGT AWST WITA'],
  [9, 'JST KST WIT'],
  [9.5, 'ACST'],
  [10, 'AEST ChST'],
  [10.5, 'ACDT'],
  [11, 'AEDT'],
  [12, 'NZST'],
  [13, 'NZDT'],
  [undefined, 'AST BST CST IST SST'],
];
const zoneHours = new Map(
  zonesByHours.flatMap(([hours, names]) => names.split(' ').map((name) => [name, hours] as const)),
);
export const zoneNames: string = [...zoneHours.keys()].join('|');

const months: readonly string[] = 'Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec'.split(' ');
const monthName = `(?<month>${months.join('|')})`;
const clock = String.raw`(?<hour>\d\d?):(?<rest>\d\d:\d\d)(?:(?:[.,]|:(?=\d{3}\b))(?<fraction>\d{1,9})\d*)?(?: ?(?<half>[AP]M)\b)?(?: ?(?:UTC|GMT)?(?<sign>[+-])(?<hours>\d\d|(?<=[CT].)\d)(?::?(?<minutes>\d\d))?| ?(?<zone>${zoneNames})\b)?`;

/** RFC 3339; Redis and Tomcat; java.util.logging; syslog and ctime; klog and glog; logback. */
const forms: readonly RegExp[] = [
  String.raw`(?<year>\d{4})[-/.](?<month>\d\d)[-/.](?<day>\d\d)(?:[Tt_]| {1,2})${clock}`,
  String.raw`\b(?<day>\d\d?)[-/ ]${monthName}[-/ ](?<year>\d{4})[ :]${clock}`,
  String.raw`\b${monthName} (?<day>\d\d?),? (?<year>\d{4}) ${clock}`,
  String.raw`(?:\b(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun) )?\b${monthName} {1,2}(?<day>\d\d?) ${clock}(?: (?<year>20\d\d)\b)?`,
  String.raw`\b[IWEF](?<year>\d{4})?(?<month>\d\d)(?<day>\d\d) ${clock}`,
  String.raw`(?<=^(?:[\w.-]{1,64} {1,32}\| )?\[?)${clock}`,
].map((source) => new RegExp(source));

/**
 * The last date that was read. A line's date is asked for several times, and the next line often
 * has the same.
 */
let cached: Timestamp | undefined;

export function dateIn(text: string): Timestamp | undefined {
  if (text === cached?.text) return cached;
  for (const form of forms) {
    const found = form.exec(text);
    if (found === null) continue;
    if (found[0] !== cached?.text) cached = dateOf(found);
    return cached;
  }
  return undefined;
}

/** A missing year is 2000, which has a 29 February. */
function dateOf({ 0: text, groups = {} }: RegExpExecArray): Timestamp | undefined {
  const { year, month = '1', day, hour, rest, fraction = '', half, zone } = groups;
  const two = (value: number | string): string => String(value).padStart(2, '0');
  const hours = half === undefined ? Number(hour) : (Number(hour) % 12) + (half === 'PM' ? 12 : 0);
  const date = `${year ?? 2000}-${two(months.indexOf(month) + 1 || month)}-${two(day ?? 1)}`;
  const offset = offsetOf(groups);
  const millis = Date.parse(`${date}T${two(hours)}:${rest}Z`) - (offset ?? 0) * 60_000;
  if (Number.isNaN(millis)) return undefined;
  const partial = day === undefined ? 'dateless' : 'yearless';
  return {
    nanos: BigInt(millis) * 1_000_000n + BigInt(fraction.padEnd(9, '0')),
    resolution: BigInt(10 ** (9 - fraction.length)),
    kind: year === undefined ? partial : offset === undefined ? 'local' : 'absolute',
    text,
    zone,
    offset,
  };
}

function offsetOf({
  sign,
  hours,
  minutes = '0',
  zone = '',
}: Readonly<Record<string, string>>): number | undefined {
  if (sign !== undefined) return (sign === '-' ? -1 : 1) * (Number(hours) * 60 + Number(minutes));
  const named = zoneHours.get(zone);
  return named === undefined ? undefined : named * 60;
}
