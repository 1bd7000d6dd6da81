/** The saved rows of a MySQL database as plain data, which the oracles compare. */
import type { Tables } from '../../oracles/generated.ts';
import type { Rows } from './mysql-admin.ts';
import type { Table } from './mysql-schema.ts';
import { plainOf } from './mysql-values.ts';

type Row = Record<string, unknown>;

/** For saved rows: their plain form, and that form with the rows to which it refers. */
const plainRows = new WeakMap<Rows, readonly Row[]>();
const linkedRows = new WeakMap<
  Rows,
  { readonly keys: string; readonly referred: readonly unknown[]; readonly rows: readonly Row[] }
>();

export function plainRowsOf({ columns }: Table, rows: Rows): readonly Row[] {
  const rowOf = (row: Rows[number]): Row =>
    Object.fromEntries(columns.map((one, at) => [one.name, plainOf(one, row[at] ?? null)]));
  if (!plainRows.has(rows)) plainRows.set(rows, rows.map(rowOf));
  return plainRows.get(rows)!;
}

/**
 * A generated id cannot be compared, so each row includes the rows that it refers to. A table keeps
 * its array as long as neither it nor those tables change.
 */
export function tablesOf(schema: readonly Table[], saved: ReadonlyMap<string, Rows>): Tables {
  const plain = new Map(
    schema.map((table) => [table.name, plainRowsOf(table, saved.get(table.name)!)]),
  );
  const withReferences = ({ name, foreignKeys }: Table): readonly object[] => {
    if (foreignKeys.size === 0) return plain.get(name)!;
    const keys = JSON.stringify([...foreignKeys]);
    const referred = [...foreignKeys.values()].map(({ table }) => plain.get(table));
    const earlier = linkedRows.get(saved.get(name)!);
    if (earlier?.keys === keys && earlier.referred.every((rows, at) => rows === referred[at]))
      return earlier.rows;
    const rows = plain.get(name)!.map((row) => ({ ...row }));
    linkedRows.set(saved.get(name)!, { keys, referred, rows });
    for (const [key, { table, columns }] of foreignKeys) {
      const keyOf = (row: Record<string, unknown>, side: 0 | 1): string =>
        JSON.stringify(columns.map((pair) => row[pair[side]]));
      const others = new Map(plain.get(table)?.map((row) => [keyOf(row, 1), row]));
      // MySQL lets a constraint have the name of a column.
      for (const row of rows)
        row[key in row ? `${key} row` : key] = columns.some(([own]) => row[own] === null)
          ? null
          : (others.get(keyOf(row, 0)) ?? null);
    }
    return rows;
  };
  return Object.fromEntries(schema.map((table) => [table.name, withReferences(table)]));
}

/** The columns of each table's primary key. */
export function keysOf(schema: readonly Table[]): ReadonlyMap<string, readonly string[]> {
  const keyOf = ({ columns }: Table): readonly string[] =>
    columns.filter(({ isInKey }) => isInKey).map(({ name }) => name);
  return new Map(schema.map((table) => [table.name, keyOf(table)]));
}
