/** Lockstep's own connection to MySQL or MariaDB, and what it asks about the server's sessions. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Connection } from 'mysql2/promise';
import type { Address } from '../network.ts';
import { driverModules } from './drivers.ts';

/** Every value is text. */
export type Rows = readonly (readonly (string | null)[])[];

type Waiting = 'no' | 'probably' | 'certainly';

/** A thread is still listed as waiting for a moment after it got its lock. */
const wakeMillis = 10;
/**
 * In seconds. Lockstep's statements must not wait for ever for a transaction that was left open.
 */
const lockTimeouts = 'set lock_wait_timeout = 10, innodb_lock_wait_timeout = 10';
const lockStates = /^(Waiting for .*lock|User lock)$/i;

/** A column that is selected under this name comes as hexadecimal text. */
export const bytesColumn = 'lockstep_bytes';

export const quoted = (name: string): string => `\`${name.replaceAll('`', '``')}\``;

export class MysqlAdmin {
  readonly address: Address;
  readonly database: string;
  readonly #require = driverModules('mysql2', 'MySQL');
  readonly #url: URL;
  readonly #setup: string;
  #connection: Promise<Connection> | undefined;
  /** Without the privilege PROCESS, InnoDB tells only how many statements wait. */
  #seesTransactions = true;

  /** `setup` runs on each new connection. */
  constructor(url: string, setup = 'do 0') {
    this.#url = new URL(url);
    this.#setup = setup;
    const { hostname, port, pathname, searchParams } = this.#url;
    const path = searchParams.get('socketPath') ?? searchParams.get('socket');
    this.address = path
      ? { host: 'localhost', port: path }
      : { host: hostname.replace(/[[\]]/g, ''), port: `tcp ${port || 3306}` };
    this.database = decodeURIComponent(pathname.slice(1));
    if (this.database === '') throw new TypeError('The URL of MySQL must name a database.');
  }

  /** The rows of each statement. */
  async all(sql: string): Promise<readonly Rows[]> {
    this.#connection ??= this.#connect();
    const [rows, fields] = await (await this.#connection).query<never>(sql);
    const isSingle = fields?.[0] !== undefined && !Array.isArray(fields[0]);
    return isSingle || !Array.isArray(rows) ? [rows] : rows;
  }

  async rows(sql: string): Promise<Rows> {
    return (await this.all(sql))[0]!;
  }

  /** Those of the connections to the database that the user may see. 0 stands for a Unix socket. */
  async clientPorts(): Promise<readonly number[]> {
    const hosts = await this.rows(
      'select host from information_schema.processlist where db = database()',
    );
    return hosts.map(([host]) => Number(/:(\d+)$/.exec(host ?? '')?.[1] ?? 0));
  }

  /**
   * Whether each connection waits for a lock. Those that are `closed` may not have released theirs
   * yet.
   */
  async areWaiting(ids: readonly number[], closed: readonly number[] = []): Promise<boolean> {
    const first = await this.#waits(ids, closed);
    if (first !== 'probably') return first === 'certainly';
    await sleep(wakeMillis);
    return (await this.#waits(ids, closed)) !== 'no';
  }

  /** The next query connects again. */
  async close(): Promise<void> {
    const connection = this.#connection;
    this.#connection = undefined;
    await connection?.then((one) => one.end()).catch(() => {});
  }

  async #connect(): Promise<Connection> {
    const driver: typeof import('mysql2/promise') = this.#require('mysql2/promise');
    const { host, port } = this.address;
    const connection = await driver.createConnection({
      ...(port.startsWith('tcp ') ? { host, port: Number(port.slice(4)) } : { socketPath: port }),
      user: decodeURIComponent(this.#url.username),
      password: decodeURIComponent(this.#url.password),
      database: this.database,
      ...(this.#url.searchParams.get('allowPublicKeyRetrieval') === 'true' && {
        allowPublicKeyRetrieval: true,
      }),
      charset: 'utf8mb4_general_ci',
      multipleStatements: true,
      rowsAsArray: true,
      typeCast: (field) =>
        (field.name === bytesColumn
          ? field.buffer()?.toString('hex').toUpperCase()
          : field.buffer()?.toString()) ?? null,
    });
    connection.on('error', () => {});
    await connection.query(`${lockTimeouts}; ${this.#setup}`);
    return connection;
  }

  async #waits(ids: readonly number[], closed: readonly number[]): Promise<Waiting> {
    const threads = await this.rows('select id, state from information_schema.processlist');
    const states = new Map(threads.map(([id, state]) => [Number(id), state ?? '']));
    if (closed.some((id) => states.has(id)) || !ids.every((id) => states.has(id))) return 'no';
    const others = ids.filter((id) => !lockStates.test(states.get(id)!));
    const forRows = others.length > 0 ? await this.#waitForRows(others) : 'probably';
    // Several waiters may be in a deadlock, which the server is about to end.
    return forRows === 'certainly' && ids.length > 1 ? 'probably' : forRows;
  }

  /** The table innodb_trx is a cache, which is not refreshed while somebody keeps reading it. */
  async #waitForRows(ids: readonly number[]): Promise<Waiting> {
    const status = this.#seesTransactions
      ? await this.rows('show engine innodb status').catch(() => undefined)
      : undefined;
    this.#seesTransactions = status !== undefined;
    const listed = String(status?.[0]?.[2]).split('\n---TRANSACTION').slice(1);
    const threadOf = (one: string): number => Number(/^\w+ thread id (\d+)/m.exec(one)?.[1]);
    const waiting = listed.filter((one) => /^LOCK WAIT /m.test(one)).map(threadOf);
    const unknown = ids.filter((id) => !waiting.includes(id));
    if (unknown.length === 0) return 'certainly';
    if (listed.some((one) => unknown.includes(threadOf(one)))) return 'no';
    // MySQL does not list a transaction that has only read, even if it waits for a shared lock.
    const [count] = await this.rows("show global status like 'Innodb_row_lock_current_waits'");
    return Number(count?.[1]) >= waiting.length + unknown.length ? 'probably' : 'no';
  }
}
