/** A cursor over the tokens of a configuration, which reports what it expected on a mismatch. */
import { editDistance } from '../../lib/suggestions.ts';
import type { Identifier, Span } from '../syntax/ast.ts';
import type { Source } from '../syntax/source.ts';
import { type Token, tokenize } from './tokens.ts';

export class Reader {
  readonly source: Source;
  /** Where TLC stops reading. */
  readonly semicolon: Span | undefined;
  private readonly tokens: readonly Token[];
  private readonly keywords: ReadonlySet<string>;
  private position = 0;

  constructor(source: Source, keywords: ReadonlySet<string>) {
    this.source = source;
    const { tokens, semicolon } = tokenize(source);
    this.tokens = tokens;
    this.semicolon = semicolon === undefined ? undefined : this.span(semicolon);
    this.keywords = keywords;
  }

  peek(ahead = 0): Token | undefined {
    return this.tokens[this.position + ahead];
  }

  /** The next token, which must exist. */
  take(): Token {
    return this.tokens[this.position++] as Token;
  }

  accept(symbol: string): boolean {
    if (this.peek()?.text !== symbol) return false;
    this.position++;
    return true;
  }

  span({ start, end }: Token): Span {
    return this.source.span(start, end);
  }

  atKeyword(ahead = 0): boolean {
    const token = this.peek(ahead);
    return token?.kind === 'word' && this.keywords.has(token.text);
  }

  /** Is there a name, and not the keyword of the next section? */
  atName(): boolean {
    return this.peek()?.kind === 'word' && !this.atKeyword();
  }

  /**
   * As in TLC, any token can be a name, even a symbol or a keyword. The name is missing only if the
   * next section or constant begins here.
   */
  name(expected: string, hint?: string): Identifier | undefined {
    const isMissing = this.peek() === undefined || this.gives(1);
    if (isMissing || !(this.atName() || this.atEntry(1))) {
      this.fail(expected, hint);
      return undefined;
    }
    return this.identifier();
  }

  /** Does the next entry begin there, or does the file end? */
  private atEntry(ahead: number): boolean {
    return this.peek(ahead) === undefined || this.atKeyword(ahead) || this.gives(ahead + 1);
  }

  /** Whether the token at this offset is `=` or `<-`. */
  gives(ahead: number): boolean {
    const text = this.peek(ahead)?.text;
    return text === '=' || text === '<-';
  }

  /** The next token, which must exist, as a name. */
  identifier(): Identifier {
    const token = this.take();
    return { name: token.text, span: this.span(token) };
  }

  boolean(): { value: boolean; span: Span } | undefined {
    const token = this.peek();
    if (token?.text !== 'TRUE' && token?.text !== 'FALSE') {
      this.fail('TRUE or FALSE');
      return undefined;
    }
    this.position++;
    return { value: token.text === 'TRUE', span: this.span(token) };
  }

  /** Reports what was expected here and goes on to the next section. */
  fail(expected: string, hint?: string): false {
    const token = this.peek();
    const { text } = this.source;
    const start = token?.start ?? Math.max(0, text.trimEnd().length - 1);
    const end = token?.end ?? start + 1;
    const found = token === undefined ? 'the end of the file' : token.text;
    this.source.report('CFG102', start, end, `expected ${expected}, found ${found}`, hint);
    this.skipSection();
    return false;
  }

  private skipSection(): void {
    while (this.peek() !== undefined && !this.atKeyword()) this.position++;
  }

  /** A hint for a keyword that is not in capitals. */
  capitalsFor(word: string): string | undefined {
    const keyword = word.toUpperCase();
    return this.keywords.has(keyword) ? `keywords are written in capitals: ${keyword}` : undefined;
  }

  reportTwice(what: string, span: Span, earlier: Span): void {
    const message = `${what} is given twice`;
    const hint = `the other one is at line ${earlier.line}, column ${earlier.column}`;
    this.source.diagnostics.push({ code: 'CFG104', message, span, hint });
  }

  /** Reports and skips a word where a section should begin. */
  skipUnknown(token: Token, known: readonly string[]): void {
    const near = nearest(token.text, known);
    const hint = near === undefined ? foreignSyntaxHints[token.text] : `did you mean ${near}?`;
    this.source.report(
      'CFG103',
      token.start,
      token.end,
      `${token.text} is not a configuration keyword`,
      hint,
    );
    this.skipSection();
  }
}

/** Hints for separators and comments from other file formats. */
const foreignSyntaxHints: Readonly<Record<string, string>> = {
  ',': 'separate entries with whitespace, not commas',
  '=': 'a configuration has no closing line',
  '#': 'a comment begins with \\*',
  '//': 'a comment begins with \\*',
  '--': 'a comment begins with \\*',
};

/** The known word with the smallest edit distance, if that is at most a third of its length. */
function nearest(word: string, known: readonly string[]): string | undefined {
  let best: string | undefined;
  let least = Infinity;
  for (const candidate of known) {
    if (word.length > 2 * candidate.length) continue;
    const distance = editDistance(word.toUpperCase(), candidate);
    if (distance < least && distance * 3 <= candidate.length) {
      best = candidate;
      least = distance;
    }
  }
  return best;
}
