/**
 * Learns how many rows one connection of the service has written to each table. The server keeps
 * those counts in the connection, and *flushes* them into its shared counters between transactions,
 * at most once a second, and when the connection closes. A query of Lockstep's own reads the counts
 * and forces a flush before the server would flush them unread. That needs PostgreSQL 15.
 */
import {
  encode,
  extendedQuery,
  stringsOf,
  sync,
  typeOf,
} from '../../services/databases/postgres-messages.ts';
import { server } from '../../services/databases/postgres-protocol.ts';
import type { Counts } from './adapter.ts';
import { firstUserOid } from './postgres-checksums.ts';

/** The server's PGSTAT_MIN_INTERVAL and PGSTAT_IDLE_INTERVAL, less a margin. */
const busyMillis = 950;
const idleMillis = 9000;
/** A flush that is older than this is renewed before the next transaction. */
const renewalMillis = 200;
export const versionMin = 15;
const parameterStatus = 'S';
/** Where the value of a DataRow with one column begins. */
const valueAt = 11;

export const rowsWritten = (prefix: string): string =>
  ['inserted', 'updated', 'deleted'].map((kind) => `${prefix}_tuples_${kind}(oid)`).join(' + ');

const name = 'lockstep_flush';
const query = `select json_build_array(pg_backend_pid(), json_object_agg(oid, n), pg_stat_force_next_flush()::text)
  from (select oid, ${rowsWritten('pg_stat_get_xact')} from pg_class where oid >= ${firstUserOid}) t (oid, n) where n > 0`;
/** The statement has a name, so that the client's unnamed statement stays prepared. */
const request = [...extendedQuery(query, name), encode('C', `S${name}\0`), sync];

export class RowCounter {
  /** Whether the server's next messages answer `flush`. */
  isFlushing = false;
  #isSupported = false;
  #flushedAt = performance.now();
  /** Whether a statement has run since the last flush. */
  #isUsed = false;
  /** The counts that were read since the last `take`, or undefined if some may have been missed. */
  #counts: Map<string, number> | undefined = new Map();
  #hasAnswer = false;

  /** Whether the server may flush by itself soon. */
  get isDue(): boolean {
    return this.#age > renewalMillis;
  }

  get isUsed(): boolean {
    return this.#isUsed;
  }

  get #age(): number {
    return performance.now() - this.#flushedAt;
  }

  noteStatement(): void {
    this.#isUsed = true;
  }

  /** The messages for the server, which must be between transactions. */
  flush(): readonly Buffer[] {
    if (!this.#isSupported) return [];
    if (this.#isUsed && this.#age > idleMillis) this.#counts = undefined;
    this.#flushedAt = performance.now();
    this.isFlushing = true;
    this.#isUsed = false;
    this.#hasAnswer = false;
    return request;
  }

  /** Notes a message of the server. `id` is the number that the connection was given at login. */
  received(message: Buffer, id: number): void {
    const type = typeOf(message);
    if (type === parameterStatus) {
      const [parameter, value = ''] = stringsOf(message);
      if (parameter === 'server_version')
        this.#isSupported = Number.parseInt(value, 10) >= versionMin;
    }
    if (type === server.dataRow && this.isFlushing) this.#add(message, id);
    if (type !== server.readyForQuery) return;
    const isMissed = this.isFlushing ? !this.#hasAnswer : this.#isUsed && this.#age > busyMillis;
    if (isMissed) this.#counts = undefined;
    this.isFlushing = false;
  }

  /** The rows that were written since the last call, or undefined if they are not known. */
  take(): Counts | undefined {
    const counts = this.#counts;
    this.#counts = new Map();
    return this.#isUsed || this.isFlushing ? undefined : counts;
  }

  #add(row: Buffer, id: number): void {
    const [pid, counts] = JSON.parse(row.toString('utf8', valueAt));
    // Behind a pooler, the ids differ, and the answer may be that of another connection.
    this.#hasAnswer = pid === id;
    for (const [oid, count] of Object.entries<number>(counts ?? {}))
      this.#counts?.set(oid, (this.#counts.get(oid) ?? 0) + count);
  }
}
