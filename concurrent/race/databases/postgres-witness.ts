/**
 * PostgreSQL counts the rows that are written to each table. Rows beyond those of the proxy's
 * connections (see postgres-counts.ts) are another program's. Such a program adds its share to the
 * counters when it disconnects, at the latest. If the share of a proxy's connection is lost, the
 * rows that its statements report stand in for it. They omit the work of triggers, so a surplus
 * then raises only a doubt, and only if another program has connected.
 *
 * TRUNCATE counts no rows, but it gives the table a new file.
 */
import type { Client } from 'pg';
import { mentions } from '../write.ts';
import {
  type Connections,
  type OwnWork,
  rowCountOf,
  type Statement,
  type Suspicion,
  type Wire,
  type Witness,
} from './adapter.ts';
import { firstUserOid } from './postgres-checksums.ts';
import { rowsWritten, versionMin } from './postgres-counts.ts';
import { queryAll } from './postgres-digests.ts';

const isRecent = `current_setting('server_version_num')::int >= ${versionMin}0000`;
/** The second term of the count has the share of Lockstep's own connection. */
const queries = [
  'select pg_stat_clear_snapshot()',
  `select oid::text, coalesce(pg_partition_root(oid), oid::regclass)::text as name, relfilenode as file,
      case when ${isRecent}
        then ${rowsWritten('pg_stat_get')} + ${rowsWritten('pg_stat_get_xact')} else 0 end::float8 as count
    from pg_class where relkind = 'r' and relpersistence <> 't' and oid >= ${firstUserOid}`,
  `select pg_backend_pid() as pid, to_jsonb(d) -> 'sessions' as count
    from pg_stat_database d where datname = current_database()`,
];

interface Table {
  readonly oid: string;
  /** A partition has the name of its root. */
  readonly name: string;
  readonly file: number;
  readonly count: number;
}

const target = /^(?:insert into|update|delete from|merge into|copy) (?:only )?([^\s(]+)/i;

/** The rows of the table that these statements say they have written. */
const reportedRows = (statements: OwnWork['statements'], table: string): number =>
  statements
    .filter(({ statement }) => mentions(target.exec(statement.text!)?.[1] ?? '', table))
    .reduce((sum, { result }) => sum + (rowCountOf(result) ?? 0), 0);

/** A pooler gives its client an id that is not that of the server's process. */
const isPooled = (client: Client, pid: number): boolean => pid !== Reflect.get(client, 'processID');

/** See `Adapter.missingCounts`. */
export async function missingCounts(admin: Client): Promise<string | undefined> {
  const { rows } = await admin.query(
    `select pg_backend_pid() as pid, ${isRecent} as recent, current_setting('track_counts')::bool as tracks`,
  );
  const { pid, recent, tracks } = rows[0];
  if (!recent) return `the server is older than PostgreSQL ${versionMin}. Use a later version`;
  if (!tracks) return "the server's track_counts is off. Switch it on";
  return isPooled(admin, pid) ? 'the server is behind a pooler. Connect to it directly' : undefined;
}

export class PostgresWitness implements Witness {
  readonly #admin: () => Promise<Client>;
  readonly #connections: Connections;
  readonly #database: string;
  /** The tables at `restart`, by OID. */
  #start: ReadonlyMap<string, Table> | undefined;
  /** The proxy's connections that have logged in during this race. */
  readonly #logins = new Set<Wire>();
  /** The server's count of sessions without those logins, at the last readings. */
  #foreignSessions: readonly number[] = [];

  constructor(admin: () => Promise<Client>, connections: Connections, database: string) {
    this.#admin = admin;
    this.#connections = connections;
    this.#database = database;
  }

  async begin(): Promise<void> {
    await this.#read();
  }

  noteForwarded(wire: Wire, { database }: Statement): void {
    if (wire.id === 0 && database === this.#database) this.#logins.add(wire);
  }

  async suspicion({ statements, mayTruncate }: OwnWork): Promise<Suspicion> {
    const start = this.#start;
    this.#start = undefined;
    await this.#connections.ask((wire) => wire.flushCounts?.(this.#database));
    const wires = [...statements.map(({ link }) => link.wire), ...this.#connections.wires()];
    const own = new Map([...new Set(wires)].map((one) => [one, one.takeCounts!(this.#database)]));
    if (start === undefined) return { tables: [] };
    const tables = (await this.#read()).filter(({ oid }) => start.has(oid));
    const truncated = tables.filter(({ oid, file }) => file !== start.get(oid)!.file);
    const surplus = new Map<string, number>();
    for (const { oid, name, count } of tables) {
      const known = [...own.values()].reduce((sum, counts) => sum + (counts?.get(oid) ?? 0), 0);
      surplus.set(name, (surplus.get(name) ?? 0) + count - start.get(oid)!.count - known);
    }
    const uncounted = statements.filter(({ link }) => own.get(link.wire) === undefined);
    const isExact = ![...own.values()].includes(undefined);
    const written = [...surplus.keys()].filter(
      (name) => (isExact || this.#hasVisitor) && surplus.get(name)! > reportedRows(uncounted, name),
    );
    const emptied = mayTruncate ? [] : truncated.map(({ name }) => name);
    return { tables: [...written, ...emptied], isProven: isExact || emptied.length > 0 };
  }

  async restart(): Promise<void> {
    this.#start = new Map((await this.#read()).map((table) => [table.oid, table]));
  }

  /** Whether another program has connected since the last but one restore. */
  get #hasVisitor(): boolean {
    return this.#foreignSessions.at(-1)! > this.#foreignSessions[0]!;
  }

  async #read(): Promise<readonly Table[]> {
    const admin = await this.#admin();
    const [, tables, sessions] = await queryAll<Table & { pid: number }>(admin, queries);
    const { pid, count } = sessions![0]!;
    // Behind a pooler, a new session may be the service's.
    const foreign = isPooled(admin, pid) ? 0 : count - this.#logins.size;
    // A program may wait for the locks of a restore, which has two readings of its own.
    this.#foreignSessions = [...this.#foreignSessions, foreign].slice(-4);
    return tables!;
  }
}
