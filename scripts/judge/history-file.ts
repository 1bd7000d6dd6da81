/**
 * Reads the history of an object from its files. The format is detected unless --format is given.
 * Errors name their line.
 */
import {
  type Choices,
  detectFormat,
  type Fault,
  type FormatName,
  type FormatProblem,
  formatNames,
  type Guess,
  type History,
  meaningOf,
  readRecording,
  type Vocabulary,
  withPlainReplies,
} from '../../harness/consistency/api.ts';
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';
import { plain } from '../command/output.ts';
import type { HistorySource } from './history-source.ts';

export interface HistoryFile {
  readonly history: History;
  readonly format: FormatName;
  /** Notes on how ambiguous input was interpreted. */
  readonly notes: readonly string[];
  readonly faults: readonly Fault[];
  readonly guesses: readonly Guess[];
}

/** Rejects malformed files. Whether the operations make sense is left to the checker. */
export function readHistoryFile(
  source: HistorySource,
  vocabulary: Vocabulary | undefined,
  { format: asked, failedCas, completedValue }: Choices & { readonly format?: string },
): HistoryFile {
  const format = formatOf(source, asked);
  const meaning = vocabulary && { ...meaningOf(vocabulary, format), failedCas, completedValue };
  const parsed = readRecording(source.files, format, meaning);
  if (!parsed.ok) throw refusal(source, parsed.problems, format);
  const guesses = (parsed.value.guesses ?? []).map((guess) => ({
    ...guess,
    note: notesOf(source, [guess.note])[0]!,
  }));
  return { ...parsed.value, format, notes: notesOf(source, parsed.notes), guesses };
}

/**
 * The same file with its replies in the form that the object expects. `--convert` keeps them as
 * they were written.
 */
export function withRepliesOf(
  vocabulary: Vocabulary | undefined,
  source: HistorySource,
  read: HistoryFile,
): HistoryFile {
  if (vocabulary === undefined) return read;
  const parsed = withPlainReplies(read.history, vocabulary);
  if (!parsed.ok) throw refusal(source, parsed.problems, read.format);
  const notes = [...read.notes, ...notesOf(source, parsed.notes)];
  return { ...read, history: parsed.value, notes };
}

/** With several files, a note names its file itself. */
export function notesOf(
  { name, files }: HistorySource,
  notes: readonly string[] = [],
): readonly string[] {
  return files.length > 1 ? notes : notes.map((note) => `${name}: ${note}`);
}

/** All files must have one format. An empty one has none. */
export function formatOf({ files }: HistorySource, asked: string | undefined): FormatName {
  if (asked !== undefined) return formatNamed(asked);
  const filled = files.filter(({ start }) => /\S/.test(start));
  const formats = (filled.length > 0 ? filled : files).map(({ name, start }) => {
    const format = detectFormat(start);
    if (format !== undefined) return format;
    if (filled.length === 0) throw new CommandError(exitCodes.usage, `${name} is empty`);
    const hint = `Formats: ${formatNames.join(', ')}`;
    throw new CommandError(exitCodes.usage, `${name}:1: unknown history format`, hint);
  });
  const kinds = formats.map((format) => (format === 'json' ? 'ndjson' : format));
  const other = kinds.findIndex((kind) => kind !== kinds[0]);
  if (other < 0) return formats[0]!;
  const message = `${filled[0]!.name} is ${formats[0]}, but ${filled[other]!.name} is ${formats[other]}: the files of one history must have one format`;
  throw new CommandError(exitCodes.usage, message);
}

export function printNotes(notes: readonly string[]): void {
  for (const note of notes) process.stderr.write(`${plain(note)}\n`);
}

export function refusal(
  { name }: HistorySource,
  problems: readonly FormatProblem[],
  format: FormatName,
): CommandError {
  const lines = problems.map(({ file = name, line, message }) => `${file}:${line}: ${message}`);
  return new CommandError(
    exitCodes.usage,
    lines.join('\n'),
    `Read as ${format}; --format overrides`,
  );
}

export function formatNamed(name: string): FormatName {
  const format = formatNames.find((one) => one === name);
  if (format !== undefined) return format;
  const formats = `Formats: ${formatNames.join(', ')}`;
  throw new CommandError(exitCodes.usage, `there is no format ${JSON.stringify(name)}`, formats);
}
