/**
 * The harness's one parser for user-supplied JSON. Values come from JSON.parse. A syntax error is
 * reported with its cause and position. Very deep nesting is rejected too, because recursive
 * readers of the data would overflow the stack.
 */
import { printParseErrorCode, visit } from 'jsonc-parser';
import { truncated } from './lib/text.ts';
import { placeIn } from './text-place.ts';

/** The limit on nested arrays and objects. */
export const depthMax = 500;

/** A JSON syntax error, with its line and column from 1. */
export class JsonError extends SyntaxError {
  override readonly name = 'JsonError';
  readonly line: number;
  readonly column: number;
  constructor(message: string, { line, column }: { line: number; column: number }) {
    super(message);
    this.line = line;
    this.column = column;
  }
}

/** Throws JsonError. */
export function parseJson(text: string): unknown {
  let value: unknown;
  try {
    value = JSON.parse(text);
    // Each level takes two brackets.
    if (text.length < 2 * depthMax || !isDeeper(value, depthMax)) return value;
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
  }
  return refuse(text);
}

const problems: Readonly<Record<string, string>> = {
  InvalidSymbol: 'expected a JSON value, or a name in double quotes',
  InvalidCommentToken: 'expected JSON without comments',
  PropertyNameExpected: 'expected a name in double quotes',
  ValueExpected: 'expected a value',
  ColonExpected: 'expected :',
  CommaExpected: 'expected a comma',
  CloseBraceExpected: 'expected }',
  CloseBracketExpected: 'expected ]',
  EndOfFileExpected: 'expected the end of the input',
  UnexpectedEndOfString: 'expected a string that is closed on its line',
  InvalidCharacter: 'expected a string without control characters',
  InvalidEscapeCharacter: 'expected a string with valid escapes',
  InvalidUnicode: 'expected a string with valid escapes',
};

/** Throws the first mistake in the text. The errors of JSON.parse often lack a position. */
function refuse(text: string): never {
  const fail = (message: string, at: number): never => {
    throw new JsonError(message, placeIn(text, at));
  };
  let depth = 0;
  const open = (at: number): void => {
    if (++depth > depthMax) fail(`nested more than ${depthMax} deep`, at);
  };
  const close = (): void => void depth--;
  const onError = (code: number, at: number, length: number): void => {
    const problem = problems[printParseErrorCode(code)] ?? 'expected a JSON value';
    const token = truncated(text.slice(at, at + length), 40);
    fail(`${problem}, found ${token === '' ? 'the end of the input' : token}`, at);
  };
  visit(
    text,
    { onObjectBegin: open, onArrayBegin: open, onObjectEnd: close, onArrayEnd: close, onError },
    { disallowComments: true },
  );
  return fail('it cannot be read', 0);
}

/** A string, a number, or one of Python's words for a float. */
const scalar = /"[^"\\]*(?:\\.[^"\\]*)*"?|-?\d[\d.eE+-]*|NaN|-?Infinity/g;

/** Whether the text is an integer that a JavaScript number cannot hold exactly. */
export function isLongInteger(text: string): boolean {
  return /^-?[1-9]\d{15,}$/.test(text) && !Number.isSafeInteger(Number(text));
}

/**
 * Puts quotes around the integers that JSON.parse would round, such as 64-bit identifiers and
 * nanoseconds.
 */
export function withExactIntegers(json: string): string {
  return /\d{16}/.test(json) ? withQuoted(json, isLongInteger) : json;
}

/** Puts quotes around the chosen numbers of a JSON text. NaN and Infinity count as numbers. */
export function withQuoted(json: string, isChosen: (number: string) => boolean): string {
  return json.replace(scalar, (text) => (isChosen(text) ? `"${text}"` : text));
}

function isDeeper(value: unknown, levels: number): boolean {
  if (typeof value !== 'object' || value === null) return false;
  if (levels === 0) return true;
  if (Array.isArray(value)) return value.some((item) => isDeeper(item, levels - 1));
  for (const name in value)
    if (isDeeper((value as Record<string, unknown>)[name], levels - 1)) return true;
  return false;
}
