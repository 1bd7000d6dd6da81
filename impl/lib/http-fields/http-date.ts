/**
 * Dates as HTTP writes them, `Sun, 06 Nov 1994 08:49:37 GMT`, and as seconds since 1970. The two
 * obsolete formats of RFC 9110, section 5.6.7, are read too. There is no clock here, so a year of
 * two digits is one from 1970 to 2069.
 */

const days = ['Thu', 'Fri', 'Sat', 'Sun', 'Mon', 'Tue', 'Wed'];
const months = 'Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec'.split(' ');
const daySeconds = 86_400;

/** IMF-fixdate, RFC 850 and asctime, in any case (RFC 9111, section 4.2). */
const formats = [
  /^\w{3}, (?<day>\d\d) (?<name>\w{3}) (?<year>\d{4}) (?<time>\d\d:\d\d:\d\d) GMT$/i,
  /^\w{3,6}day, (?<day>\d\d)-(?<name>\w{3})-(?<year>\d\d) (?<time>\d\d:\d\d:\d\d) GMT$/i,
  /^\w{3} (?<name>\w{3}) (?<day>[ \d]\d) (?<time>\d\d:\d\d:\d\d) (?<year>\d{4})$/i,
];

function fullYear(digits: string): number {
  const year = Number(digits);
  if (digits.length > 2) return year;
  return year + (year < 70 ? 2000 : 1900);
}

/** Days from 1970 to the first of a month, counted from 0: months that are too many are years. */
function daysTo(year: number, month: number): number {
  const isLeap = (year % 4 === 0 && year % 100 !== 0) || year % 400 === 0;
  const before = year - 1;
  const leapDays = Math.floor(before / 4) - Math.floor(before / 100) + Math.floor(before / 400);
  const ofMonth = [0, 31, 59, 90, 120, 151, 181, 212, 243, 273, 304, 334, 365][month] ?? 0;
  return (year - 1970) * 365 + leapDays - 477 + ofMonth + (isLeap && month > 1 ? 1 : 0);
}

/** NaN: it is no date. */
export function parseDate(text = ''): number {
  const parts = formats.find((format) => format.test(text))?.exec(text)?.groups;
  const { day, name = '', year = '', time = '' } = parts ?? {};
  const month = months.findIndex((one) => one.toLowerCase() === name.toLowerCase());
  if (month < 0) return Number.NaN;
  const [hours = 0, minutes = 0, seconds = 0] = time.split(':').map(Number);
  const date = daysTo(fullYear(year), month) + Number(day) - 1;
  return date * daySeconds + hours * 3600 + minutes * 60 + seconds;
}

export function formatDate(seconds: number): string {
  const date = Math.floor(seconds / daySeconds);
  let year = 1970 + Math.floor(date / 365.2425);
  if (daysTo(year, 0) > date) year -= 1;
  if (daysTo(year + 1, 0) <= date) year += 1;
  const month = months.findLastIndex((_, index) => daysTo(year, index) <= date);
  const two = (value: number) => String(value).padStart(2, '0');
  const rest = seconds - date * daySeconds;
  const clock = [rest / 3600, (rest / 60) % 60, rest % 60].map((part) => two(Math.floor(part)));
  const day = two(date - daysTo(year, month) + 1);
  return `${days[date % 7]}, ${day} ${months[month]} ${year} ${clock.join(':')} GMT`;
}
