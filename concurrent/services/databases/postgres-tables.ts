/** Reads the user's tables of a PostgreSQL database, on Lockstep's own connection. */
import type { Client } from 'pg';
import { sequenceMark, type Tables } from '../../oracles/generated.ts';
import { isMigrationLog } from './migration-logs.ts';
import { countedRowsMax } from './ownership.ts';
import { remoteSql } from './postgres-scope.ts';
import { anyDatabase, Refusal, realYears } from './server.ts';
import { schema } from './sql-time.ts';

interface Table {
  /** Quoted for SQL. */
  readonly name: string;
  /** The partitioned table of which it is a partition, or else its own name. */
  readonly root: string;
  readonly columnNames: readonly string[];
  readonly isReadable: boolean;
  readonly estimate: number;
}

const deferLock = "hashtext('lockstep_sequences')";
const searchedRowsMax = 10_000;

/** Without the tables of the system and of extensions. */
export const relationsQuery = (kinds: string): string => `select c.oid::regclass::text as name,
    coalesce(pg_partition_root(c.oid), c.oid)::regclass::text as root,
    array(select attname::text from pg_attribute where attrelid = c.oid and attnum > 0 and not attisdropped) as "columnNames",
    has_schema_privilege(n.oid, 'usage') and has_table_privilege(c.oid, 'select') and not row_security_active(c.oid) as "isReadable",
    greatest(reltuples, pg_stat_get_live_tuples(c.oid))::float8 as estimate
  from pg_class c join pg_namespace n on n.oid = relnamespace
  where relkind ~ '[${kinds}]' and nspname !~ '^(pg_|information_schema$)'
    and not exists (select from pg_depend where classid = 'pg_class'::regclass and objid = c.oid and deptype = 'e')
  order by 1`;
export const tablesQuery = relationsQuery('r');

/**
 * For each foreign key: SQL that adds the row to which the row `t` refers. A generated id cannot be
 * compared, but that row can.
 */
const referencesQuery = `select conrelid::regclass::text as name,
    format(' || jsonb_build_object(%L, (select to_jsonb(r.*) from %s r where %s limit 1))',
      conname, confrelid::regclass, string_agg(format('r.%I = t.%I', r.attname, t.attname), ' and ')) as sql
  from pg_constraint, unnest(conkey, confkey) k (own, other), pg_attribute t, pg_attribute r
  where contype = 'f' and (t.attrelid, t.attnum, r.attrelid, r.attnum) = (conrelid, own, confrelid, other)
    and has_table_privilege(confrelid, 'select') and t.attcollation = r.attcollation
  group by conrelid, conname, confrelid`;

async function countIn(admin: Client, kinds: string): Promise<number> {
  const { rows } = await admin.query<Table>(relationsQuery(kinds));
  let total = 0;
  for (const { name, columnNames, isReadable, estimate } of rows) {
    if (isMigrationLog(name, columnNames) || total >= countedRowsMax) continue;
    const count = `select count(*)::int from (select from only ${name} limit ${countedRowsMax}) t`;
    // The server of a foreign table may be down, and a view may not be populated.
    const counted =
      isReadable &&
      (await admin
        .query(count)
        .catch((error) => (kinds === 'r' ? Promise.reject(error) : undefined)));
    total += counted ? counted.rows[0].count : estimate;
  }
  return total;
}

/**
 * Foreign tables and large objects count too. Materialized views mostly repeat rows, so they count
 * only if they have more.
 */
export async function countRows(admin: Client): Promise<number> {
  const { rows } = await admin.query('select count(*)::int from pg_largeobject_metadata');
  const own = rows[0].count + (await countIn(admin, 'r')) + (await countIn(admin, 'f'));
  return Math.max(own, await countIn(admin, 'm'));
}

/** The user's routines, views and rules whose text matches a pattern. */
const definitionsQuery = `select from pg_proc p where oid >= 16384
    and not exists (select from pg_depend where classid = 'pg_proc'::regclass and objid = p.oid and deptype = 'e')
    and case when prokind in ('f', 'p') then pg_get_functiondef(oid) ~* $1 end
  union all select from pg_rewrite where oid >= 16384 and pg_get_ruledef(oid) ~* $1`;

/**
 * The databases behind foreign tables, where their server names one. A definition that uses
 * `dblink` may reach any.
 */
export async function linkedDatabases(admin: Client): Promise<readonly string[]> {
  const { rows } = await admin.query(`select distinct option_value as name
    from pg_foreign_table join pg_foreign_server s on s.oid = ftserver, pg_options_to_table(srvoptions)
    where option_name = 'dbname' and option_value <> current_database()
      and has_table_privilege(ftrelid, 'insert, update, delete, truncate')`);
  const { rowCount } = await admin.query(definitionsQuery, [remoteSql]);
  return [...rows.map(({ name }) => name), ...(rowCount ? [anyDatabase] : [])];
}

/** Whether a row, or the bound of a partition, has a date of the real year or its neighbours. */
export async function hasRealDates(admin: Client): Promise<boolean> {
  const years = `\\m${realYears()}`;
  const { rows } = await admin.query<Table>(tablesQuery);
  const searches = [
    `select from pg_class where pg_get_expr(relpartbound, oid) ~ '${years}'`,
    ...rows
      .filter(
        ({ name, columnNames, isReadable }) => isReadable && !isMigrationLog(name, columnNames),
      )
      .map(
        ({ name }) =>
          `select from (select to_jsonb(t.*)::text as json from only ${name} t limit ${searchedRowsMax}) r where json ~ '${years}-\\d\\d-\\d\\d'`,
      ),
  ];
  for (const search of searches) if ((await admin.query(`${search} limit 1`)).rowCount) return true;
  return false;
}

/**
 * A number with more digits than a double holds stays a text. A pattern for whole strings would
 * overflow the stack on a long one, so this follows their quotes.
 */
export function parseRow(json: string): unknown {
  let isInString = false;
  return JSON.parse(
    json.replace(/\\.|"|(-?[\d.]{16}[\d.]*)/g, (text, digits) => {
      if (text === '"') isInString = !isInString;
      return digits && !isInString ? `"${digits}"` : text;
    }),
  );
}

/**
 * Lists the rows of all partitions under their root table. A generated id may decide the partition
 * of a row, so the partition must not count when runs are compared.
 */
export function joinPartitions(parts: readonly (readonly [string, readonly unknown[]])[]): Tables {
  const joined = new Map<string, readonly unknown[]>();
  for (const [root, rows] of parts) joined.set(root, joined.get(root)?.concat(rows) ?? rows);
  return Object.fromEntries(joined);
}

export async function readTables(admin: Client): Promise<Tables> {
  const { rows: tables } = await admin.query<Table>({ name: 'tables', text: tablesQuery });
  const hidden = tables.find(({ isReadable }) => !isReadable);
  if (hidden !== undefined)
    throw new Refusal(
      `'serial' compares all rows, but the user may not read those of ${hidden.name}.`,
      'database-setup',
    );
  const references = (await admin.query({ name: 'references', text: referencesQuery })).rows;
  const referred = (table: string): string =>
    references.map(({ name, sql }) => (name === table ? sql : '')).join('');
  const queries = tables.map(
    ({ name }) => `select (to_jsonb(t.*)${referred(name)})::text as json from only ${name} t`,
  );
  const results = [await admin.query(queries.join(';'))].flat();
  return joinPartitions(
    tables.map(({ root }, at) => [root, results[at]!.rows.map(({ json }) => parseRow(json))]),
  );
}

/**
 * A second connection sends the statements at once, and they wait for a lock of the first. So the
 * server also executes them if this process is killed. Returns a function that lets them run.
 */
async function defer(
  admin: Client,
  second: Client,
  statements: string,
): Promise<() => Promise<unknown>> {
  const { rows } = await admin.query(
    `select id, pg_advisory_lock(${deferLock}, id) from pg_backend_pid() id`,
  );
  const lock = `${deferLock}, ${rows[0].id}`;
  await second.connect();
  await second.query(`set default_transaction_isolation = 'read committed';
    select set_config(name, '0', false) from pg_settings where name ~ '^((lock|statement|transaction)_timeout|client_connection_check_interval)$'`);
  const block = `begin perform pg_advisory_xact_lock(${lock}); ${statements} end`;
  const done = second.query(`do ${second.escapeLiteral(block)}`).finally(() => second.end());
  done.catch(() => {});
  return () => admin.query(`select pg_advisory_unlock(${lock})`).then(() => done);
}

/** Returns a function that undoes it. `second` is not yet connected. */
export async function markSequences(admin: Client, second: Client): Promise<() => unknown> {
  const { rows } = await admin.query(`
    select name, quote_literal(name) as literal from pg_sequences, format('%I.%I', schemaname, sequencename) name
    where schemaname <> '${schema}' and ${sequenceMark} between min_value and max_value`);
  let mark = '';
  let undo = '';
  for (const { name, literal } of rows) {
    // pg_sequences has no value for a sequence that was restarted. No setval is rolled back, so
    // none may fail.
    const query = `select last_value::text as value, is_called as called, allowed from ${name}, has_sequence_privilege(${literal}, 'update') allowed`;
    const [{ value, called, allowed }] = (await admin.query(query)).rows;
    if (!allowed)
      throw new Refusal(
        `'serial' needs the privilege to update the sequence ${name}.`,
        'database-setup',
      );
    mark += `select setval(${literal}, ${sequenceMark});`;
    undo += `perform setval(to_regclass(${literal}), ${value}, ${called});`;
  }
  if (mark === '') return () => {};
  const unmark = await defer(admin, second, undo);
  await admin.query(mark);
  return unmark;
}
