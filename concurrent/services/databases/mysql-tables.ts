/** The saved rows of a MySQL database as plain data, which the oracles compare. */
import type { Tables } from '../../oracles/generated.ts';
import type { Rows } from './mysql-admin.ts';
import type { Table } from './mysql-schema.ts';
import { plainOf } from './mysql-values.ts';

/** A generated id cannot be compared, so each row includes the rows that it refers to. */
export function tablesOf(schema: readonly Table[], saved: ReadonlyMap<string, Rows>): Tables {
  const plain = new Map(
    schema.map(({ name, columns }) => [
      name,
      saved
        .get(name)!
        .map((row) =>
          Object.fromEntries(columns.map((one, at) => [one.name, plainOf(one, row[at] ?? null)])),
        ),
    ]),
  );
  const withReferences = ({ name, foreignKeys }: Table): readonly object[] => {
    const rows = plain.get(name)!.map((row) => ({ ...row }));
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
