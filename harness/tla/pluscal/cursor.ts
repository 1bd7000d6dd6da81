/**
 * Reads the tokens of an algorithm, and finds where each TLA+ expression ends. The TLA+ parser
 * checks them later.
 */
import { type Expression, PlusCalError, type Word } from './ast.ts';
import { afterComment, inAscii, keywords, tokensIn } from './tokens.ts';

const brackets: ReadonlyMap<string, string> = new Map([
  ['(', ')'],
  ['[', ']'],
  ['{', '}'],
  ['<<', '>>'],
]);
const closers: ReadonlySet<string> = new Set(brackets.values());
const quantifiers = new Set(['\\A', '\\E', '\\AA', '\\EE', '\\forall', '\\exists']);

export class Cursor {
  /** The end of the comment. Its text is empty. */
  readonly end: Word;
  private readonly words: readonly Word[];
  private index = 0;

  /** `text` has no tabs, and its lines end with LF. */
  constructor(text: string, start: number) {
    let line = 1;
    let lineStart = 0;
    let seen = 0;
    const word = (content: string, offset: number): Word => {
      for (; seen < offset; seen++)
        if (text[seen] === '\n') [line, lineStart] = [line + 1, seen + 1];
      return { text: content, line, column: offset - lineStart + 1 };
    };
    const end = afterComment(text, start) - '*)'.length;
    const tokens = tokensIn(text.slice(0, end), start);
    this.words = tokens.map((each) =>
      word(each.kind === 'string' ? `"${each.text}"` : each.text, each.start),
    );
    this.end = word('', end);
  }

  peek(ahead = 0): Word {
    return this.words[this.index + ahead] ?? this.end;
  }

  sees(...texts: string[]): boolean {
    return texts.includes(this.peek().text);
  }

  /** Consumes the next token if it is one of these. */
  accept(...texts: string[]): boolean {
    if (!this.sees(...texts)) return false;
    this.index++;
    return true;
  }

  /** Consumes all of these, in order. */
  expect(...texts: string[]): void {
    for (const text of texts) if (!this.accept(text)) this.fail(`"${texts.join(' ')}"`);
  }

  fail(expected: string): never {
    const at = this.peek();
    const found = at === this.end ? 'the end of the comment' : `"${at.text}"`;
    throw new PlusCalError(`expected ${expected}, but found ${found}`, at);
  }

  take(): Word {
    return this.words[this.index++] ?? this.end;
  }

  name(what = 'a name'): Word {
    const { text } = this.peek();
    return /^\d*[A-Za-z_]/.test(text) && !keywords.has(text) ? this.take() : this.fail(what);
  }

  expression(): Expression {
    const words = this.balanced(true);
    return words.length > 0 ? words : this.fail('an expression');
  }

  /** The tokens up to the next keyword, separator or unmatched bracket. */
  balanced(endsAtComma: boolean): Expression {
    const from = this.index;
    const open: Word[] = [];
    let binders = 0;
    for (; !this.sees('', ';', ':='); this.index++) {
      const text = inAscii(this.peek().text);
      if (brackets.has(text)) open.push(this.peek());
      else if (closers.has(text)) {
        if (brackets.get(inAscii(open.at(-1)?.text ?? '')) !== text) break;
        open.pop();
      } else if (open.length > 0) continue;
      else if (quantifiers.has(text)) binders++;
      else if (text === ':' && binders > 0) binders--;
      else if (text === '||' || (text === ',' && binders === 0 && endsAtComma)) break;
      else if (keywords.has(text) && this.peek(-1).text !== '.') break;
    }
    const unclosed = open.pop();
    if (unclosed !== undefined)
      throw new PlusCalError(`this "${unclosed.text}" is not closed`, unclosed);
    return this.words.slice(from, this.index);
  }
}
