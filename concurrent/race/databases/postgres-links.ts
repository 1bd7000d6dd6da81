/** What else a PostgreSQL server may run because of a statement, and where that may lead. */
import type { Client } from 'pg';
import { mentions } from '../write.ts';
import type { Consequence } from './adapter.ts';
import { firstUserOid } from './postgres-checksums.ts';

export const callsDblink = (sql: string): boolean => /\bdblink\w*"? ?\(/i.test(sql);

/** The rules and views, the foreign keys with an action, and the partitions. */
const ofTables = `select ev_class::regclass::text, pg_get_ruledef(oid) from pg_rewrite where oid >= ${firstUserOid}
  union all select confrelid::regclass::text, conrelid::regclass::text from pg_constraint
    where confupdtype in ('c', 'n', 'd') or confdeltype in ('c', 'n', 'd')
  union all select inhparent::regclass::text, inhrelid::regclass::text from pg_inherits`;

const ofRoutines = (cause: string): string =>
  `select ${cause} as cause, pg_get_functiondef(oid) as sql from pg_proc
    where oid >= ${firstUserOid} and prokind in ('f', 'p') and probin is null`;

/** Any statement counts as a cause of each routine, since even a column's default may call one. */
export const consequencesQuery = `${ofRoutines("''")} union all ${ofTables}`;

/**
 * The views, foreign tables, parents, partitions, tables with row-level security, routines, and
 * operators that are not written in C.
 */
const indirectNamesQuery = `select relname as name from pg_class where oid >= ${firstUserOid}
    and (relkind in ('v', 'f') or relhassubclass or relispartition or relrowsecurity)
  union select proname from pg_proc where oid >= ${firstUserOid}
  union select oprname from pg_operator join pg_proc p on p.oid = oprcode
    where p.oid >= ${firstUserOid} and probin is null
      and prolang <> (select oid from pg_language where lanname = 'internal')`;

export const readIndirectNames = async (admin: Client): Promise<readonly string[]> =>
  (await admin.query(indirectNamesQuery)).rows.map(({ name }) => name);

/** Here a routine's cause is its name, which a trigger uses. It is empty without any link. */
export const linksQuery = `select * from (${ofRoutines('proname::text')} union all ${ofTables}
    union all select tgrelid::regclass::text, tgfoid::regproc::text from pg_trigger where not tgisinternal) steps
  where exists (select from pg_foreign_table) or exists (select from pg_extension where extname = 'dblink')`;

/** The foreign tables, and all tables and routines that lead to one or to `dblink`. */
export function linkedNames(
  foreignTables: readonly string[],
  steps: readonly Consequence[],
): readonly string[] {
  const callers = steps.filter(({ sql }) => callsDblink(sql)).map(({ cause }) => cause);
  const names = new Set([...foreignTables, ...callers]);
  for (const linked of names)
    for (const { cause, sql } of steps) if (mentions(sql, linked)) names.add(cause);
  return [...names];
}
