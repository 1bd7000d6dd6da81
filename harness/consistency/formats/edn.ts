/**
 * A reader for EDN as Clojure prints it. Keywords, symbols and characters become strings, sets
 * become arrays, maps become objects, and tags are ignored. A value that JavaScript cannot
 * represent (a ratio, a Java object, a map with a vector key) becomes `Unread`. Only unbalanced
 * brackets, unterminated strings and incomplete maps stop the reader.
 *
 * The reader is a recursive descent, with one method for each kind of *form*, which is EDN's word
 * for a value. Histories can be very large, which shapes it in two ways:
 *
 * - It gets the text in *pieces*, and keeps only the current one. If a form runs into the end of a
 *   piece, more text is appended, and the form is read again from its start.
 * - It has fast paths for what Jepsen usually prints: whole events (edn-events.ts), short keywords
 *   (edn-keywords.ts) and natural numbers. They give the same values as the general methods.
 */
import { characterNamed, meaningOf, unescaped } from './edn-atoms.ts';
import { EventScanner } from './edn-events.ts';
import { KeywordCache, packedLengthMax } from './edn-keywords.ts';
import { Unread } from './unread.ts';

/** An EDN syntax error. `line` counts from 1. */
export class EdnError extends Error {
  override readonly name = 'EdnError';
  readonly line: number;
  constructor(message: string, line: number) {
    super(message);
    this.line = line;
  }
}

export interface EdnForm {
  readonly value: unknown;
  readonly line: number;
}

/** All top-level forms of a text, each with the line on which it begins. Throws EdnError. */
export function readEdn(text: string): EdnForm[] {
  const reader = new Reader(text);
  const forms: EdnForm[] = [];
  while (reader.skipSpace()) forms.push({ line: reader.line, value: reader.form() });
  return forms;
}

/**
 * The records of a file, a few at a time: its top-level forms, or the elements of the one vector or
 * list that it consists of. Each piece of the text must end with a line. Throws EdnError.
 */
export function* ednRecords(pieces: Iterable<string>): Generator<readonly EdnForm[]> {
  let batch: EdnForm[] = [];
  const rest = pieces[Symbol.iterator]();
  const reader = new Reader('', rest);
  try {
    // Without an enclosing list, `closer` is undefined, which `peek` returns at the end of the
    // text.
    const opener = reader.peek();
    const closer = opener === '[' || opener === '(' ? closers[opener] : undefined;
    const { line } = reader;
    if (closer !== undefined) reader.skipBracket();
    for (let next = reader.peek(); next !== closer; next = reader.peek()) {
      if (next === undefined) throw new EdnError(`${opener} is never closed`, line);
      batch.push({ line: reader.line, value: reader.wholeForm() });
      if (batch.length < batchLength) continue;
      yield batch;
      batch = [];
    }
    yield batch;
    if (closer === undefined) return;
    // If more forms follow the list, then the list was not the history, but its first record.
    reader.skipBracket();
    if (reader.peek() !== undefined) throw new EdnError('an event must be a map', line);
  } finally {
    rest.return?.();
  }
}

/**
 * The first form of a text (`undefined` if there is none), and whether nothing follows it. The rest
 * is not parsed.
 */
export function firstEdn(text: string): { readonly value: unknown; readonly isAll: boolean } {
  const reader = new Reader(text);
  const value = reader.skipSpace() ? reader.form() : undefined;
  return { value, isAll: !reader.skipSpace() };
}

const closers: Record<string, string> = { '(': ')', '[': ']', '#{': '}' };
/** Resuming a generator for each record would cost as much as reading it. */
const batchLength = 64;
const depthMax = 500;

const code = (character: string) => character.charCodeAt(0);
const newline = code('\n');
const hash = code('#');
const quote = code('"');
const semicolon = code(';');
const backslash = code('\\');

const colon = code(':');
const openBrace = code('{');
const closeBrace = code('}');
const openBracket = code('[');
const openParenthesis = code('(');

// Each character has one of three classes. In EDN, a comma counts as white space.
const inToken = 0;
const delimiter = 1;
const space = 2;
/** The class of each ASCII character, by its code. */
const classes = Uint8Array.from({ length: 128 }, (_, charCode) => classOfAny(charCode));
const classOf = (charCode: number): number =>
  charCode < 128 ? classes[charCode]! : classOfAny(charCode);
const endsToken = (charCode: number): boolean => classOf(charCode) !== 0;

function classOfAny(charCode: number): number {
  const character = String.fromCharCode(charCode);
  if (/[\s,]/.test(character)) return space;
  return /[;"()[\]{}]/.test(character) ? delimiter : inToken;
}

class Reader {
  /** The current piece of the text. */
  #text: string;
  readonly #pieces: Iterator<string> | undefined;
  /** The position of the next character in `#text`. */
  #at = 0;
  /** The number of collections that are open. It is limited, so that the stack cannot overflow. */
  #depth = 0;
  readonly #keywords = new KeywordCache();
  #scanner: EventScanner | undefined;
  line = 1;

  /** `pieces` continue the text. */
  constructor(text: string, pieces?: Iterator<string>) {
    this.#text = text;
    this.#pieces = pieces;
  }

  /** The first character of the next form, in this piece or a later one; `undefined` at the end. */
  peek(): string | undefined {
    // The usual case: a map begins on the next line.
    if (
      this.#text.charCodeAt(this.#at) === newline &&
      this.#text.charCodeAt(this.#at + 1) === openBrace
    ) {
      this.#at++;
      this.line++;
      return '{';
    }
    while (!this.#acrossPieces(this.skipSpace)) if (!this.#extend()) return undefined;
    return this.#text[this.#at];
  }

  skipBracket(): void {
    this.#at++;
  }

  /**
   * Reads one record of a history, which may continue in later pieces. Its keys are learnt, so that
   * the next record with the same keys takes the fast path.
   */
  wholeForm(): unknown {
    this.#scanner ??= new EventScanner();
    const event = this.#scanner.scan(this.#text, this.#at);
    if (event !== undefined) {
      this.#at = this.#scanner.end;
      return event;
    }
    const form = this.#acrossPieces(this.form);
    this.#scanner.learn(form);
    return form;
  }

  /** Repeats a read that ran into the end of the text, with more text. */
  #acrossPieces<T>(read: (this: Reader) => T): T {
    for (;;) {
      const { line } = this;
      const from = this.#at;
      try {
        return read.call(this);
      } catch (error) {
        if (!(error instanceof EdnError) || this.#at < this.#text.length) throw error;
        [this.#at, this.line, this.#depth] = [from, line, 0];
        if (!this.#extend()) throw error;
      }
    }
  }

  /**
   * Drops the text that was read, and appends further pieces. The unread text at least doubles, so
   * that reading a long form again and again takes linear time. Returns false if no piece is left.
   */
  #extend(): boolean {
    const unread = this.#text.slice(this.#at);
    const parts = [unread];
    let addedLength = 0;
    while (addedLength <= unread.length) {
      const next = this.#pieces?.next();
      if (next === undefined || next.done === true) break;
      parts.push(next.value);
      addedLength += next.value.length;
    }
    this.#text = parts.join('');
    this.#at = 0;
    return parts.length > 1;
  }

  /**
   * Skips whitespace, commas, comments and discarded forms. Returns false at the end of the text.
   */
  skipSpace(): boolean {
    const text = this.#text;
    for (let at = this.#at; at < text.length; ) {
      const character = text.charCodeAt(at);
      if (classOf(character) === space) {
        if (character === newline) this.line++;
        at++;
        continue;
      }
      this.#at = at;
      if (character === semicolon) this.#skipLine();
      else if (character === hash && text[at + 1] === '_') this.#discard();
      else return true;
      at = this.#at;
    }
    this.#at = text.length;
    return false;
  }

  /** Reads the form that begins at the current position. */
  form(): unknown {
    const first = this.#text.charCodeAt(this.#at);
    if (first === colon) return this.#keyword();
    if (first === openBrace) return this.#map();
    if (first === openBracket) return this.#sequence('[');
    if (first === openParenthesis) return this.#sequence('(');
    if (first === quote) return this.#string();
    if (first === hash) return this.#dispatched();
    if (first === backslash) return this.#character();
    return this.#digits() ?? this.#atom();
  }

  /** Enters a collection. Returns the line of its opening bracket. */
  #open(opener: string): number {
    if (++this.#depth > depthMax) throw new EdnError('nested too deeply', this.line);
    this.#at += opener.length;
    return this.line;
  }

  /** Whether the collection has another element. If not, its closing bracket is skipped. */
  #hasMore(opener: string, closer: number, line: number): boolean {
    // The fast path skips a comma (0x2c) and a space (0x20), as Clojure prints them.
    const text = this.#text;
    let at = this.#at;
    let next = text.charCodeAt(at);
    if (next === 0x2c) next = text.charCodeAt(++at);
    if (next === 0x20) next = text.charCodeAt(++at);
    this.#at = at;
    // White space and the # of a discarded form come before the comma in ASCII, and 0x3b is the
    // semicolon of a comment.
    const hasNothingToSkip = next > 0x2c && next < 0x7f && next !== 0x3b;
    if (!hasNothingToSkip) {
      if (!this.skipSpace()) throw new EdnError(`${opener} is never closed`, line);
      next = text.charCodeAt(this.#at);
    }
    if (next !== closer) return true;
    this.#at++;
    this.#depth--;
    return false;
  }

  #sequence(opener: string): unknown[] {
    const line = this.#open(opener);
    const closer = code(closers[opener]!);
    const elements: unknown[] = [];
    while (this.#hasMore(opener, closer, line)) elements.push(this.form());
    // `push` reserves room for 17 elements, and most vectors have two or three. The copy has no
    // spare room.
    return elements.slice();
  }

  #map(): Record<string, unknown> | Unread {
    const line = this.#open('{');
    const record: Record<string, unknown> = {};
    let isPlain = true;
    while (this.#hasMore('{', closeBrace, line)) {
      const key = this.form();
      if (!this.#hasMore('{', closeBrace, line))
        throw new EdnError('a map has a key without a value', line);
      const value = this.form();
      if (typeof key !== 'string' && typeof key !== 'number') isPlain = false;
      // Assigning to `__proto__` would replace the prototype.
      else if (key === '__proto__')
        Object.defineProperty(record, key, { value, enumerable: true, configurable: true });
      else record[key] = value;
    }
    return isPlain ? record : new Unread('a map', 'map keys must be names or numbers');
  }

  /** Packs a short keyword into two integers while it scans, for the cache in edn-keywords.ts. */
  #keyword(): string {
    const text = this.#text;
    const table = classes;
    const start = this.#at + 1;
    let end = start;
    let low = 0;
    let high = 0;
    for (; end < text.length; end++) {
      const character = text.charCodeAt(end);
      // A keyword that cannot be packed is read again, as an ordinary token.
      if (character === 0 || character > 127 || end - start > packedLengthMax) {
        this.#at = start;
        return this.#token();
      }
      if (table[character] !== 0) break;
      // The oldest of the four characters in `low` moves on to `high`.
      high = (high << 7) | (low >> 21);
      low = ((low & 0x1fffff) << 7) | character;
    }
    this.#at = end;
    if (end - start > packedLengthMax) return text.slice(start, end);
    return this.#keywords.find(low, high) ?? this.#keywords.add(low, high, text.slice(start, end));
  }

  /** Reads a string literal. */
  #string(): string | Unread {
    const start = this.#at + 1;
    let end = start;
    let escapes = false;
    for (; ; end++) {
      const character = this.#text.charCodeAt(end);
      if (character === quote) break;
      if (Number.isNaN(character)) {
        this.#at = end;
        throw new EdnError('a string is never closed', this.line);
      }
      if (character === newline) this.line++;
      if (character === backslash) {
        escapes = true;
        if (this.#text.charCodeAt(++end) === newline) this.line++;
      }
    }
    this.#at = end + 1;
    const raw = this.#text.slice(start, end);
    return escapes ? unescaped(raw) : raw;
  }

  /**
   * Reads a form that begins with #: a set, a tagged value, a symbolic number, a regular expression
   * or a Java object.
   */
  #dispatched(): unknown {
    const next = this.#text[this.#at + 1];
    if (next === '{') return this.#sequence('#{');
    const line = this.line;
    this.#next();
    if (next === '"') {
      this.#string();
      return new Unread('a pattern', 'a regular expression is not a valid history value');
    }
    if (next === '<') return this.#unreadable();
    const tag = this.#token();
    if (tag.startsWith('#')) return new Unread(`#${tag}`, `#${tag} is not a number`);
    const value = this.#prefixed('a tag has no value', line);
    return tag === 'object'
      ? new Unread('#object', 'a Java object is not a valid history value')
      : value;
  }

  /**
   * Skips a form such as `#<SocketException closed>`, up to a > that is followed by a delimiter.
   */
  #unreadable(): Unread {
    const end = />(?=[\s,)\]}]|$)/g;
    end.lastIndex = this.#at;
    end.exec(this.#text);
    const to = end.lastIndex || this.#text.length;
    while (this.#at < to) this.#next();
    return new Unread('#<...>', 'a Java object is not a valid history value');
  }

  /**
   * Reads a character literal such as `\a` or `\newline` as a one-character string. The character
   * may be a bracket.
   */
  #character(): unknown {
    const start = this.#at + 1;
    this.#at = start + 1;
    const name = `${this.#text[start] ?? ''}${this.#token()}`;
    return characterNamed(name);
  }

  #atom(): unknown {
    const token = this.#token();
    if (token === '') throw new EdnError(`${this.#text[this.#at]} is not expected here`, this.line);
    return meaningOf(token);
  }

  /** The fast path for short unsigned integers, which most atoms are. */
  #digits(): number | undefined {
    const text = this.#text;
    const start = this.#at;
    let value = 0;
    for (let at = start; at < text.length && at - start <= 15; at++) {
      const character = text.charCodeAt(at);
      if (character < 0x30 || character > 0x39) {
        if (at === start || !endsToken(character)) return undefined;
        this.#at = at;
        return value;
      }
      value = value * 10 + (character - 0x30);
    }
    return undefined;
  }

  /** Reads the characters up to the next delimiter or white space. */
  #token(): string {
    const start = this.#at;
    while (this.#at < this.#text.length && !endsToken(this.#text.charCodeAt(this.#at))) this.#at++;
    return this.#text.slice(start, this.#at);
  }

  /** Skips `#_` and the form after it, which is EDN's way to comment a form out. */
  #discard(): void {
    this.#at += 2;
    this.#prefixed('#_ has nothing to discard');
  }

  /** Reads the form after a tag or `#_`. It may have a prefix too, so it counts as nested. */
  #prefixed(ifMissing: string, line?: number): unknown {
    this.#open('');
    if (!this.skipSpace()) throw new EdnError(ifMissing, line ?? this.line);
    const value = this.form();
    this.#depth--;
    return value;
  }

  #skipLine(): void {
    while (this.#at < this.#text.length && this.#text[this.#at] !== '\n') this.#at++;
  }

  #next(): void {
    if (this.#text.charCodeAt(this.#at) === newline) this.line++;
    this.#at++;
  }
}
