/**
 * The text of a history: one string, or files that are read in pieces.
 *
 * The parsers pass only a line number around, for millions of events. With several files, that
 * number also encodes the file: line 7 of the third file is `2 * linesPerFile + 7`. When parsing is
 * done, `located` and `locatedProblems` turn it into a file name and a real line.
 */
import type { Origin } from '../history.ts';
import { EdnError, ednRecords } from './edn.ts';
import { type FormatProblem, HistoryFormatError, type Parsed } from './format-problem.ts';
import { type Form, readJsonForms } from './json-forms.ts';

export interface TextFile {
  readonly name: string;
  /** The first piece: enough of the text to detect its format. */
  readonly start: string;
  /** The whole text, in pieces that end with a line. It may be called more than once. */
  pieces(): Iterable<string>;
  text(): string;
}

export type Source = string | readonly TextFile[];

export function textFile(text: string, name = ''): TextFile {
  return { name, start: text, pieces: () => [text], text: () => text };
}

export function filesOf(source: Source): readonly TextFile[] {
  return typeof source === 'string' ? [textFile(source)] : source;
}

/** The start of the first file that is not empty. */
export function startOf(source: Source): string {
  return filesOf(source).find(({ start }) => /\S/.test(start))?.start ?? '';
}

/** More lines than any file has. */
const linesPerFile = 2 ** 32;

export const fileIndexOf = (line: number): number => Math.floor(line / linesPerFile);

/** The records of all files, in EDN or JSON; `isJson` rules out EDN. Throws HistoryFormatError. */
export function* formsOf(source: Source, isJson = false): Generator<Form> {
  for (const batch of batchesOf(source, isJson)) yield* batch;
}

/** Like `formsOf`, but a few at a time, because resuming a generator for each record is slow. */
export function* batchesOf(source: Source, isJson = false): Generator<readonly Form[]> {
  for (const [index, file] of filesOf(source).entries()) {
    const offset = index * linesPerFile;
    const withOffset = <T extends { readonly line: number }>(item: T): T =>
      offset === 0 ? item : { ...item, line: item.line + offset };
    const beginsWithJsonObject = /^\s*\[?\s*\{\s*"/.test(file.start);
    if (isJson || beginsWithJsonObject) {
      const { forms, problems } = readJsonForms(file.text());
      yield forms.map(withOffset);
      if (problems.length > 0) throw new HistoryFormatError(problems.map(withOffset));
      continue;
    }
    try {
      for (const batch of ednRecords(file.pieces()))
        yield offset === 0 ? batch : batch.map(withOffset);
    } catch (error) {
      if (!(error instanceof EdnError)) throw error;
      throw new HistoryFormatError([withOffset({ line: error.line, message: error.message })]);
    }
  }
}

/** Gives operations, transactions or problems their file, if there are several files. */
export function located<T extends Origin>(source: Source, items: readonly T[]): readonly T[] {
  const files = filesOf(source);
  if (files.length < 2) return items;
  return items.map((item) => {
    const { line = 0 } = item;
    return { ...item, file: files[fileIndexOf(line)]!.name, line: line % linesPerFile };
  });
}

export function locatedProblems(source: Source, problems: readonly FormatProblem[]): Parsed<never> {
  return { ok: false, problems: located(source, problems) };
}
