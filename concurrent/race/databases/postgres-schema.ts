/** What a restore must know of a PostgreSQL database, and checksums of what it does not write. */
import type { Client } from 'pg';
import { sequenceMark } from '../../oracles/generated.ts';
import { relationsQuery, tablesQuery } from '../../services/databases/postgres-tables.ts';
import { Refusal } from '../../services/databases/server.ts';
import type { Definitions } from './adapter.ts';
import { firstUserOid, readRemainder } from './postgres-checksums.ts';
import { linkedNames, linksQuery } from './postgres-links.ts';

interface Table {
  readonly name: string;
  /** The name under which its rows are compared. See `joinPartitions`. */
  readonly root: string;
  /** Its row type, with the schema, because a built-in type such as `box` may have its name. */
  readonly type: string;
  /** The quoted names of the columns that are not generated, with commas. Null if it has none. */
  readonly columns: string | null;
  /** The columns of its primary key. */
  readonly key: readonly string[];
}

/** A trigger, a rule or a constraint that would change or reject the rows of a restore. */
interface Obstacle {
  /** The name of its table. */
  readonly name: string;
  /** The SQL that switches it off, and the SQL that switches it on again. */
  readonly disable: string;
  readonly enable: string;
}

interface SequenceDefinition {
  readonly name: string;
  /** Whether `sequenceMark` lies within the sequence's range. */
  readonly isMarkable: boolean;
  /** Whether each session draws numbers ahead. No query shows those numbers. */
  readonly isCached: boolean;
  /** The tables whose columns draw from it. */
  readonly tables: readonly string[];
}

export interface Schema {
  readonly tables: readonly Table[];
  /**
   * Pairs of tables: `other` must be rewritten whenever `name` is. Either `other` has a foreign key
   * to `name`, or they are parent and partition.
   */
  readonly ties: readonly { name: string; other: string }[];
  readonly obstacles: readonly Obstacle[];
  readonly sequences: readonly SequenceDefinition[];
  /** The tables and routines through which a statement may reach another database. */
  readonly linkedNames: readonly string[];
  /** The tables that a restore does not write, such as those of extensions. */
  readonly otherTables: readonly string[];
  /**
   * The checksums of everything that a restore does not write, such as the catalogue. Each key is
   * the phrase by which a message names the thing.
   */
  readonly unrestorable: ReadonlyMap<string, string>;
}

const tablesWithColumns = `select t.*,
    (select format('%s.%I', relnamespace::regnamespace, relname) from pg_class where oid = id) as type,
    (select string_agg(quote_ident(attname), ', ' order by attnum) from pg_attribute
      where attrelid = id and attnum > 0 and not attisdropped and attgenerated = '') as columns,
    array(select attname::text from pg_constraint join pg_attribute on attrelid = conrelid and attnum = any (conkey)
      where conrelid = id and contype = 'p') as key
  from (${tablesQuery}) t, lateral (select t.name::regclass::oid as id) ids`;

const tiesQuery = `select a::regclass::text as name, b::regclass::text as other from (
  select confrelid, conrelid from pg_constraint where contype = 'f'
  union select inhrelid, inhparent from pg_inherits union select inhparent, inhrelid from pg_inherits) ties (a, b)`;

/**
 * Lists the obstacles. A NOT VALID constraint, which older rows may violate, cannot be disabled, so
 * it is dropped and added again.
 */
const obstaclesQuery = `select id::regclass::text as name,
    format('alter table only %s disable %s %I', id::regclass, kind, name) as disable,
    format('alter table only %s enable %s %s %I', id::regclass, case mode when 'A' then 'always' end, kind, name) as enable
  from (select tgrelid, 'trigger', tgname, tgenabled from pg_trigger where not tgisinternal or tgconstraint = 0
    union all select ev_class, 'rule', rulename, ev_enabled from pg_rewrite where ev_type <> '1') o (id, kind, name, mode)
  join pg_class c on c.oid = id where mode in ('O', 'A') and relkind = 'r'
  union all select conrelid::regclass::text,
    format('alter table %s drop constraint %I', conrelid::regclass, conname),
    format('alter table %1$s add constraint %2$I %3$s; comment on constraint %2$I on %1$s is %4$L',
      conrelid::regclass, conname, pg_get_constraintdef(oid), obj_description(oid, 'pg_constraint'))
  from pg_constraint where not convalidated and conrelid <> 0 and coninhcount = 0 and conparentid = 0`;

const sequencesQuery = `select name, ${sequenceMark} between min_value and max_value as "isMarkable", cache_size > 1 as "isCached",
    case when cache_size > 1 then array(
      select refobjid::regclass::text from pg_depend
        where classid = 'pg_class'::regclass and objid = c.oid and refclassid = 'pg_class'::regclass
      union select adrelid::regclass::text from pg_depend join pg_attrdef a on a.oid = objid
        where classid = 'pg_attrdef'::regclass and refobjid = c.oid) else '{}' end as tables
  from pg_sequences join pg_namespace n on nspname = schemaname
    join pg_class c on (relnamespace, relname) = (n.oid, sequencename), format('%I.%I', schemaname, sequencename) name
  where schemaname !~ '^pg_' and c.oid not in (select objid from pg_depend where deptype = 'e')`;

/** A restore adds a NOT VALID constraint again, so constraints are listed by name, not by OID. */
const definitionsQuery = `select root, array_agg(concat_ws(' ', id,
    array(select (attname, atttypid, atttypmod, attnotnull, attgenerated)::text from pg_attribute
      where attrelid = id and attnum > 0 order by attnum),
    array(select conname from pg_constraint where conrelid = id order by 1),
    array(select indexrelid from pg_index where indrelid = id order by 1),
    array(select (tgname, tgenabled)::text from pg_trigger where tgrelid = id and not tgisinternal order by 1),
    array(select rulename from pg_rewrite where ev_class = id order by 1))) as texts
  from (select c.oid, coalesce(pg_partition_root(c.oid), c.oid)::regclass::text from pg_class c
    where relkind = 'r' and relpersistence <> 't' and c.oid >= ${firstUserOid}) t (id, root)
  group by root`;

/** This is much faster than `readSchema`, so each restore can afford it. */
export async function readTableDefinitions(admin: Client): Promise<Definitions> {
  const { rows } = await admin.query(definitionsQuery);
  return new Map(rows.map(({ root, texts }) => [root, texts]));
}

export async function readSchema(admin: Client): Promise<Schema> {
  const queries = [
    tablesWithColumns,
    tiesQuery,
    obstaclesQuery,
    sequencesQuery,
    relationsQuery('f'),
    linksQuery,
  ];
  const results = [await admin.query(queries.join(';'))].flat().map(({ rows }) => rows);
  const [tables = [], ties = [], obstacles = [], sequences = [], foreign = [], links = []] =
    results;
  const hidden = tables.find(({ isReadable }) => !isReadable);
  if (hidden !== undefined)
    throw new Refusal(`the database's user may not read all rows of ${hidden.name}`);
  const restored = [...tables, ...sequences].map(({ name }) => name);
  const { checksums, otherTables } = await readRemainder(admin, restored);
  const foreignTables = foreign.map(({ name }) => name);
  return {
    tables,
    ties,
    obstacles,
    sequences,
    linkedNames: linkedNames(foreignTables, links),
    otherTables,
    unrestorable: checksums,
  };
}
