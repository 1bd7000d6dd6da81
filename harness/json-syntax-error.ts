/**
 * Finds and describes the first syntax error in a JSON text. Used only after the text has been
 * rejected.
 */

export interface SyntaxProblem {
  /** The offset in the text. */
  readonly at: number;
  readonly message: string;
}

type Expected =
  | 'a value'
  | 'a value or ]'
  | 'a name'
  | 'a name or }'
  | ':'
  | ', or ]'
  | ', or }'
  | 'nothing';

const space = /[ \t\n\r]*/y;
const token =
  /-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][-+]?\d+)?(?![\w.])|(?:true|false|null)(?!\w)|[[\]{},:]/y;
const escapes = /\\(?:["\\/bfnrt]|u[\da-fA-F]{4})/y;

/** Returns undefined if the text is valid JSON with at most `depthMax` levels. */
export function findSyntaxError(text: string, depthMax: number): SyntaxProblem | undefined {
  const open: string[] = [];
  let expected: Expected = 'a value';
  let comma = 0;
  const after = (): Expected =>
    open.length === 0 ? 'nothing' : open.at(-1) === '[' ? ', or ]' : ', or }';
  for (let at = afterSpace(text, 0), end = at; at < text.length; at = afterSpace(text, end)) {
    const found = tokenAt(text, at);
    if (typeof found !== 'string') return found;
    end = at + found.length;
    const isCloser = found === ']' || found === '}';
    if (isCloser && /^a (value|name)$/.test(expected) && open.length > 0 && text[comma] === ',')
      return { at: comma, message: `trailing comma before ${found}: remove it` };
    if (!fits(found, expected)) return { at, message: misplaced(found, expected) };
    if (found === '[' || found === '{') {
      open.push(found);
      if (open.length > depthMax) return { at, message: `nested more than ${depthMax} deep` };
      expected = found === '[' ? 'a value or ]' : 'a name or }';
    } else if (found === ',') {
      comma = at;
      expected = open.at(-1) === '[' ? 'a value' : 'a name';
    } else if (found === ':') expected = 'a value';
    else if (expected.startsWith('a name') && !isCloser) expected = ':';
    else {
      if (isCloser) open.pop();
      expected = after();
    }
  }
  if (expected === 'nothing') return undefined;
  const message =
    text.trim() === '' ? 'the input is empty' : `expected ${expected}, found the end of the input`;
  return { at: text.trimEnd().length, message };
}

function afterSpace(text: string, from: number): number {
  space.lastIndex = from;
  space.exec(text);
  return space.lastIndex;
}

function tokenAt(text: string, at: number): string | SyntaxProblem {
  if (text[at] === '"') return stringAt(text, at);
  token.lastIndex = at;
  return token.exec(text)?.[0] ?? { at, message: describeUnexpected(text, at) };
}

function stringAt(text: string, start: number): string | SyntaxProblem {
  for (let at = start + 1; at < text.length; at++) {
    const character = text[at] as string;
    if (character === '"') return text.slice(start, at + 1);
    if (character === '\n') return { at: start, message: 'this string is not closed on its line' };
    if (character < ' ') return { at, message: `${codeOf(character)} must be escaped in a string` };
    if (character !== '\\') continue;
    escapes.lastIndex = at;
    if (!escapes.test(text))
      return { at, message: `${text.slice(at, at + 2)} is not a valid escape in a JSON string` };
    at = escapes.lastIndex - 1;
  }
  return { at: start, message: 'this string is never closed' };
}

function fits(found: string, expected: Expected): boolean {
  if (found === ',' || found === ':' || found === ']' || found === '}')
    return expected.startsWith(found) || expected.endsWith(` ${found}`);
  return expected.startsWith('a value') || (expected.startsWith('a name') && found.startsWith('"'));
}

function misplaced(found: string, expected: Expected): string {
  const shown = found.length > 40 ? `${found.slice(0, 40)}...` : found;
  if (expected === 'nothing')
    return found === ','
      ? 'trailing comma after the value: remove it'
      : `unexpected ${shown} after the value`;
  if (expected.startsWith('a name') && /^[-\d\w]/.test(found))
    return `a name needs double quotes: "${shown}"`;
  return `expected ${expected}, found ${shown}`;
}

/** Hints for syntax from other languages. */
const foreignSyntax: readonly (readonly [RegExp, (found: string) => string])[] = [
  [/['`]/y, (quote) => `JSON strings use double quotes, not ${quote}`],
  [/\/\/|\/\*|#/y, () => 'JSON has no comments'],
  [/(?:None|nil|undefined)\b/y, (word) => `${word} is null in JSON`],
  [/(?:True|False)\b/y, (word) => `${word} is ${word.toLowerCase()} in JSON`],
  [/[-+]?(?:NaN|nan|Infinity|inf)\b/y, (word) => `JSON has no number ${word}`],
  [/[-+.\d][-+.\w]*/y, (word) => `${word} is not a valid JSON number`],
  [/[A-Za-z_$][\w$]*/y, (word) => `${word} is not a value: strings and names need double quotes`],
];

function describeUnexpected(text: string, at: number): string {
  for (const [pattern, message] of foreignSyntax) {
    pattern.lastIndex = at;
    const found = pattern.exec(text)?.[0];
    if (found !== undefined) return message(found);
  }
  const character = String.fromCodePoint(text.codePointAt(at) as number);
  return /[\p{L}\p{N}\p{P}\p{S}]/u.test(character)
    ? `${character} (${codeOf(character)}) is not allowed here`
    : `an invisible character (${codeOf(character)}) is not allowed here`;
}

function codeOf(character: string): string {
  const code = (character.codePointAt(0) as number).toString(16).toUpperCase();
  return `U+${code.padStart(4, '0')}`;
}
