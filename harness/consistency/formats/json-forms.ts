/**
 * Reads the values of a JSON text, each with its line. Values may follow one another (on one line
 * or several, with or without commas) or be in one list. Blank lines and lines that begin with #
 * are skipped.
 */
import { JsonError } from '../../json.ts';
import { parseExactJson } from './exact-json.ts';
import { type FormatProblem, problemsMax } from './format-problem.ts';

export interface Form {
  readonly value: unknown;
  /** The line on which the value begins, from 1. */
  readonly line: number;
}

export interface Forms {
  readonly forms: readonly Form[];
  readonly problems: readonly FormatProblem[];
}

export function readJsonForms(text: string): Forms {
  const forms: Form[] = [];
  const problems: FormatProblem[] = [];
  const first = beginningOf(text);
  const isList = text[first] === '[';
  // The fast path: most files have one value per line, so the end of the value need not be searched
  // for.
  let isLines = true;
  let at = 0;
  let line = 1;
  while (at < text.length && problems.length < problemsMax) {
    const character = text.charCodeAt(at);
    if (character === newline) line++;
    if (isBetween(character) || (isList && (at === first || character === bracket))) {
      at++;
      continue;
    }
    const end = endOfLine(text, at);
    if (character === hash) {
      at = end;
      continue;
    }
    const whole = isLines && character === brace ? parsedLine(text, at, end) : undefined;
    if (whole !== undefined) {
      forms.push({ line, value: whole });
      at = end;
      continue;
    }
    isLines = false;
    const isOpen = character === brace || character === opening;
    const closed = isOpen ? endOfValue(text, at) : end;
    const to = closed ?? end;
    const piece = text.slice(at, to);
    const found = parsed(isOpen || !isList ? piece : piece.replace(/[\s,\]]+$/, ''));
    if (closed === undefined) problems.push({ line, message: notClosed });
    else if ('value' in found) forms.push({ line, value: found.value });
    else problems.push(placed(found.error, { line, column: at - text.lastIndexOf('\n', at) }));
    for (; at < to; at++) if (text.charCodeAt(at) === newline) line++;
  }
  if (isList && problems.length === 0 && !/\][\s,]*$/.test(text.slice(-tail)))
    problems.push({ line, message: 'not JSON: the list is never closed; is the file truncated?' });
  return { forms, problems };
}

/** Where the first value begins. */
function beginningOf(text: string): number {
  const found = /(?:^|\n)[^\S\n]*[^\s#]/.exec(text);
  return found === null ? text.length : found.index + found[0].length - 1;
}

const notClosed = 'not JSON: the value that starts here is never closed; is the file truncated?';

/** The number of trailing characters searched for the list's closing bracket. */
const tail = 1000;

const code = (character: string) => character.charCodeAt(0);
const newline = code('\n');
const quote = code('"');
const backslash = code('\\');
const hash = code('#');
const opening = code('[');
const bracket = code(']');
const brace = code('{');
const closing = code('}');
const space = code(' ');
const comma = code(',');

/** Whitespace, including what editors and web pages leave behind, and commas. */
const isBetween = (character: number) =>
  character <= space || character === comma || character === 0xa0 || character === 0xfeff;

/** Parses a line, without its comma, as one value. Returns `undefined` if it is not one. */
function parsedLine(text: string, from: number, end: number): unknown {
  let to = end;
  while (to > from && isBetween(text.charCodeAt(to - 1))) to--;
  if (text.charCodeAt(to - 1) !== closing) return undefined;
  const found = parsed(text.slice(from, to));
  return 'value' in found ? found.value : undefined;
}

function parsed(text: string): { readonly value: unknown } | { readonly error: JsonError } {
  try {
    return { value: parseExactJson(text) };
  } catch (error) {
    if (!(error instanceof JsonError)) throw error;
    return { error };
  }
}

/** Converts an error position within a value to a position in the file. */
function placed(error: JsonError, from: { line: number; column: number }): FormatProblem {
  const column = error.line === 1 ? from.column + error.column - 1 : error.column;
  return {
    line: from.line + error.line - 1,
    message: `not JSON: ${error.message} (column ${column})`,
  };
}

function endOfLine(text: string, from: number): number {
  const end = text.indexOf('\n', from);
  return end < 0 ? text.length : end;
}

/**
 * The position after the bracket that closes the first one, or `undefined` if it is never closed.
 */
function endOfValue(text: string, from: number): number | undefined {
  let depth = 0;
  for (let at = from; at < text.length; at++) {
    const character = text.charCodeAt(at);
    if (character === quote) at = endOfText(text, at);
    else if (character === brace || character === opening) depth++;
    else if ((character === closing || character === bracket) && --depth === 0) return at + 1;
  }
  return undefined;
}

/** The position of the quote that ends a string. */
function endOfText(text: string, from: number): number {
  for (let at = from + 1; at < text.length; at++) {
    const character = text.charCodeAt(at);
    if (character === backslash) at++;
    else if (character === quote) return at;
  }
  return text.length;
}
