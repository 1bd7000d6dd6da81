/** Reads the user's tables of a PostgreSQL database, on Lockstep's own connection. */
import type { Client } from 'pg';

interface Table {
  /** Quoted for SQL. */
  readonly name: string;
  readonly isReadable: boolean;
  readonly estimate: number;
}

/** Counting stops here, so that a wrong URL does not scan a large database. */
const countedRowsMax = 1_000_000;
/** The tables in which migration tools list what they have applied. */
const migrationLogs = /migration|schema_history|databasechangelog|sequelizemeta/i;

/** Without the tables of the system and of extensions. */
const tablesQuery = `select c.oid::regclass::text as name,
    has_schema_privilege(n.oid, 'usage') and has_table_privilege(c.oid, 'select') and not row_security_active(c.oid) as "isReadable",
    greatest(reltuples, pg_stat_get_live_tuples(c.oid))::float8 as estimate
  from pg_class c join pg_namespace n on n.oid = relnamespace
  where relkind = 'r' and nspname !~ '^(pg_|information_schema$)'
    and not exists (select from pg_depend where classid = 'pg_class'::regclass and objid = c.oid and deptype = 'e')
  order by 1`;

export async function countRows(admin: Client): Promise<number> {
  let total = 0;
  for (const { name, isReadable, estimate } of (await admin.query<Table>(tablesQuery)).rows) {
    if (migrationLogs.test(name) || total >= countedRowsMax) continue;
    const count = `select count(*)::int from (select from only ${name} limit ${countedRowsMax}) t`;
    total += isReadable ? (await admin.query(count)).rows[0].count : estimate;
  }
  return total;
}
