/** The other databases of a MySQL server, and which of them this database can change. */
import type { MysqlAdmin } from './mysql-admin.ts';
import { applicationDatabases, type Catalogue, namedDatabases } from './mysql-text.ts';
import { anyDatabase } from './server.ts';

/** Drivers and ORMs read the system's databases. */
const catalogueQuery = `select schema_name, table_name from information_schema.schemata
  left join information_schema.tables on table_schema = schema_name
  where schema_name not in ('information_schema', 'performance_schema', 'sys', database())`;

const routinesQuery = `select routine_schema, routine_name from information_schema.routines
  where routine_schema not in ('sys', database())`;

export async function readCatalogue(admin: MysqlAdmin): Promise<Catalogue> {
  const catalogue = new Map<string, Set<string>>();
  for (const row of (await admin.all(`${catalogueQuery}; ${routinesQuery}`)).flat()) {
    const [database = '', table = ''] = row.map((name) => name?.toLowerCase());
    catalogue.set(database, (catalogue.get(database) ?? new Set<string>()).add(table));
  }
  return catalogue;
}

/** The empty procedure that marks a test's database. */
export const markName = 'lockstep_disposable';

const definitionsQuery = `select view_definition from information_schema.views
    where table_schema = database() and is_updatable = 'YES'
  union all select action_statement from information_schema.triggers where trigger_schema = database();
  select routine_definition from information_schema.routines
    where routine_schema = database() and routine_name <> '${markName}'`;

/**
 * The other databases that an updatable view, a trigger or a routine names. One that computes SQL,
 * or whose text the user may not read, may change any.
 */
export async function linkedDatabases(admin: MysqlAdmin): Promise<readonly string[]> {
  const definitions = (await admin.all(definitionsQuery)).flat();
  if (definitions.length === 0) return [];
  const catalogue = await readCatalogue(admin);
  return definitions
    .flatMap(([sql]) => (sql ? namedDatabases(sql, catalogue) : anyDatabase))
    .flatMap((name) => (name === anyDatabase ? applicationDatabases(catalogue) : name));
}
