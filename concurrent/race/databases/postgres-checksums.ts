/**
 * The checksums that prove a restore on PostgreSQL. They cover every table of the system catalogue,
 * and every relation that holds data. Both lists come from the server, and not from the restore, so
 * that a checksum also shows an object which the restore does not know.
 */
import type { Client } from 'pg';
import type { Checksums } from '../../services/databases/checksums.ts';
import { digestQuery } from './postgres-digests.ts';

/** The server gives smaller OIDs only to the objects that it comes with. */
export const firstUserOid = 16_384;

/** The tables of this database's catalogue, each with the first column, which names an object. */
const cataloguesQuery = `select relname as name, attname as key
  from pg_class c join pg_attribute on attrelid = c.oid and attnum = 1
  where relnamespace = 'pg_catalog'::regnamespace and relkind = 'r' and not relisshared
    and atttypid in ('oid'::regtype, 'regproc'::regtype) and has_table_privilege(c.oid, 'select')
    and relname !~ '^pg_(statistic|statistic_ext_data|depend|largeobject.*)$'`;

const dataQuery = `select c.oid::regclass::text as name, relkind as kind
  from pg_class c join pg_namespace n on n.oid = relnamespace
  where relkind in ('r', 'm', 'S') and c.oid >= ${firstUserOid} and relpersistence <> 't' and relispopulated
    and has_schema_privilege(n.oid, 'usage') and has_table_privilege(c.oid, 'select')
    and c.oid <> all ($1::text[]::regclass[])`;

const largeObjectsQuery = `select count(*) || ' ' || coalesce(sum(hashtextextended(
    case when pg_has_role(lomowner, 'usage') then md5(lo_get(oid)) else '' end, oid::int8)), 0) as digest
  from pg_largeobject_metadata`;

/**
 * The columns that change although the schema does not: by VACUUM, by TRUNCATE, or when a restore
 * adds a NOT VALID constraint again.
 */
const volatileColumns = `'{oid, objoid, conbin, indcheckxmin, relfilenode, relpages, reltuples, relallvisible, relallfrozen,
  relfrozenxid, relminmxid, relhasindex, relhasrules, relhastriggers, relhassubclass}'::text[]`;

interface Catalogue {
  readonly name: string;
  readonly key: string;
}

const classOf = (catalogue: string): string => `'${catalogue}'::regclass::oid`;

/** SQL for the class and the OID of the object that a row of the catalogue describes. */
function objectOf({ name, key }: Catalogue): string {
  if (name === 'pg_enum') return `${classOf('pg_type')}, enumtypid`;
  const classes: Readonly<Record<string, string>> = {
    oid: classOf(name),
    objoid: 'classoid',
    aggfnoid: classOf('pg_proc'),
    rngtypid: classOf('pg_type'),
    mapcfg: classOf('pg_ts_config'),
  };
  const objectClass = key.endsWith('relid') ? classOf('pg_class') : classes[key];
  // The rows of any other catalogue stand under that catalogue itself.
  return objectClass ? `${objectClass}, ${key}::oid` : `${classOf('pg_class')}, ${classOf(name)}`;
}

/** The query for a hash of each row of a catalogue, beside the object that the row describes. */
function rowsQuery(catalogue: Catalogue): string {
  const { name, key } = catalogue;
  const more = name === 'pg_constraint' ? ' || pg_get_constraintdef(oid)' : '';
  const filters = [
    // The schema `public` comes with the server, but its privileges are the user's.
    name === 'pg_namespace' ? 'true' : `${key}::oid >= ${firstUserOid}`,
    // The triggers of a foreign key are named after their OIDs.
    name === 'pg_trigger' ? 'not tgisinternal' : 'true',
  ];
  return `select ${objectOf(catalogue)}, hashtextextended((to_jsonb(c.*) - ${volatileColumns})::text${more}, 0)
    from pg_catalog.${name} c where ${filters.join(' and ')}`;
}

/** A checksum for each object, other than the temporary objects of sessions. */
async function readCatalogue(admin: Client): Promise<Checksums> {
  const catalogues = (await admin.query<Catalogue>(cataloguesQuery)).rows;
  const { rows } = await admin.query(`select type, identity, sum from (
      select class, id, sum(hash)::text from (${catalogues.map(rowsQuery).join(' union all ')}) r (class, id, hash) group by 1, 2
    ) o, pg_identify_object(class, id, 0)
    where identity !~ '\\mpg_(temp|toast)' order by id`);
  return new Map(rows.map(({ type, identity, sum }) => [`the ${type} ${identity}`, sum]));
}

export interface Remainder {
  readonly checksums: Checksums;
  /** The ordinary tables that are not restored. */
  readonly otherTables: readonly string[];
}

/** Reads the checksums of the whole database, other than the data of the restored relations. */
export async function readRemainder(
  admin: Client,
  restored: readonly string[],
): Promise<Remainder> {
  const checksums = new Map(await readCatalogue(admin));
  const read = async (query: string): Promise<string> => (await admin.query(query)).rows[0].digest;
  checksums.set('the large objects', await read(largeObjectsQuery));
  const { rows } = await admin.query<{ name: string; kind: string }>(dataQuery, [restored]);
  for (const { name, kind } of rows) {
    const position = `select last_value || ' ' || is_called as digest from ${name}`;
    if (kind === 'S') checksums.set(`the position of the sequence ${name}`, await read(position));
    else checksums.set(`the rows of ${name}`, await read(digestQuery(name, 'all')));
  }
  return {
    checksums,
    otherTables: rows.filter(({ kind }) => kind === 'r').map(({ name }) => name),
  };
}
