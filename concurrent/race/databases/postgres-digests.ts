/**
 * Reads the digests of PostgreSQL's tables. A digest needs every value, so it is computed again
 * only if the table's *version* has changed: a hash of each row's place and of the transaction that
 * has written it.
 */
import type { Client } from 'pg';
import { savedRowsMax } from '../../services/databases/server.ts';

export interface Digest {
  /** The number of rows, and a hash of their values. */
  readonly digest: string;
  /** A hash that also depends on where the rows are stored. */
  readonly layout: string;
  /** The bytes of the rows as text. */
  readonly size: number;
  readonly version: string;
}

const version = `count(*) || ' ' || coalesce(sum(hashtextextended(place::text || writer::text, 0)), 0) as version`;

const versionQuery = (table: string): string =>
  `select ${version} from (select ctid, xmin from only ${table} limit ${savedRowsMax + 1}) t (place, writer)`;

/** The query for a table's `Digest`. */
export const digestQuery = (table: string, rowsMax: number | 'all' = savedRowsMax + 1): string =>
  `select count(*) || ' ' || coalesce(sum(hash), 0) as digest, sum(hashtextextended(place::text, hash)) as layout,
      coalesce(sum(size), 0)::float8 as size, ${version}
    from (select hashtextextended(text, 0), octet_length(text), place, writer
      from (select (t.*)::text, t.ctid, t.xmin from only ${table} t limit ${rowsMax}) t (text, place, writer)
      offset 0) t (hash, size, place, writer)`;

/** Sends the statements in one round trip, and returns the rows of each. */
export async function queryAll<Row = Record<string, string>>(
  admin: Client,
  statements: readonly string[],
): Promise<Row[][]> {
  if (statements.length === 0) return [];
  return [await admin.query(statements.join(';'))].flat().map(({ rows }) => rows);
}

/** `known` has the digests that were read earlier, and is updated. */
export async function readDigests(
  admin: Client,
  tables: readonly string[],
  known: Map<string, Digest>,
): Promise<ReadonlyMap<string, Digest>> {
  const seen = tables.filter((name) => known.has(name));
  const versions = await queryAll(admin, seen.map(versionQuery));
  for (const [at, name] of seen.entries())
    if (known.get(name)!.version !== versions[at]![0]!.version) known.delete(name);
  const due = tables.filter((name) => !known.has(name));
  const digests = await queryAll<Digest>(
    admin,
    due.map((name) => digestQuery(name)),
  );
  for (const [at, name] of due.entries()) known.set(name, digests[at]![0]!);
  return new Map(tables.map((name) => [name, known.get(name)!]));
}
