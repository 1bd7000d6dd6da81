/**
 * PostgreSQL counts the rows that are written to each table. Rows beyond those of the proxy's
 * connections (see postgres-counts.ts) are another program's. Such a program adds its share to the
 * counters when it disconnects, at the latest.
 */
import type { Client } from 'pg';
import type { Connections, Wire, Witness } from './adapter.ts';
import { firstUserOid } from './postgres-checksums.ts';
import { type Counts, rowsWritten, versionMin } from './postgres-counts.ts';
import { queryAll } from './postgres-digests.ts';

/** The second term has the share of Lockstep's own connection. */
const queries = [
  'select pg_stat_clear_snapshot()',
  `select oid::text, coalesce(pg_partition_root(oid), oid::regclass)::text as name,
      ${rowsWritten('pg_stat_get')} + ${rowsWritten('pg_stat_get_xact')} as count
    from pg_class where relkind = 'r' and relpersistence <> 't' and oid >= ${firstUserOid}
      and current_setting('server_version_num')::int >= ${versionMin}0000`,
];

export class PostgresWitness implements Witness {
  readonly #admin: () => Promise<Client>;
  readonly #connections: Connections;
  readonly #database: string;
  /** The counters at `restart`. */
  #start: Counts | undefined;

  constructor(admin: () => Promise<Client>, connections: Connections, database: string) {
    this.#admin = admin;
    this.#connections = connections;
    this.#database = database;
  }

  async suspectTables(used: readonly Wire[]): Promise<readonly string[]> {
    const start = this.#start;
    this.#start = undefined;
    await this.#connections.ask((wire) => wire.flushCounts?.(this.#database));
    const wires = new Set([...used, ...this.#connections.wires()]);
    const own = [...wires].map((wire) => wire.takeCounts?.(this.#database));
    if (start === undefined || own.includes(undefined)) return [];
    const expected = (oid: string): number =>
      own.reduce((sum, counts) => sum + (counts!.get(oid) ?? 0), start.get(oid) ?? Infinity);
    const tables = await this.#read();
    return tables
      .filter(({ oid, count }) => Number(count) > expected(oid!))
      .map(({ name }) => name!);
  }

  async restart(): Promise<void> {
    this.#start = new Map((await this.#read()).map(({ oid, count }) => [oid!, Number(count)]));
  }

  async #read(): Promise<readonly Record<string, string>[]> {
    return (await queryAll(await this.#admin(), queries))[1]!;
  }
}
