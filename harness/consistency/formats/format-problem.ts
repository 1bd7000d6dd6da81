/** A parse error in a history file. Errors are collected as data, each with its line. */
import { lineText } from '../whereabouts.ts';

/** An error in the text of a history, with its position. */
export interface FormatProblem {
  /** Set if the history was read from several files. */
  readonly file?: string;
  /** Counted from 1. */
  readonly line: number;
  readonly message: string;
}

/** Either the parsed value or its errors, never a partial result. */
export type Parsed<T> =
  | {
      readonly ok: true;
      readonly value: T;
      /** Notes on how ambiguous input was interpreted, where the verdict may depend on it. */
      readonly notes?: readonly string[];
    }
  | { readonly ok: false; readonly problems: readonly FormatProblem[] };

/** The maximum number of errors reported. A file in the wrong format has one on every line. */
export const problemsMax = 20;

/** Thrown for a malformed history. The message has one line for each of `problems`. */
export class HistoryFormatError extends Error {
  override readonly name = 'HistoryFormatError';
  readonly problems: readonly FormatProblem[];
  constructor(problems: readonly FormatProblem[]) {
    super(problems.map((one) => `${lineText(one)}: ${one.message}`).join('\n'));
    this.problems = problems;
  }
}
