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
  return new FormReader(text).readAll();
}

class FormReader {
  readonly #forms: Form[] = [];
  readonly #problems: FormatProblem[] = [];
  readonly #text: string;
  /** The position of the first character that is neither white space nor in a comment. */
  readonly #start: number;
  /** Whether the values are the elements of one list. */
  readonly #isList: boolean;
  /** Whether each value so far has been an object on a line of its own. */
  #hasOneValuePerLine = true;
  #at = 0;
  #line = 1;

  constructor(text: string) {
    this.#text = text;
    this.#start = beginningOf(text);
    this.#isList = text[this.#start] === '[';
  }

  readAll(): Forms {
    const text = this.#text;
    while (this.#at < text.length && this.#problems.length < problemsMax) {
      const character = text.charCodeAt(this.#at);
      if (character === newline) this.#line++;
      if (isSeparator(character) || this.#isBracketOfList(character)) this.#at++;
      else if (character === hash) this.#at = endOfLine(text, this.#at);
      else if (!this.#readWholeLine(character)) this.#readValue(character);
    }
    if (this.#isList && this.#problems.length === 0 && !/\][\s,]*$/.test(text.slice(-tailLength)))
      this.#problems.push({ line: this.#line, message: listNotClosed });
    return { forms: this.#forms, problems: this.#problems };
  }

  #isBracketOfList(character: number): boolean {
    return this.#isList && (this.#at === this.#start || character === closeBracket);
  }

  /**
   * The fast path: most files have one object per line, so the end of the value need not be
   * searched for. Returns false, and reads nothing, if the rest of the line is not one object.
   */
  #readWholeLine(first: number): boolean {
    if (!this.#hasOneValuePerLine || first !== openBrace) return false;
    const end = endOfLine(this.#text, this.#at);
    const value = parsedLine(this.#text, this.#at, end);
    if (value === undefined) return false;
    this.#forms.push({ line: this.#line, value });
    this.#at = end;
    return true;
  }

  /** Reads an object or a list up to its closing bracket, and anything else to the line's end. */
  #readValue(first: number): void {
    this.#hasOneValuePerLine = false;
    const text = this.#text;
    const start = this.#at;
    const line = this.#line;
    const isBracketed = first === openBrace || first === openBracket;
    const end = isBracketed ? endOfValue(text, start) : endOfLine(text, start);
    if (end === undefined) {
      this.#problems.push({ line, message: valueNotClosed });
      this.#at = endOfLine(text, start);
      return;
    }
    const piece = text.slice(start, end);
    // After a scalar in a list, the line may go on with a comma or with the end of the list.
    const result = parsed(isBracketed || !this.#isList ? piece : piece.replace(/[\s,\]]+$/, ''));
    if ('value' in result) this.#forms.push({ line, value: result.value });
    else {
      const column = start - text.lastIndexOf('\n', start);
      this.#problems.push(problemInFile(result.error, { line, column }));
    }
    for (let at = start; at < end; at++) if (text.charCodeAt(at) === newline) this.#line++;
    this.#at = end;
  }
}

/** Where the first value begins. */
function beginningOf(text: string): number {
  const match = /(?:^|\n)[^\S\n]*[^\s#]/.exec(text);
  return match === null ? text.length : match.index + match[0].length - 1;
}

const listNotClosed = 'not JSON: the list is never closed; is the file truncated?';
const valueNotClosed =
  'not JSON: the value that starts here is never closed; is the file truncated?';

/** The number of trailing characters searched for the list's closing bracket. */
const tailLength = 1000;

const code = (character: string) => character.charCodeAt(0);
const newline = code('\n');
const quote = code('"');
const backslash = code('\\');
const hash = code('#');
const openBracket = code('[');
const closeBracket = code(']');
const openBrace = code('{');
const closeBrace = code('}');
const space = code(' ');
const comma = code(',');

/** Whitespace, including what editors and web pages leave behind, and commas. */
const isSeparator = (character: number) =>
  character <= space || character === comma || character === 0xa0 || character === 0xfeff;

/** Parses a line, without its comma, as one value. Returns `undefined` if it is not one. */
function parsedLine(text: string, from: number, end: number): unknown {
  let to = end;
  while (to > from && isSeparator(text.charCodeAt(to - 1))) to--;
  if (text.charCodeAt(to - 1) !== closeBrace) return undefined;
  const result = parsed(text.slice(from, to));
  return 'value' in result ? result.value : undefined;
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
function problemInFile(error: JsonError, from: { line: number; column: number }): FormatProblem {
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
    if (character === quote) at = endOfString(text, at);
    else if (character === openBrace || character === openBracket) depth++;
    else if ((character === closeBrace || character === closeBracket) && --depth === 0)
      return at + 1;
  }
  return undefined;
}

/** The position of the quote that ends a string. */
function endOfString(text: string, from: number): number {
  for (let at = from + 1; at < text.length; at++) {
    const character = text.charCodeAt(at);
    if (character === backslash) at++;
    else if (character === quote) return at;
  }
  return text.length;
}
