/** The rows of a finding: those in which a run differs from the closest serial order. */
import type { Surplus } from '../oracles/serial.ts';

export interface RaceRow {
  readonly table: string;
  /** How many more copies the run leaves than the closest serial order. Negative if fewer. */
  readonly surplus: number;
  /** `*` stands for a generated value, and `***` for one that may be secret. */
  readonly row: unknown;
}

export const tablesOf = (rows: readonly RaceRow[]): readonly string[] =>
  [...new Set(rows.map(({ table }) => table))].sort();

const isRecord = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/**
 * Leaves out the rows that differ only through a row to which they refer. A compared row may
 * include the rows that it refers to, so an order differs whenever its user does. Without its
 * included rows, the order's surplus and its deficit cancel out, and the reader sees only the wrong
 * user.
 */
function withoutIndirectDifferences(rows: readonly RaceRow[]): readonly RaceRow[] {
  const oneRowPerTable = [
    ...new Map(rows.map(({ table, row }) => [table, row as object])).values(),
  ];
  // An included row has the columns of its table, without the rows to which that refers in turn.
  const hasColumnsOf = (value: object, example: object): boolean =>
    Object.keys(value).every((name) => name in example) &&
    Object.entries(example).every(([name, part]) => name in value || typeof part === 'object');
  const isReferredRow = (value: unknown): boolean =>
    isRecord(value) && oneRowPerTable.some((example) => hasColumnsOf(value, example));
  const sums = new Map<string, RaceRow>();
  for (const { table, surplus, row } of rows) {
    const fields = Object.entries(row as object).filter(([, value]) => !isReferredRow(value));
    const key = JSON.stringify([table, fields]);
    const earlier = sums.get(key);
    sums.set(key, { table, row: earlier?.row ?? row, surplus: surplus + (earlier?.surplus ?? 0) });
  }
  const remaining = [...sums.values()].filter(({ surplus }) => surplus !== 0);
  return remaining.length > 0 ? remaining : rows;
}

/**
 * Parses the entries of a surplus, each a table's name and a row's JSON. Secrets are not hidden.
 */
export function rowsOf(surplus: Surplus): readonly RaceRow[] {
  const rows = [...surplus].map(([line, count]): RaceRow => {
    const at = line.indexOf(' {');
    // The comparison masks a generated time, but keeps its zone.
    const json = line.slice(at).replace(/"\*(Z|[+-]\d\d(:\d\d)?)"/g, '"*"');
    return { table: line.slice(0, at), surplus: count, row: JSON.parse(json) };
  });
  return withoutIndirectDifferences(rows);
}
