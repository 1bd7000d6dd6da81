/**
 * Prints a run as a table, with one column for each client and host, and the source line of each
 * step.
 */
import { printable } from '../harness/printable.ts';
import type { Row } from './run/recording.ts';

/** A longer table shows only its first and last rows. */
const headRows = 60;
const tailRows = 15;
const widthMax = 72;

/**
 * A request that is sent, takes effect and is answered without interruption is one row, and so is a
 * repeating timer.
 */
function merged(rows: readonly Row[]): readonly Row[] {
  return rows.filter(({ group, gap }, at) => {
    const next = rows[at + 1];
    return (
      group === undefined || next?.group !== group || gap !== undefined || next.gap !== undefined
    );
  });
}

/** A long text continues on further lines. */
function wrapped(text: string): readonly string[] {
  const arrow = text.lastIndexOf(' -> ', widthMax);
  const at = arrow > widthMax / 2 ? arrow : text.lastIndexOf(' ', widthMax);
  return text.length <= widthMax || at < widthMax / 4
    ? [text]
    : [text.slice(0, at), ...wrapped(`   ${text.slice(at)}`)];
}

function noteOf({ column, text, where, gap }: Row): string {
  const sharedTurn =
    gap === undefined ? '' : `(same turn, ${gap} ${gap === 1 ? 'microtask' : 'microtasks'} later)`;
  return [column === undefined ? text().trim() : '', where, sharedTurn].filter(Boolean).join('  ');
}

export function table(allRows: readonly Row[]): string {
  const all = merged(allRows);
  const omitted = all.length - headRows - tailRows;
  const ellipsis: Row = { column: undefined, text: () => `... ${omitted} more rows ...` };
  const rows = omitted > 1 ? all.toSpliced(headRows, omitted, ellipsis) : all;
  const used = [...new Set(rows.map(({ column = 0 }) => column))];
  const length = Math.max(0, ...used.filter((column) => typeof column === 'number')) + 1;
  const columns = [...Array(length).keys(), ...used.filter((column) => typeof column === 'string')];
  const lines = [
    [
      ...columns.map((column) =>
        typeof column === 'string' ? printable(column) : `c${column + 1}`,
      ),
      '',
    ],
    ...rows.flatMap((row) =>
      wrapped(row.column === undefined ? '' : printable(row.text().slice(0, 1000))).map(
        (text, at) => [
          ...columns.map((column) => (row.column === column ? text : '')),
          at === 0 ? printable(noteOf(row)) : '',
        ],
      ),
    ),
  ];
  const widths = columns.map((_, at) => Math.max(...lines.map((cells) => cells[at]!.length)));
  return lines
    .map((cells) =>
      cells
        .map((cell, at) => cell.padEnd(widths[at] ?? 0))
        .join(' | ')
        .trimEnd(),
    )
    .join('\n');
}
