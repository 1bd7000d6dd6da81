/** The values of EDN's tokens: numbers, symbols, characters and the escapes in strings. */
import { inexactMessage, isExact } from './exact-json.ts';
import { Unread } from './unread.ts';

const characters: Readonly<Record<string, string>> = {
  newline: '\n',
  return: '\r',
  space: ' ',
  tab: '\t',
  backspace: '\b',
  formfeed: '\f',
};
const escapesOf: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', b: '\b', f: '\f' };

/**
 * Decodes Clojure's escapes such as \n, \u00e9 and \07. Any other character after a backslash
 * stands for itself.
 */
export function unescaped(raw: string): string {
  return raw.replace(/\\(u[\da-fA-F]{4}|[0-7]{1,3}|[\s\S])/g, (_, what: string) => {
    if (/^[0-7]/.test(what)) return String.fromCharCode(Number.parseInt(what, 8));
    if (what.length === 5) return String.fromCharCode(Number.parseInt(what.slice(1), 16));
    return escapesOf[what] ?? what;
  });
}

/** `name` follows the backslash: `a`, `newline`, `u00e9`. */
export function characterNamed(name: string): string | Unread {
  if (name.length <= 1) return name;
  const hex = /^u([\da-fA-F]{4})$/.exec(name);
  if (hex !== null) return String.fromCharCode(Number.parseInt(hex[1]!, 16));
  return characters[name] ?? new Unread(`\\${name}`, `\\${name} is not a character`);
}

/** The value of a token that is not a keyword. */
export function meaningOf(token: string): unknown {
  if (token === 'nil') return null;
  if (token === 'true' || token === 'false') return token === 'true';
  if (/^[-+]?\d+N?$/.test(token)) return integer(token);
  if (/^[-+]?\d+(\.\d*)?([eE][-+]?\d+)?M?$/.test(token)) return decimal(token);
  if (/^[-+]?\d/.test(token)) return new Unread(token, `${token} is not a supported number format`);
  return token;
}

function integer(token: string): number | Unread {
  const value = Number.parseInt(token, 10);
  return Number.isSafeInteger(value) ? value : new Unread(token, `${token} is beyond 2^53`);
}

function decimal(token: string): number | Unread {
  const written = token.replace('M', '');
  return isExact(written) ? Number.parseFloat(written) : new Unread(token, inexactMessage(token));
}
