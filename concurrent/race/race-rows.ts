/** The rows of a finding: those in which a run differs from the closest serial order. */
import type { Surplus } from '../oracles/serial.ts';

export interface RaceRow {
  readonly table: string;
  /** How many more of it the run leaves than the closest serial order. Negative if fewer. */
  readonly surplus: number;
  /** `*` stands for a generated value, and `***` for one that may be secret. */
  readonly row: unknown;
}

export const tablesOf = (rows: readonly RaceRow[]): readonly string[] =>
  [...new Set(rows.map(({ table }) => table))].sort();

const isRecord = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/**
 * A saved row may include the rows that it refers to, so it differs whenever they do. Rows that
 * differ in nothing else cancel out here, and the reader sees only the row that is wrong.
 */
function withoutEchoes(rows: readonly RaceRow[]): readonly RaceRow[] {
  const examples = [...new Map(rows.map(({ table, row }) => [table, row as object])).values()];
  // An included row has the columns of its table, without the rows to which that refers in turn.
  const isLike = (value: object, example: object): boolean =>
    Object.keys(value).every((name) => name in example) &&
    Object.entries(example).every(([name, part]) => name in value || typeof part === 'object');
  const isReferredRow = (value: unknown): boolean =>
    isRecord(value) && examples.some((example) => isLike(value, example));
  const sums = new Map<string, RaceRow>();
  for (const { table, surplus, row } of rows) {
    const fields = Object.entries(row as object).filter(([, value]) => !isReferredRow(value));
    const key = JSON.stringify([table, fields]);
    const earlier = sums.get(key);
    sums.set(key, { table, row: earlier?.row ?? row, surplus: surplus + (earlier?.surplus ?? 0) });
  }
  const left = [...sums.values()].filter(({ surplus }) => surplus !== 0);
  return left.length > 0 ? left : rows;
}

/** The rows still have their secrets. */
export function rowsOf(surplus: Surplus): readonly RaceRow[] {
  const rows = [...surplus].map(([line, count]): RaceRow => {
    const at = line.indexOf(' {');
    return { table: line.slice(0, at), surplus: count, row: JSON.parse(line.slice(at)) };
  });
  return withoutEchoes(rows);
}
