/**
 * JSON parsing without silent rounding. JavaScript rounds long numbers, so two nanosecond
 * timestamps or two ids could become equal, and an invalid history could pass. Such a number is
 * parsed as `Unread`.
 */
import { parseJson } from '../../json.ts';
import { Unread } from './unread.ts';

/** Only numbers that match this can be too long or too large. */
const suspicious = /\d[\d.]{15}|\d[eE][-+]?\d{3}/;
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
    return parseJson(text); // throws with the error position
  }
}

function unmarked(value: unknown): unknown {
  if (typeof value === 'string') {
    if (!value.startsWith(mark)) return value;
    const token = value.slice(mark.length);
    return new Unread(token, inexactMessage(token));
  }
  if (typeof value !== 'object' || value === null) return value;
  for (const [name, part] of Object.entries(value)) {
    const plain = unmarked(part);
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
  const written = String(parsed);
  if (written === token) return true;
  // Two integers without exponents are equal only if their texts are.
  const isWhole = /^-?[1-9]\d*$/.test(token) && !written.includes('e');
  if (isWhole || !Number.isFinite(parsed)) return false;
  const a = decimal(token);
  const b = decimal(written);
  return a.digits === b.digits && (a.digits === '' || a.exponent === b.exponent);
}

/**
 * A number's significant digits, without sign or leading and trailing zeros, and its power of ten.
 */
function decimal(token: string): { digits: string; exponent: number } {
  const [mantissa, power = '0'] = token.toLowerCase().replace(/^[-+]/, '').split('e');
  const [whole, fraction = ''] = mantissa!.split('.');
  const all = `${whole}${fraction}`.replace(/^0+/, '');
  const digits = all.replace(/0+$/, '');
  return { digits, exponent: Number(power) - fraction.length + (all.length - digits.length) };
}
