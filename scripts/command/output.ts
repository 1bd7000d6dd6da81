/**
 * Terminal output: verdicts in brackets, numbers, tables, and commands to copy. Colours are used
 * only if standard output is a terminal. Text from a specification is untrusted and must go through
 * `plain`, or `printable` if it belongs on one line.
 */

import { writeSync } from 'node:fs';
import { stripVTControlCharacters } from 'node:util';
import Table from 'cli-table3';
import pc from 'picocolors';
import type { Verdict } from '../../harness/conformance/api.ts';
import { printableLines } from '../../harness/printable.ts';
import { type ReasonCode, reasonLine } from '../../harness/reasons.ts';
import { commandLine, foreignCommandLine, type Shell } from '../../harness/shell-words.ts';

const colourful =
  process.stdout.isTTY === true &&
  process.env.NO_COLOR === undefined &&
  process.env.TERM !== 'dumb';

export const colors = pc.createColors(colourful);

/**
 * `[ok]`, `[violation]`, `[unknown]` or `[vacuous]`. `check` prints `[error]` for an invalid
 * specification.
 */
export function bracket(verdict: Verdict | 'error'): string {
  const paint = {
    ok: colors.green,
    violation: colors.red,
    unknown: colors.yellow,
    vacuous: colors.magenta,
    error: colors.red,
  }[verdict];
  return paint(`[${verdict}]`);
}

/** Prints the reason for a verdict, if it has one. It follows the verdict's line. */
export function printReason(code: ReasonCode | undefined): void {
  if (code !== undefined) print(reasonLine(code));
}

export function print(line = ''): void {
  write(`${line}\n`);
}

let write = (text: string): void => {
  process.stdout.write(text);
};

/**
 * Bypasses Node's stream from now on if a computation was terminated in the middle of a write. The
 * stream would wait for ever for that write to finish.
 */
export function leaveBrokenStream(): void {
  if (process.stdout.writableLength === 0) return;
  write = (text) => {
    const bytes = Buffer.from(text);
    for (let at = 0; at < bytes.length; ) at += writeSync(1, bytes, at);
  };
}

/**
 * The fields that every command's `--json` output has. `verdict` is one of the four verdicts, or
 * TLC's `error`.
 */
interface Envelope {
  readonly verdict: Verdict | 'error';
  readonly exitCode: number;
}

/** A result whose verdict may be `unknown` or `vacuous` must have the field for its code. */
type Reasoned<Result extends Envelope> = Result['verdict'] extends 'ok' | 'violation' | 'error'
  ? unknown
  : { readonly reasonCode: ReasonCode | undefined };

/** Prints the single object of `--json`. */
export function printJson<Result extends Envelope>(value: Result & Reasoned<Result>): void {
  write(`${JSON.stringify(value)}\n`);
}

/** `1,234,567`, in any locale. */
export function count(value: number): string {
  // Not toLocaleString: loading its tables takes longer than checking a small specification.
  return Math.round(value)
    .toString()
    .replace(/\B(?=(\d{3})+$)/g, ',');
}

/** `16/17`. */
export function fraction(part: number, whole: number): string {
  return `${count(part)}/${count(whole)}`;
}

/** `0.05 s`, `12.3 s`, `2 min 5 s`. */
export function duration(seconds: number): string {
  if (seconds < 10) return `${seconds.toFixed(2)} s`;
  if (seconds < 120) return `${seconds.toFixed(1)} s`;
  const whole = Math.round(seconds);
  return `${Math.floor(whole / 60)} min ${whole % 60} s`;
}

/** `1 history`, `2 histories`. */
export function plural(value: number, one: string, many = `${one}s`): string {
  return `${count(value)} ${value === 1 ? one : many}`;
}

/** Escapes untrusted text that may have several lines. */
export const plain: (text: string) => string = printableLines;

/** The lines of untrusted text, indented. */
export function indented(text: string | undefined): readonly string[] {
  if (text === undefined || text === '') return [];
  return plain(text)
    .split('\n')
    .map((line) => `  ${line}`);
}

export interface Column {
  readonly title: string;
  readonly align?: 'left' | 'right';
}

const blank = {
  top: '',
  'top-mid': '',
  'top-left': '',
  'top-right': '',
  bottom: '',
  'bottom-mid': '',
  'bottom-left': '',
  'bottom-right': '',
  left: '',
  'left-mid': '',
  mid: '',
  'mid-mid': '',
  right: '',
  'right-mid': '',
  middle: '  ',
};

/** The width of the terminal, or 80 columns without one. */
export function lineWidth(): number {
  return process.stdout.columns ?? 80;
}

/**
 * Packs the pieces into as few lines as possible without splitting any. `indent`: the columns used
 * before each line.
 */
export function inLines(pieces: readonly string[], indent = 0): readonly string[] {
  const lines: string[] = [];
  for (const piece of pieces) {
    const longer = `${lines.at(-1)}  ${piece}`;
    if (lines.length > 0 && visibleLength(longer) + indent <= lineWidth())
      lines[lines.length - 1] = longer;
    else lines.push(piece);
  }
  return lines;
}

/** The visible length, without colour codes. */
function visibleLength(text: string): number {
  return stripVTControlCharacters(text).length;
}

/**
 * The column widths. If the table is too wide, text columns shrink, but never below their longest
 * word. Numeric columns do not shrink.
 */
function widthsOf(columns: readonly Column[], rows: readonly (readonly string[])[]): number[] {
  const longest = (index: number, piecesOf: (text: string) => readonly string[]) =>
    Math.max(
      ...[columns[index]?.title ?? '', ...rows.map((row) => row[index] ?? '')]
        .flatMap(piecesOf)
        .map(visibleLength),
    );
  const widths = columns.map((_, index) => longest(index, (text) => [text]));
  const minimums = columns.map((_, index) => longest(index, (text) => text.split(/(?<=\S)\s+/)));
  const gaps = 2 * (columns.length - 1);
  let surplus = widths.reduce((sum, width) => sum + width, gaps) - lineWidth();
  while (surplus > 0) {
    const texts = columns.flatMap(({ align }, index) =>
      align === 'right' || (widths[index] ?? 0) <= Math.max(textMin, minimums[index] ?? 0)
        ? []
        : [index],
    );
    const widest = texts.sort((a, b) => (widths[b] ?? 0) - (widths[a] ?? 0))[0];
    if (widest === undefined) break;
    widths[widest] = (widths[widest] ?? 0) - 1;
    surplus -= 1;
  }
  return widths;
}

const textMin = 12;

/**
 * A table without borders, aligned by visible width. If it is wider than the terminal, text cells
 * wrap. A row that is a single string is a heading across all columns.
 */
export function table(
  columns: readonly Column[],
  rows: readonly (readonly string[] | string)[],
): string {
  const drawn = new Table({
    colWidths: widthsOf(
      columns,
      rows.filter((row) => typeof row !== 'string'),
    ),
    wordWrap: true,
    head: columns.map(({ title }) => colors.bold(title)),
    colAligns: columns.map(({ align }) => align ?? 'left'),
    chars: blank,
    style: { head: [], border: [], 'padding-left': 0, 'padding-right': 0, compact: true },
  });
  for (const row of rows)
    drawn.push(
      typeof row === 'string' ? [{ colSpan: columns.length, content: colors.bold(row) }] : [...row],
    );
  return drawn
    .toString()
    .split('\n')
    .map((line) => line.trimEnd())
    .join('\n');
}

const shell: Shell = process.platform === 'win32' ? 'windows' : 'posix';

/** Joins and quotes the words of a Lockstep command, or of its options, for the user's shell. */
export function command(...words: readonly string[]): string {
  return commandLine(words, shell);
}

/** Like `command`, for another program, such as Java or curl. */
export function foreignCommand(...words: readonly string[]): string {
  return foreignCommandLine(words, shell);
}
