/** The other databases of a MySQL server, and which of them this database can change. */
import type { MysqlAdmin } from './mysql-admin.ts';
import type { Catalogue } from './mysql-text.ts';

/** Drivers and ORMs read the system's databases. */
const catalogueQuery = `select schema_name, table_name from information_schema.schemata
  left join information_schema.tables on table_schema = schema_name
  where schema_name not in ('information_schema', 'performance_schema', 'sys', database())`;

const routinesQuery = `select routine_schema, routine_name from information_schema.routines
  where routine_schema not in ('sys', database())`;

export async function readCatalogue(admin: MysqlAdmin, withRoutines = false): Promise<Catalogue> {
  const catalogue = new Map<string, Set<string>>();
  const queries = withRoutines ? `${catalogueQuery}; ${routinesQuery}` : catalogueQuery;
  for (const row of (await admin.all(queries)).flat()) {
    const [database = '', table = ''] = row.map((name) => name?.toLowerCase());
    catalogue.set(database, (catalogue.get(database) ?? new Set<string>()).add(table));
  }
  return catalogue;
}

const definitionsQuery = `select view_definition from information_schema.views
    where table_schema = database() and is_updatable = 'YES'
  union all select action_statement from information_schema.triggers where trigger_schema = database()`;

const bodiesQuery =
  'select routine_definition from information_schema.routines where routine_schema = database()';

/** The other databases whose tables an updatable view, a trigger or optionally a routine names. */
export async function linkedDatabases(
  admin: MysqlAdmin,
  withRoutines = false,
): Promise<readonly string[]> {
  const queries = withRoutines ? `${definitionsQuery}; ${bodiesQuery}` : definitionsQuery;
  const definitions = (await admin.all(queries)).flat().join(' ').toLowerCase();
  if (definitions === '') return [];
  const catalogue = await readCatalogue(admin, withRoutines);
  return [...definitions.matchAll(/(`[^`]+`|[\w$]+)\s*\.\s*(`[^`]+`|[\w$]+)/g)]
    .map((names) => names.map((name) => name.replaceAll('`', '')))
    .flatMap(([, database = '', table = '']) =>
      catalogue.get(database)?.has(table) ? [database] : [],
    );
}
