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
const tokenPattern =
  /-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][-+]?\d+)?(?![\w.])|(?:true|false|null)(?!\w)|[[\]{},:]/y;
const escapes = /\\(?:["\\/bfnrt]|u[\da-fA-F]{4})/y;

/** Returns undefined if the text is valid JSON with at most `depthMax` levels. */
export function findSyntaxError(text: string, depthMax: number): SyntaxProblem | undefined {
  const openers: string[] = [];
  let expected: Expected = 'a value';
  let lastComma = 0;
  for (let at = afterSpace(text, 0), end = at; at < text.length; at = afterSpace(text, end)) {
    const token = tokenAt(text, at);
    if (typeof token !== 'string') return token;
    end = at + token.length;
    const needsEntry = openers.length > 0 && (expected === 'a value' || expected === 'a name');
    if (isCloser(token) && needsEntry && text[lastComma] === ',')
      return { at: lastComma, message: `trailing comma before ${token}: remove it` };
    if (!fits(token, expected)) return { at, message: misplaced(token, expected) };
    if (token === '[' || token === '{') openers.push(token);
    else if (isCloser(token)) openers.pop();
    else if (token === ',') lastComma = at;
    if (openers.length > depthMax) return { at, message: `nested more than ${depthMax} deep` };
    expected = expectedAfter(token, expected, openers.at(-1));
  }
  if (expected === 'nothing') return undefined;
  const message =
    text.trim() === '' ? 'the input is empty' : `expected ${expected}, found the end of the input`;
  return { at: text.trimEnd().length, message };
}

function isCloser(token: string): boolean {
  return token === ']' || token === '}';
}

/** `opener` is the innermost bracket that is still open after the token. */
function expectedAfter(token: string, before: Expected, opener: string | undefined): Expected {
  if (token === '[') return 'a value or ]';
  if (token === '{') return 'a name or }';
  if (token === ',') return opener === '[' ? 'a value' : 'a name';
  if (token === ':') return 'a value';
  if (before.startsWith('a name') && !isCloser(token)) return ':';
  // The token has completed a value.
  if (opener === undefined) return 'nothing';
  return opener === '[' ? ', or ]' : ', or }';
}

function afterSpace(text: string, from: number): number {
  space.lastIndex = from;
  space.exec(text);
  return space.lastIndex;
}

function tokenAt(text: string, at: number): string | SyntaxProblem {
  if (text[at] === '"') return stringAt(text, at);
  tokenPattern.lastIndex = at;
  return tokenPattern.exec(text)?.[0] ?? { at, message: describeUnexpected(text, at) };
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

function fits(token: string, expected: Expected): boolean {
  if (token === ',' || token === ':' || token === ']' || token === '}')
    return expected.startsWith(token) || expected.endsWith(` ${token}`);
  return expected.startsWith('a value') || (expected.startsWith('a name') && token.startsWith('"'));
}

function misplaced(token: string, expected: Expected): string {
  const shown = token.length > 40 ? `${token.slice(0, 40)}...` : token;
  if (expected === 'nothing')
    return token === ','
      ? 'trailing comma after the value: remove it'
      : `unexpected ${shown} after the value`;
  if (expected.startsWith('a name') && /^[-\d\w]/.test(token))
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
