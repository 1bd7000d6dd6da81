/**
 * Prints the translation, and records where each piece comes from. Columns matter, because TLA+
 * reads lists by them.
 */
import type { Expression, Word } from './ast.ts';

export type Layout =
  | string
  | readonly Layout[]
  /** Each starts on its own line, in the current column. */
  | { readonly rows: readonly Layout[] }
  /** On as few lines as the width allows. Each item may stand for a word of the algorithm. */
  | { readonly filled: readonly string[]; readonly origins?: readonly Word[] }
  /** A replacement for each word, arranged like the words. */
  | { readonly words: Expression; readonly parts: readonly Layout[] };

export const rows = (items: readonly Layout[]): Layout => ({ rows: items });

export const bullets = (items: readonly Layout[], sign = '/\\'): Layout =>
  rows(items.map((item) => [`${sign} `, item]));

/** A conjunction that needs no bullet if it has one item. */
export const conjunction = (items: readonly Layout[]): Layout =>
  items.length === 1 ? items : bullets(items);

export const withCommas = (items: readonly Layout[]): Layout =>
  rows(items.map((item, i) => [item, i < items.length - 1 ? ',' : '']));

export const list = (names: readonly string[], origins: readonly Word[] = []): Layout => ({
  origins,
  filled: names.map((name, i) => (i < names.length - 1 ? `${name},` : name)),
});

export const disjunction = (names: readonly string[]): Layout => ({
  filled: names.map((name, i) => (i > 0 ? `\\/ ${name}` : name)),
});

/** Generated text that stands for a word of the algorithm. */
export const from = (word: Word, part: Layout): Layout => ({ words: [word], parts: [part] });

/** The text from `column` on, counted from 0, comes from `word`. */
export interface Origin {
  readonly column: number;
  readonly word: Word;
}

export interface Line {
  text: string;
  readonly origins: Origin[];
}

export function print(layout: Layout, width: number): readonly Line[] {
  const printer = new Printer(width);
  printer.print(layout);
  return printer.lines;
}

export function textOf(layout: Layout): string {
  return print(layout, Number.POSITIVE_INFINITY)
    .map(({ text }) => text)
    .join('\n');
}

class Printer {
  private line: Line = { text: '', origins: [] };
  readonly lines = [this.line];
  private readonly width: number;
  private origin: Word | undefined;

  constructor(width: number) {
    this.width = width;
  }

  print(layout: Layout): void {
    if (typeof layout === 'string') {
      const column = this.line.text.length;
      if (this.origin !== undefined) this.line.origins.push({ column, word: this.origin });
      this.line.text += layout;
    } else if ('words' in layout) this.arrange(layout.words, layout.parts);
    else if ('rows' in layout) this.printRows(layout.rows);
    else if ('filled' in layout) this.printFilled(layout.filled, layout.origins);
    else for (const part of layout) this.print(part);
  }

  private printRows(lines: readonly Layout[]): void {
    const margin = this.line.text.length;
    for (const [i, row] of lines.entries()) {
      if (i > 0) this.startLine(margin);
      this.print(row);
    }
  }

  private printFilled(items: readonly string[], origins: readonly Word[] | undefined): void {
    const margin = this.line.text.length;
    for (const [i, item] of items.entries()) {
      if (i > 0 && this.line.text.length + item.length >= this.width) this.startLine(margin);
      else if (i > 0) this.print(' ');
      const origin = origins?.[i];
      this.print(origin === undefined ? item : from(origin, item));
    }
  }

  private startLine(margin: number): void {
    this.line = { text: ' '.repeat(margin), origins: [] };
    this.lines.push(this.line);
  }

  /**
   * Replacements push the words after them to the right. A new line moves as far as the nearest
   * word above it that is not to its right, so it stays aligned with its bullet, and stays left of
   * every list that it ends.
   */
  private arrange(words: Expression, parts: readonly Layout[]): void {
    const outer = this.origin;
    const isOneLine = words[0]?.line === words.at(-1)?.line;
    const left = words.reduce(
      (least, { column }) => Math.min(least, column),
      Number.POSITIVE_INFINITY,
    );
    const moved = [{ column: 0, by: this.line.text.length - left }];
    for (const [i, word] of words.entries()) {
      const previous = words[i - 1];
      if (previous?.line === word.line)
        this.line.text += ' '.repeat(word.column - previous.column - previous.text.length);
      else if (previous !== undefined) {
        if (word.line > previous.line + 1 && word.column === left) this.startLine(0);
        this.startLine(0);
      }
      while ((moved.at(-1)?.column ?? 0) > word.column) moved.pop();
      if (!isOneLine) this.line.text = this.line.text.padEnd(word.column + (moved.at(-1)?.by ?? 0));
      moved.push({ column: word.column, by: this.line.text.length - word.column });
      this.origin = word;
      this.print(parts[i] as Layout);
    }
    this.origin = outer;
  }
}
