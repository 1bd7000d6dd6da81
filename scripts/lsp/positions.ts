/**
 * Converts between the positions of the engine and those of the protocol. The engine counts from 1,
 * has a tab stop every eight columns, and includes the end. The protocol counts from 0, counts a
 * tab as one character, and excludes the end.
 */
import type { Position, Range } from 'vscode-languageserver';
import { expandTabs, type Place, type Span } from '../../harness/tla/api.ts';

export class Positions {
  readonly lines: readonly string[];

  constructor(text: string | undefined) {
    this.lines = (text ?? '').split(/\r?\n/);
  }

  placeOf({ line, character }: Position): Place {
    const before = this.lines[line]?.slice(0, character) ?? '';
    return { line: line + 1, column: expandTabs(before).length + 1 };
  }

  /** Text that was generated from PlusCal can have a span beyond its line, which is cut off. */
  rangeOf({ line, column, endLine, endColumn }: Span): Range {
    const start = this.#positionOf(line, column - 1);
    const end = this.#positionOf(endLine, endColumn);
    const isBackwards = (end.line - start.line || end.character - start.character) < 0;
    return { start, end: isBackwards ? start : end };
  }

  /** `width`: the number of columns before the position. */
  #positionOf(lineNumber: number, width: number): Position {
    const line = Math.min(lineNumber, this.lines.length) - 1;
    const text = this.lines[line] ?? '';
    let low = text.includes('\t') ? 0 : width;
    let high = Math.min(width, text.length);
    while (low < high) {
      const middle = (low + high) >> 1;
      if (expandTabs(text.slice(0, middle)).length < width) low = middle + 1;
      else high = middle;
    }
    return { line, character: high };
  }
}
