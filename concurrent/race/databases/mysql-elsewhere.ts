/**
 * Finds the writes to the other databases of a MySQL or MariaDB server that the user may see. The
 * server gives the time of a table's last write only in seconds, so a small table with a recent
 * write is compared by its checksum too.
 */
import { MysqlAdmin, quoted } from '../../services/databases/mysql-admin.ts';
import { applicationDatabases, type Catalogue } from '../../services/databases/mysql-text.ts';
import { stringLiteral } from '../../services/databases/mysql-values.ts';

const checksumBytesMax = 1 << 20;
const setup = 'set lock_wait_timeout = 1 /*!80003 , information_schema_stats_expiry = 0 */';

interface Look {
  readonly database: string;
  readonly rowCount: number;
  readonly writtenAt: string | null | undefined;
  checksum?: string | null | undefined;
}

/** The other databases' tables at one moment, by name. */
export type Looks = ReadonlyMap<string, Look>;

/** The writes that the differences show: one for each changed table, or for each new row. */
export function writesBetween(start: Looks, now: Looks, ignored: ReadonlySet<string>): number {
  let count = 0;
  for (const [name, { database, rowCount, writtenAt, checksum }] of now) {
    const old = start.get(name);
    if (ignored.has(database)) continue;
    const hasOtherSum = checksum && old?.checksum && checksum !== old.checksum;
    const isChanged = hasOtherSum || writtenAt !== old?.writtenAt;
    count += Math.max(isChanged ? 1 : 0, rowCount - (old?.rowCount ?? 0));
  }
  return count;
}

/** It has its own connection, because a connection under LOCK TABLES cannot read other tables. */
export class OtherDatabases {
  readonly #admin: MysqlAdmin;
  readonly #query: string;

  constructor(url: string, database: string) {
    const outside = new URL(url);
    outside.pathname = '/information_schema';
    this.#admin = new MysqlAdmin(outside.href, setup);
    this.#query = `select table_schema, table_name, table_rows, update_time,
        update_time > now() - interval 3 second and data_length <= ${checksumBytesMax}
      from information_schema.tables where table_type = 'BASE TABLE' and table_schema not in
        ('mysql', 'sys', 'information_schema', 'performance_schema', ${stringLiteral(database)})`;
  }

  async look(catalogue: Catalogue): Promise<Looks> {
    const looks = new Map<string, Look>();
    if (applicationDatabases(catalogue).length === 0) return looks;
    const recent: string[] = [];
    for (const [database, table, rows, writtenAt, isRecent] of await this.#admin.rows(
      this.#query,
    )) {
      const name = `${quoted(database!)}.${quoted(table!)}`;
      looks.set(name, { database: database!, rowCount: Number(rows), writtenAt });
      if (isRecent === '1') recent.push(name);
    }
    if (recent.length === 0) return looks;
    const sums = await this.#admin.rows(`checksum table ${recent}`).catch(() => []);
    for (const [at, name] of recent.entries()) looks.get(name)!.checksum = sums[at]?.[1];
    return looks;
  }

  close(): Promise<void> {
    return this.#admin.close();
  }
}
