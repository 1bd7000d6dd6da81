/**
 * Prints a run as a table, with one column for each client and host, and the source line of each
 * step.
 */
import { wrapText } from '../harness/lib/text.ts';
import { printable } from '../harness/printable.ts';
import { redactorOf } from './redaction.ts';
import type { Row } from './run/recording.ts';

/** A longer table shows only its first and last rows. */
const headRows = 60;
const tailRows = 15;
/** The text of a cell is wrapped at `widthMax` characters, and cut off at `textMax`. */
const widthMax = 72;
const textMax = 1000;

/** The number of a client, counted from 0, or the name of a host. */
type Column = number | string;

export const textsOf = (rows: readonly Row[]): readonly string[] => rows.map(({ text }) => text());

/** `redact` is that of the report, if the table is only a part of it. */
export function table(allRows: readonly Row[], redact = redactorOf(textsOf(allRows))): string {
  const rows = abridge(mergeGroups(allRows)).map((row) => ({
    ...row,
    text: () => redact(row.text()),
  }));
  const columns = columnsOf(rows);
  // Each line has one more cell than there are columns, for the note.
  const header = [...columns.map(headingOf), ''];
  const lines = [header, ...rows.flatMap((row) => linesOf(row, columns))];
  const widths = columns.map((_, index) => Math.max(...lines.map((cells) => cells[index]!.length)));
  const format = (cells: readonly string[]): string =>
    cells
      .map((cell, index) => cell.padEnd(widths[index] ?? 0))
      .join(' | ')
      .trimEnd();
  return lines.map(format).join('\n');
}

/**
 * Keeps only the last of adjacent rows in one group. So a request that is sent, takes effect and is
 * answered without interruption becomes one row, and the ticks of a repeating timer do too. A step
 * that shares a turn keeps its row and the row before it, because the gap between them matters.
 */
function mergeGroups(rows: readonly Row[]): readonly Row[] {
  return rows.filter(({ group, gap }, index) => {
    const next = rows[index + 1];
    const isLastOfGroup = group === undefined || next?.group !== group;
    return isLastOfGroup || gap !== undefined || next.gap !== undefined;
  });
}

function abridge(rows: readonly Row[]): readonly Row[] {
  const omitted = rows.length - headRows - tailRows;
  const ellipsis: Row = { column: undefined, text: () => `... ${omitted} more rows ...` };
  return omitted > 1 ? rows.toSpliced(headRows, omitted, ellipsis) : rows;
}

/** All clients up to the highest that has a row, and then the hosts in order of appearance. */
function columnsOf(rows: readonly Row[]): readonly Column[] {
  const usedColumns = [...new Set(rows.map(({ column = 0 }) => column))];
  const lastClient = Math.max(0, ...usedColumns.filter((column) => typeof column === 'number'));
  const hosts = usedColumns.filter((column) => typeof column === 'string');
  return [...Array(lastClient + 1).keys(), ...hosts];
}

function headingOf(column: Column): string {
  return typeof column === 'string' ? printable(column) : `c${column + 1}`;
}

/** The cells of each line that a row takes. Only the first line has the note. */
function linesOf(row: Row, columns: readonly Column[]): readonly (readonly string[])[] {
  const text = row.column === undefined ? '' : printable(row.text().slice(0, textMax));
  return wrapText(text, widthMax, { breakBefore: ' -> ', indent: '    ' }).map((line, index) => [
    ...columns.map((column) => (row.column === column ? line : '')),
    index === 0 ? printable(noteOf(row)) : '',
  ]);
}

/** The last cell of a row. It also has the text of a row that belongs to no client or host. */
function noteOf({ column, text, where, gap }: Row): string {
  const sharedTurn =
    gap === undefined ? '' : `(same turn, ${gap} ${gap === 1 ? 'microtask' : 'microtasks'} later)`;
  return [column === undefined ? text().trim() : '', where, sharedTurn].filter(Boolean).join('  ');
}
