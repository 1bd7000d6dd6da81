/**
 * Finds other programs' writes on MySQL and MariaDB, by subtracting the share of Lockstep's and the
 * proxy's connections (see mysql-counts.ts) from the server's counters.
 *
 * MySQL's Performance Schema counts the rows that are written to each table, so a surplus there is
 * a proof. Most users may not read it, and it omits TRUNCATE. But every user may read how many
 * writing statements the whole server has run. A surplus there raises a doubt if no other database
 * explains it, and one of these clients can have caused it:
 * - a *visitor*, which has connected during the race;
 * - an *unplaced* client, which the user may not see, or which has chosen no database.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import type { MysqlAdmin, Rows } from '../../services/databases/mysql-admin.ts';
import type {
  Connections,
  Counts,
  OwnWork,
  Statement,
  Suspicion,
  Wire,
  Witness,
} from './adapter.ts';
import {
  addCounts,
  rowCounters,
  statementCounters,
  statusQuery,
  truncates,
  unread,
} from './mysql-counts.ts';
import { type Looks, writesBetween } from './mysql-elsewhere.ts';

/**
 * The counters and the other databases cannot be read at one instant, and a statement is counted
 * before its effect shows. So both are read again until they agree, and more often to end a doubt.
 */
const readingsMax = 3;
const readingsInDoubtMax = 10;
const recountsMax = 5;
const rereadMillis = 10;

const tablesQuery = `select object_name, count_write
  from performance_schema.table_io_waits_summary_by_table
  where object_type = 'TABLE' and object_schema = database()`;

/** For each TRUNCATE since this time, whether it may have been one of this database. */
const truncatesQuery = (since: string): string =>
  `select schema_name <=> database() or instr(digest_text, database()) > 0
  from performance_schema.events_statements_summary_by_digest
  where last_seen >= '${since}' and digest_text like 'TRUNCATE %'`;

/** `Connections` is the id of the newest connection. */
const statusQueries = `select connection_id(), now(6); ${statusQuery('session', statementCounters)};
  ${statusQuery('global', [...statementCounters, 'Connections', 'Aborted_connects', 'Threads_connected'])};
  select id from information_schema.processlist where db is not null`;

const countsOf = (rows: Rows): Map<string, number> =>
  new Map(rows.map(([name, count]) => [name!, Number(count)]));

const sumOf = (counts: Counts, names: readonly string[]): number =>
  names.reduce((sum, name) => sum + (counts.get(name) ?? 0), 0);

/** See `OtherDatabases.look`. */
export type LookElsewhere = (earlier?: Looks) => Promise<Looks>;

interface Reading {
  readonly adminId: string;
  readonly time: string;
  /** The server's status, less the writes of Lockstep's connection and all that the proxy has. */
  readonly foreign: Counts;
  /** The counts of the proxy's connections. */
  readonly own: Counts;
  /** Whether no statement of the proxy's was on its way, which only one side would have counted. */
  readonly isSettled: boolean;
  readonly hasUnplacedClient: boolean;
}

const growthOf = (start: Counts, now: Counts, names: readonly string[]): number =>
  sumOf(now, names) - sumOf(start, names);

export class MysqlWitness implements Witness {
  readonly #admin: MysqlAdmin;
  readonly #connections: Connections;
  readonly #lookElsewhere: LookElsewhere;
  /** The proxy's connections during this race, even the closed ones, and their counts. */
  readonly #wires = new Set<Wire>();
  readonly #own = new Map<string, number>();
  /** The databases that those connections write to. Their changes explain no foreign write. */
  readonly #ownDatabases = new Set<string>();
  #hasPerformanceSchema = false;
  /** The rows that were written to each table until `restart`. It is absent if a restore failed. */
  #tables: Counts | undefined;
  #first: Reading | undefined;
  #last: Reading | undefined;
  #looks: Looks = new Map();
  #hadVisitor = false;
  #hadDoubt = false;

  constructor(admin: MysqlAdmin, connections: Connections, lookElsewhere: LookElsewhere) {
    this.#admin = admin;
    this.#connections = connections;
    this.#lookElsewhere = lookElsewhere;
  }

  async begin(): Promise<void> {
    // The list is empty if the Performance Schema is switched off, as it is on MariaDB.
    this.#hasPerformanceSchema = (await this.#admin.rows(tablesQuery).catch(() => [])).length > 0;
    this.#tables = undefined;
    this.#last = await this.#read();
    for (let count = 1; count <= readingsMax; count++) if (await this.#readAgain()) break;
    this.#first = this.#last;
  }

  noteForwarded(wire: Wire, { database, mayWrite }: Statement): void {
    this.#wires.add(wire);
    if (mayWrite && database !== undefined) this.#ownDatabases.add(database);
  }

  async suspicion({ tables }: OwnWork): Promise<Suspicion> {
    const start = this.#last!;
    await this.#connections.ask((wire) => wire.flushCounts?.(this.#admin.database));
    const now = await this.#read();
    this.#last = now;
    // The counts of Lockstep's earlier connection are gone.
    if (now.adminId !== start.adminId) return this.begin().then(() => ({ tables: [] }));
    const written = await this.#tablesWithSurplus(growthOf(start.own, now.own, rowCounters));
    const isExact = growthOf(start.own, now.own, [unread]) === 0;
    const hasRowCounts = written !== undefined && (isExact || written.length === 0);
    const hasDoubt = await this.#raisesDoubt(start, hasRowCounts ? [truncates] : statementCounters);
    // A statement that was counted last time may have waited for the locks of that restore.
    const isDoubtful = hasDoubt || this.#hadDoubt;
    this.#hadDoubt = hasDoubt;
    this.#hadVisitor ||= this.#hasVisitor(start, this.#last);
    if (isExact && written?.length) return { tables: written, isProven: true };
    return { tables: isDoubtful ? tables : [] };
  }

  async restart(): Promise<void> {
    if (this.#hasPerformanceSchema) this.#tables = countsOf(await this.#admin.rows(tablesQuery));
  }

  /** The tables that were written to, if they have got more rows than the proxy's connections'. */
  async #tablesWithSurplus(ownRows: number): Promise<readonly string[] | undefined> {
    const start = this.#tables;
    this.#tables = undefined;
    if (start === undefined) return this.#hasPerformanceSchema ? [] : undefined;
    const now = countsOf(await this.#admin.rows(tablesQuery));
    const written = [...now.keys()].filter((name) => growthOf(start, now, [name]) > 0);
    return growthOf(start, now, written) > ownRows ? written : [];
  }

  /** Whether these counters have a surplus that another client may have caused in this database. */
  async #raisesDoubt(start: Reading, names: readonly string[]): Promise<boolean> {
    const surplus = (): number => growthOf(start.foreign, this.#last!.foreign, names);
    if (surplus() === 0 && this.#last!.isSettled) return false;
    const looks = this.#looks;
    for (let count = 1; count <= readingsInDoubtMax; count++) {
      const isStill = await this.#readAgain();
      const isExplained = surplus() <= (await this.#writesElsewhere(start, looks, names));
      if (isExplained && (this.#last!.isSettled || count >= readingsMax)) return false;
      if (start.hasUnplacedClient || this.#hasVisitor(start, this.#last!))
        await sleep(rereadMillis);
      else if (isStill || count >= readingsMax) return false;
    }
    return true;
  }

  /** The number of foreign statements that other databases account for. */
  async #writesElsewhere(start: Reading, looks: Looks, names: readonly string[]): Promise<number> {
    if (names === statementCounters) return writesBetween(looks, this.#looks, this.#ownDatabases);
    const areHere = (await this.#admin.rows(truncatesQuery(start.time)).catch(() => [])).flat();
    return areHere.length === 0 || areHere.includes('1') ? 0 : Infinity;
  }

  /** Whether a visitor has logged in between the readings, or was still there at the first. */
  #hasVisitor({ foreign: start }: Reading, { foreign: now }: Reading): boolean {
    const isNew = ({ id }: Wire): boolean =>
      id > start.get('Connections')! && id <= now.get('Connections')!;
    const known =
      [...this.#wires].filter(isNew).length + growthOf(start, now, ['Aborted_connects']);
    if (growthOf(start, now, ['Connections']) > known) return true;
    return this.#hadVisitor && growthOf(this.#first!.foreign, start, ['Threads_connected']) > 0;
  }

  /** Reads the other databases and then the counters. Returns whether both fit the same moment. */
  async #readAgain(): Promise<boolean> {
    const look = async (earlier?: Looks): Promise<void> => {
      if (this.#hasPerformanceSchema) return;
      this.#looks = await this.#lookElsewhere(earlier).catch(() => this.#looks);
    };
    for (let count = 0; count < recountsMax; count++) {
      const before = this.#last!.foreign;
      await look(count === 0 ? undefined : this.#looks);
      this.#last = await this.#read();
      if (this.#looks.size === 0 || growthOf(before, this.#last.foreign, statementCounters) === 0)
        return this.#last.isSettled;
    }
    return false;
  }

  async #read(): Promise<Reading> {
    const wasIdle = this.#connections.wires().every(({ isBusy }) => !isBusy);
    const before = this.#takeOwn();
    const [ids, session, global, placed] = await this.#admin.all(statusQueries);
    const own = this.#takeOwn();
    const foreign = countsOf(global!);
    const known = [...placed!.flat().map(Number), ...this.#connections.wires().map(({ id }) => id)];
    const hasUnplacedClient = foreign.get('Threads_connected')! > new Set(known).size;
    addCounts(foreign, countsOf(session!), -1);
    addCounts(foreign, own, -1);
    addCounts(foreign, new Map([['Threads_connected', this.#connections.wires().length]]), -1);
    const [adminId, time] = ids![0]!;
    const isSettled = wasIdle && growthOf(before, own, statementCounters) === 0;
    return { adminId: adminId!, time: time!, foreign, own, isSettled, hasUnplacedClient };
  }

  #takeOwn(): Counts {
    for (const wire of this.#connections.wires()) this.#wires.add(wire);
    for (const wire of this.#wires) addCounts(this.#own, wire.takeCounts!(this.#admin.database)!);
    return new Map(this.#own);
  }
}
