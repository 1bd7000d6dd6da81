/**
 * JSON parsing without silent rounding. JavaScript rounds long numbers, so two nanosecond
 * timestamps or two ids could become equal, and an invalid history could pass. Such a number is
 * parsed as `Unread`.
 *
 * `JSON.parse` has rounded a number before its caller sees it. So each inexact number in the text
 * is first replaced by a marked string, which becomes an `Unread` after parsing.
 */
import { parseJson } from '../../json.ts';
import { Unread } from './unread.ts';

/**
 * A text without a match has no number with 16 digits or a three-digit exponent, so all are exact.
 */
const suspicious = /\d[\d.]{15}|\d[eE][-+]?\d{3}/;
/** Strings are matched too, so that the digits inside them are skipped. */
const textOrNumber = /"(?:[^"\\]|\\.)*"|-?\d[\d.eE+-]*/g;

/** The prefix of the placeholder string that stands for such a number during parsing. */
const mark = '\u0001number ';

/** Throws JsonError. */
export function parseExactJson(text: string): unknown {
  if (!suspicious.test(text)) return parseJson(text);
  let isChanged = false;
  const marked = text.replace(textOrNumber, (token) => {
    if (token.startsWith('"') || isExact(token)) return token;
    isChanged = true;
    return JSON.stringify(`${mark}${token}`);
  });
  if (!isChanged) return parseJson(text);
  try {
    return unmarked(parseJson(marked));
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    // The marks have moved the position of the error, so the original text is parsed to throw it.
    return parseJson(text);
  }
}

/** Replaces each marked string within the value by an `Unread`, in place. */
function unmarked(value: unknown): unknown {
  if (typeof value === 'string') {
    if (!value.startsWith(mark)) return value;
    const token = value.slice(mark.length);
    return new Unread(token, inexactMessage(token));
  }
  if (typeof value !== 'object' || value === null) return value;
  for (const [name, part] of Object.entries(value)) {
    const plain = unmarked(part);
    // An assignment would replace the prototype if the name is `__proto__`.
    if (plain !== part) Object.defineProperty(value, name, { value: plain });
  }
  return value;
}

export function inexactMessage(token: string): string {
  return `${token} has more digits than a double can hold: make times relative to the first one, and write ids as strings`;
}

/**
 * Whether the token equals the shortest decimal form of the parsed double. Most languages print
 * numbers in that form, and it is unique, so two different tokens that pass are never parsed as the
 * same number.
 */
export function isExact(token: string): boolean {
  const parsed = Number(token);
  const shortest = String(parsed);
  if (shortest === token) return true;
  // Two integers without exponents are equal only if their texts are.
  const areBothIntegers = /^-?[1-9]\d*$/.test(token) && !shortest.includes('e');
  if (areBothIntegers || !Number.isFinite(parsed)) return false;
  // The texts may differ in their notation alone, as `1.50` and `1.5` do.
  const ofToken = normalised(token);
  const ofDouble = normalised(shortest);
  const isZero = ofToken.digits === '';
  return ofToken.digits === ofDouble.digits && (isZero || ofToken.exponent === ofDouble.exponent);
}

/** A number as its significant digits and a power of ten: `-0.0150` is 15 and -3. */
function normalised(token: string): { digits: string; exponent: number } {
  const [mantissa, power = '0'] = token.toLowerCase().replace(/^[-+]/, '').split('e');
  const [whole, fraction = ''] = mantissa!.split('.');
  const withTrailingZeros = `${whole}${fraction}`.replace(/^0+/, '');
  const digits = withTrailingZeros.replace(/0+$/, '');
  const trailingZeros = withTrailingZeros.length - digits.length;
  return { digits, exponent: Number(power) - fraction.length + trailingZeros };
}
