/**
 * MySQL's Performance Schema counts the rows that are written to each table, and those that each
 * connection writes. Rows beyond those of the proxy's connections are another program's. Nothing is
 * proven if the user may not read the Performance Schema, or on MariaDB.
 */
import type { MysqlAdmin } from '../../services/databases/mysql-admin.ts';
import type { Wire, Witness } from './adapter.ts';

/** The table `threads`, which has the connections' ids, cannot be read under LOCK TABLES. */
const queriesFor = (ids: readonly number[]): string =>
  `select object_name, count_write from performance_schema.table_io_waits_summary_by_table
    where object_type = 'TABLE' and object_schema = database();
  select thread_id, sum(variable_value) from performance_schema.status_by_thread
    where variable_name in ('Handler_write', 'Handler_update', 'Handler_delete') group by 1;
  select ${ids.map((id) => `ps_thread_id(${id})`)}`;

type Counts = ReadonlyMap<string | null, number>;

interface Counters {
  readonly byTable: Counts;
  readonly byThread: Counts;
  /** The threads of the connections that were asked for. One that has closed has none. */
  readonly threads: readonly (string | null)[];
}

/** The growth of these counters together. It is NaN if one of them no longer exists. */
const growthOf = (keys: readonly (string | null)[], start: Counts, now: Counts): number =>
  keys.reduce((sum, key) => sum + now.get(key)! - (start.get(key) ?? 0), 0);

export class MysqlWitness implements Witness {
  readonly #admin: MysqlAdmin;
  /** The counters at `restart`. */
  #start: Counters | undefined;
  #isAvailable = true;

  constructor(admin: MysqlAdmin) {
    this.#admin = admin;
  }

  async suspectTables(used: readonly Wire[]): Promise<readonly string[]> {
    const start = this.#start;
    this.#start = undefined;
    if (start === undefined || used.length === 0 || used.some(({ wasReset }) => wasReset))
      return [];
    const now = await this.#read([...new Set(used.map(({ id }) => id))]);
    if (now === undefined) return [];
    const written = [...now.byTable.keys()].filter(
      (name) => growthOf([name], start.byTable, now.byTable) > 0,
    );
    const own = growthOf(now.threads, start.byThread, now.byThread);
    return growthOf(written, start.byTable, now.byTable) > own ? written.map(String) : [];
  }

  async restart(): Promise<void> {
    this.#start = await this.#read([0]);
  }

  async #read(ids: readonly number[]): Promise<Counters | undefined> {
    const results = this.#isAvailable && (await this.#admin.all(queriesFor(ids)).catch(() => {}));
    this.#isAvailable = Boolean(results);
    if (!results) return undefined;
    const countsAt = (at: number): Counts =>
      new Map(results[at]!.map(([key, count]) => [key!, Number(count)]));
    return { byTable: countsAt(0), byThread: countsAt(1), threads: results[2]![0]! };
  }
}
