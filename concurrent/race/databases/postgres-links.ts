/** What else a PostgreSQL server may run because of a statement, and where that may lead. */
import type { Client } from 'pg';
import { mentions } from '../write.ts';
import type { Consequence, Indirection } from './adapter.ts';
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

/** The bits of `tgtype` that are a trigger's events begin with 4. */
const triggerEvents = `concat_ws('|', ${['insert', 'delete', 'update', 'truncate'].map(
  (verb, at) => `case when tgtype & ${4 << at} > 0 then '${verb}' end`,
)})`;

/**
 * The views and rules, foreign tables, parents, partitions, policies, routines, operators that are
 * not written in C, and the functions of triggers, constraints and defaults. The rows of a
 * partition are listed under its root.
 */
const indirectionsQuery = `select relname::text as name, pg_get_ruledef(r.oid) as sql,
      false as "isOnChange", '' as verbs
    from pg_rewrite r join pg_class c on c.oid = ev_class
    where c.oid >= ${firstUserOid} and relkind <> 'm'
  union select ftrelid::regclass::text, concat('from ', ftoptions), false, '' from pg_foreign_table
  union select inhparent::regclass::text, 'from ' || inhrelid::regclass, false, ''
    from pg_inherits where pg_partition_root(inhrelid) is null
  union select relname, 'from ' || pg_partition_root(oid), false, '' from pg_class where relispartition
  union select polrelid::regclass::text,
    concat_ws(' ', pg_get_expr(polqual, polrelid), pg_get_expr(polwithcheck, polrelid)), false, ''
    from pg_policy
  union select proname, case
      when prokind = 'a' then (select concat_ws(' ', aggtransfn, aggfinalfn) from pg_aggregate
        where aggfnoid = p.oid)
      when lanname in ('sql', 'plpgsql') then pg_get_functiondef(p.oid)
      when lanname in ('c', 'internal') then '' else 'execute' end, false, 'call'
    from pg_proc p join pg_language l on l.oid = prolang where p.oid >= ${firstUserOid}
  union select oprname, proname, false, '' from pg_operator join pg_proc p on p.oid = oprcode
    where p.oid >= ${firstUserOid} and probin is null
      and prolang <> (select oid from pg_language where lanname = 'internal')
  union select coalesce(pg_partition_root(id), id)::text, refobjid::regproc::text, relkind <> 'v', verbs
    from (select tableoid, oid, tgrelid::regclass, ${triggerEvents} from pg_trigger
      union all select tableoid, oid, conrelid, 'insert|update' from pg_constraint
      union all select tableoid, oid, adrelid, 'insert' from pg_attrdef) callers (classid, objid, id, verbs)
    join pg_depend using (classid, objid) join pg_class c on c.oid = id
    where refclassid = 'pg_proc'::regclass`;

export const readIndirections = async (admin: Client): Promise<readonly Indirection[]> =>
  (await admin.query(indirectionsQuery)).rows;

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
