/** The tables of a MySQL database, and how their values become text and return unchanged. */
import { type MysqlAdmin, quoted } from './mysql-admin.ts';

export interface Column {
  readonly name: string;
  readonly type: string;
  readonly isGenerated: boolean;
  readonly isCounter: boolean;
}

interface ForeignKey {
  readonly table: string;
  /** Each own column, with the one that it refers to. */
  readonly columns: [own: string, other: string][];
}

export interface Table {
  readonly name: string;
  readonly isTransactional: boolean;
  readonly columns: Column[];
  readonly foreignKeys: Map<string, ForeignKey>;
  /** Those for insert and delete, in the order in which they fire. */
  readonly triggers: { readonly name: string; readonly isOwn: boolean }[];
}

const binaryTypes = /binary|blob|geom|point|linestring|polygon|vector/;
const numberTypes = /^((tiny|small|medium|big)?int|bit|float|double|year)$/;

export const tableFilter =
  "table_schema = database() and table_type in ('BASE TABLE', 'SYSTEM VERSIONED')";

const schemaQueries = `select table_name, engine from information_schema.tables where ${tableFilter} order by 1;
  select table_name, column_name, data_type, extra from information_schema.columns
    where table_schema = database() order by ordinal_position;
  select table_name, constraint_name, referenced_table_name, column_name, referenced_column_name
    from information_schema.key_column_usage
    where table_schema = database() and referenced_table_schema = database() order by 2, ordinal_position;
  select event_object_table, trigger_name, binary definer = binary current_user() from information_schema.triggers
    where trigger_schema = database() and event_manipulation <> 'UPDATE' order by action_order`;

export async function readSchema(admin: MysqlAdmin): Promise<readonly Table[]> {
  const results = (await admin.all(schemaQueries)) as (readonly string[])[][];
  const [names = [], columns = [], keys = [], triggers = []] = results;
  const tables = new Map<unknown, Table>(
    names.map(([name = '', engine]) => [
      name,
      {
        name,
        isTransactional: engine === 'InnoDB',
        columns: [],
        foreignKeys: new Map(),
        triggers: [],
      },
    ]),
  );
  for (const [table, name = '', type = '', extra] of columns)
    tables.get(table)?.columns.push({
      name,
      type,
      isGenerated: /(virtual|stored) generated/i.test(String(extra)),
      isCounter: /auto_increment/i.test(String(extra)),
    });
  for (const [own, name = '', table = '', column = '', other = ''] of keys) {
    const foreignKeys = tables.get(own)?.foreignKeys;
    const key = foreignKeys?.get(name) ?? { table, columns: [] };
    key.columns.push([column, other]);
    foreignKeys?.set(name, key);
  }
  for (const [table, name = '', isOwn] of triggers)
    tables.get(table)?.triggers.push({ name, isOwn: isOwn === '1' });
  return [...tables.values()];
}

/** The server prints only six digits of a float. */
export function selected({ name, type }: Column): string {
  if (binaryTypes.test(type)) return `hex(${quoted(name)})`;
  return quoted(name) + ({ bit: ' + 0', float: ' + 0e0' }[type] ?? '');
}

/** It needs an `sql_mode` without NO_BACKSLASH_ESCAPES. */
export const stringLiteral = (text: string): string => `'${text.replace(/['\\]/g, '\\$&')}'`;

export function literalOf({ type }: Column, value: string | null): string {
  if (value === null) return 'null';
  if (binaryTypes.test(type)) return `x'${value}'`;
  return numberTypes.test(type) ? value : stringLiteral(value);
}

/** A number with more digits than a double holds stays a text. */
export function plainOf({ type }: Column, value: string | null): unknown {
  return value !== null && numberTypes.test(type) && value.length < 16 ? Number(value) : value;
}
