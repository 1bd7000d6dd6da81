/**
 * A server's deduplication table: the last request that it executed for each client. A client has
 * one open request and its numbers only increase (retrying-client.ts), so one entry for each client
 * gives at-most-once execution. The entry must become durable, or be replicated, atomically with
 * the effect of the request.
 */
import type { NodeId } from '../../protocol.ts';
import { withEntry } from '../collections/sorted-map.ts';

/** A request number alone, or with whatever the server needs to repeat its reply. */
export type TableEntry = number | { readonly number: number };

export type RequestTable<Entry extends TableEntry = number> = ReadonlyMap<NodeId, Entry>;

/**
 * - `new`: execute the request.
 * - `duplicate`: it is the last one executed. Repeat the reply.
 * - `stale`: the client has moved on. Do not execute it, and do not claim that it was executed: it
 *   may have been abandoned.
 */
export type RequestStatus = 'new' | 'duplicate' | 'stale';

/** Lookups need only `get`, so they work on any kind of map. */
interface Lookup {
  get(client: NodeId): TableEntry | undefined;
}

const numberOf = (entry: TableEntry): number => (typeof entry === 'number' ? entry : entry.number);

export function requestStatus(table: Lookup, client: NodeId, number: number): RequestStatus {
  const last = numberOf(table.get(client) ?? 0);
  if (number > last) return 'new';
  return number === last ? 'duplicate' : 'stale';
}

export function isNewRequest(table: Lookup, client: NodeId, number: number): boolean {
  return requestStatus(table, client, number) === 'new';
}

/**
 * Records a request as executed. An entry never replaces a later one, so a log may be replayed over
 * a snapshot.
 */
export function recordRequest<Entry extends TableEntry>(
  table: RequestTable<Entry>,
  client: NodeId,
  entry: Entry,
): RequestTable<Entry> {
  return isNewRequest(table, client, numberOf(entry)) ? withEntry(table, client, entry) : table;
}
