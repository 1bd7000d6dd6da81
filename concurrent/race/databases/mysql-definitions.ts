/**
 * The checksums of a MySQL database's catalogue. They come from the server's own lists, and not
 * from the restore's, so that they also show an object which the restore does not know.
 */
import { createHash } from 'node:crypto';
import type { Checksums } from '../../services/databases/checksums.ts';
import type { MysqlAdmin } from '../../services/databases/mysql-admin.ts';
import { scratchName } from '../../services/databases/server.ts';
import type { Definitions } from './adapter.ts';

/**
 * A view of `information_schema`, with its column for the database and the columns to
 * compare. The first of those names the object. Sizes and times are left out.
 */
type View = readonly [view: string, database: string, columns: string];

const tableViews: readonly View[] = [
  ['tables', 'table_schema', 'table_name, table_type, engine, table_collation, table_comment'],
  [
    'columns',
    'table_schema',
    'table_name, column_name, ordinal_position, column_default, is_nullable, column_type, collation_name, extra, column_comment',
  ],
  [
    'statistics',
    'table_schema',
    'table_name, index_name, non_unique, seq_in_index, column_name, sub_part',
  ],
];
const views: readonly View[] = [
  ...tableViews,
  ['table_constraints', 'table_schema', 'table_name, constraint_name, constraint_type'],
  ['partitions', 'table_schema', 'table_name, partition_name, partition_description'],
  ['views', 'table_schema', 'table_name, view_definition'],
  ['routines', 'routine_schema', 'routine_name, routine_type, routine_definition'],
  ['events', 'event_schema', 'event_name, event_definition, interval_value, interval_field'],
];

const triggersView: View = ['triggers', 'trigger_schema', 'event_object_table, trigger_name'];

/** For each object, the lines that these views have about it. */
async function readLines(admin: MysqlAdmin, from: readonly View[]): Promise<Map<string, string[]>> {
  const queries = from.map(
    ([view, database, columns]) =>
      `select ${columns} from information_schema.${view} where ${database} = database()`,
  );
  const lines = new Map<string, string[]>();
  for (const [name, ...rest] of (await admin.all(queries.join(';'))).flat())
    if (name !== scratchName) lines.set(name!, [...(lines.get(name!) ?? []), JSON.stringify(rest)]);
  return lines;
}

export async function readTableDefinitions(admin: MysqlAdmin): Promise<Definitions> {
  const tables = await readLines(admin, tableViews);
  const triggers = await readLines(admin, [triggersView]);
  return new Map(
    [...tables].map(([name, lines]) => [
      name,
      [lines.sort().join(), ...(triggers.get(name) ?? [])],
    ]),
  );
}

export async function readDefinitions(admin: MysqlAdmin): Promise<Checksums> {
  const lines = await readLines(admin, views);
  const digestOf = (all: string[]): string =>
    createHash('sha256').update(all.sort().join()).digest('hex');
  return new Map([...lines].map(([name, all]) => [`the definition of ${name}`, digestOf(all)]));
}
