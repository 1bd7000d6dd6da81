/** The tables, triggers and sequences of a MySQL database. */
import type { MysqlAdmin } from './mysql-admin.ts';
import { scratchName } from './server.ts';

export interface Column {
  readonly name: string;
  readonly type: string;
  readonly isGenerated: boolean;
  /** It is generated, and is not stored. */
  readonly isVirtual: boolean;
  readonly isCounter: boolean;
  readonly isInKey: boolean;
}

interface ForeignKey {
  readonly table: string;
  /** Each own column, with the one that it refers to. */
  readonly columns: [own: string, other: string][];
}

interface Trigger {
  readonly name: string;
  readonly event: string;
  readonly isOwn: boolean;
  /** A checksum of everything but its name and its table. */
  readonly definition: string;
}

export interface Table {
  readonly name: string;
  readonly isTransactional: boolean;
  readonly isVersioned: boolean;
  /** What keeps a restore from rewriting it. */
  readonly obstacle: string | undefined;
  readonly columns: Column[];
  readonly foreignKeys: Map<string, ForeignKey>;
  /** For each event, in the order in which they fire. */
  readonly triggers: Trigger[];
}

export interface Schema {
  readonly tables: readonly Table[];
  /** Only MariaDB has sequences. */
  readonly sequences: readonly string[];
}

/** Another engine may keep its rows elsewhere, where a copy of the table would change them too. */
const localEngines = /^(InnoDB|MyISAM|Aria|MEMORY|CSV|RocksDB)$/i;

export const tableFilter = `table_schema = database() and table_type in ('BASE TABLE', 'SYSTEM VERSIONED')
  and table_name <> '${scratchName}'`;

export const triggerDefinition = `sha2(concat_ws(' ', ${[
  'action_timing',
  'event_manipulation',
  'action_statement',
  'sql_mode',
  'definer',
  'character_set_client',
  'collation_connection',
  'database_collation',
].map((column) => `cast(${column} as binary)`)}), 256)`;

function obstacleOf(engine: string, kind: string | undefined): string | undefined {
  if (kind === 'SYSTEM VERSIONED') return 'a history of versions';
  return localEngines.test(engine) ? undefined : `the engine ${engine}`;
}

const schemaQueries = `select table_name, engine, table_type from information_schema.tables where ${tableFilter} order by 1;
  select table_name, column_name, data_type, extra, column_key from information_schema.columns
    where table_schema = database() order by ordinal_position;
  select table_name, constraint_name, referenced_table_name, column_name, referenced_column_name
    from information_schema.key_column_usage
    where table_schema = database() and referenced_table_schema = database() order by 2, ordinal_position;
  select event_object_table, trigger_name, event_manipulation, binary definer = binary current_user(), ${triggerDefinition}
    from information_schema.triggers where trigger_schema = database() order by action_timing, event_manipulation, action_order;
  select table_name from information_schema.tables where table_schema = database() and table_type = 'SEQUENCE' order by 1`;

export async function readSchema(admin: MysqlAdmin): Promise<Schema> {
  const results = (await admin.all(schemaQueries)) as (readonly string[])[][];
  const [names = [], columns = [], keys = [], triggers = [], sequences = []] = results;
  const tables = new Map<unknown, Table>(
    names.map(([name = '', engine = '', kind]) => [
      name,
      {
        name,
        isTransactional: engine === 'InnoDB',
        isVersioned: kind === 'SYSTEM VERSIONED',
        obstacle: obstacleOf(engine, kind),
        columns: [],
        foreignKeys: new Map(),
        triggers: [],
      },
    ]),
  );
  for (const [table, name = '', type = '', extra, key] of columns)
    tables.get(table)?.columns.push({
      name,
      type,
      isGenerated: /(virtual|stored) generated/i.test(String(extra)),
      isVirtual: /virtual generated/i.test(String(extra)),
      isCounter: /auto_increment/i.test(String(extra)),
      isInKey: key === 'PRI',
    });
  for (const [own, name = '', table = '', column = '', other = ''] of keys) {
    const foreignKeys = tables.get(own)?.foreignKeys;
    const key = foreignKeys?.get(name) ?? { table, columns: [] };
    key.columns.push([column, other]);
    foreignKeys?.set(name, key);
  }
  for (const [table, name = '', event = '', isOwn, definition = ''] of triggers)
    tables.get(table)?.triggers.push({ name, event, isOwn: isOwn === '1', definition });
  return { tables: [...tables.values()], sequences: sequences.map(String) };
}
