/** What a primary keeps in memory. All of it comes from the log, or is told again by the backups. */
import type { Store } from '../chain-replication/store.ts';
import { mapValues, withEntry } from '../lib/collections/sorted-map.ts';
import type { NodeId } from '../protocol.ts';
import { type Log, lengthOf, storeAt } from './log.ts';

export interface Serving {
  /** Of each client: the number of its last request in the log. */
  readonly latest: ReadonlyMap<NodeId, number>;
  /** So much of this log each backup has said to have. */
  readonly held: ReadonlyMap<NodeId, number>;
  /** So many entries are done: their clients may have been answered, and `store` is what they have made. */
  readonly acked: number;
  readonly store: Store;
  /** For each backup, the beats since its last answer, up to a limit. Absent: none. */
  readonly silentBeats: ReadonlyMap<NodeId, number>;
  /** The backups that were sent a snapshot or many entries, and have confirmed nothing since. */
  readonly transfers: ReadonlyMap<NodeId, Transfer>;
}

/** In beats: how long to wait before sending again, and how much of that is left. */
interface Transfer {
  readonly timeout: number;
  readonly left: number;
}

const [timeoutBeatsMin, timeoutBeatsMax] = [3, 24];

/** Notes a large message to a backup. Undefined while an earlier one may still be under way; the timeout doubles each time. */
export function transferTo(serving: Serving, backup: NodeId): Serving | undefined {
  const last = serving.transfers.get(backup);
  if (last !== undefined && last.left > 0) return undefined;
  const timeout =
    last === undefined ? timeoutBeatsMin : Math.min(2 * last.timeout, timeoutBeatsMax);
  return {
    ...serving,
    transfers: withEntry(serving.transfers, backup, { timeout, left: timeout }),
  };
}

export function transfersAfterBeat({ transfers }: Serving): Serving['transfers'] {
  return mapValues(transfers, ({ timeout, left }) => ({ timeout, left: Math.max(0, left - 1) }));
}

export function serve(log: Log): Serving {
  const { start } = log;
  const { sessions } = storeAt(log, lengthOf(log), start);
  const latest = mapValues(sessions, ({ number }) => number);
  return {
    latest,
    held: new Map(),
    acked: start.length,
    store: start.store,
    silentBeats: new Map(),
    transfers: new Map(),
  };
}

/** The store is that of the first `acked` entries. */
export function advance(serving: Serving, log: Log, acked: number): Serving {
  const { acked: length, store } = serving;
  return { ...serving, acked, store: storeAt(log, acked, { length, store }) };
}
