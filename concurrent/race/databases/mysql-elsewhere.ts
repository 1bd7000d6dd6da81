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
  /** SQL that selects this table, if its last write is recent. */
  readonly filter?: string;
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
        update_time > now() - interval 3 second, data_length <= ${checksumBytesMax}
      from information_schema.tables where table_type = 'BASE TABLE' and table_schema not in
        ('mysql', 'sys', 'information_schema', 'performance_schema', ${stringLiteral(database)})`;
  }

  /** With `earlier`, it reads only the row counts of its recent tables again, which is quick. */
  async look(catalogue: Catalogue, earlier?: Looks): Promise<Looks> {
    const looks = new Map(earlier);
    if (applicationDatabases(catalogue).length === 0) return looks;
    const queries = earlier
      ? [...earlier.values()].flatMap(({ filter }) => (filter ? this.#query + filter : []))
      : [this.#query];
    const rows = queries.length > 0 ? (await this.#admin.all(queries.join(';'))).flat() : [];
    const due: string[] = [];
    for (const [database, table, rowCount, writtenAt, isRecent, isSmall] of rows) {
      const name = `${quoted(database!)}.${quoted(table!)}`;
      const filter = ` and table_schema = ${stringLiteral(database!)} and table_name = ${stringLiteral(table!)}`;
      const look = { database: database!, writtenAt, ...(isRecent === '1' && { filter }) };
      looks.set(name, { ...look, ...looks.get(name), rowCount: Number(rowCount) });
      if (!earlier && isRecent === '1' && isSmall === '1') due.push(name);
    }
    if (due.length === 0) return looks;
    const sums = await this.#admin.rows(`checksum table ${due}`).catch(() => []);
    for (const [at, name] of due.entries()) looks.get(name)!.checksum = sums[at]?.[1];
    return looks;
  }

  close(): Promise<void> {
    return this.#admin.close();
  }
}
