/**
 * A primary's volatile state. After a restart it is rebuilt from the log and from the backups'
 * answers.
 */
import type { Store } from '../chain-replication/store.ts';
import { mapValues, withEntry } from '../lib/collections/sorted-map.ts';
import type { NodeId } from '../protocol.ts';
import { type Log, lengthOf, storeAt } from './log.ts';

export interface Serving {
  /** The number of each client's last request in the log. */
  readonly latest: ReadonlyMap<NodeId, number>;
  /** The length of this log that each backup has confirmed. */
  readonly held: ReadonlyMap<NodeId, number>;
  /** The number of acknowledged entries. `store` is their result. */
  readonly acked: number;
  readonly store: Store;
  /**
   * No later entry has been safe. It starts at the end of the log, because earlier confirmations
   * are forgotten.
   */
  readonly highWatermark: number;
  /** For each backup, the heartbeats since its last answer, up to a limit. Absent means 0. */
  readonly silentBeats: ReadonlyMap<NodeId, number>;
  /** For each backup, where the last retransmission since the heartbeat ended. */
  readonly resent: ReadonlyMap<NodeId, number>;
  /** The backups that were sent a snapshot or many entries, and have confirmed nothing since. */
  readonly transfers: ReadonlyMap<NodeId, Transfer>;
  /** Set while a change of the in-sync set waits for a replica that lags. */
  readonly catchUp: CatchUp | null;
}

/** A round of catching up: see in-sync.ts. */
export interface CatchUp {
  /** The high watermark at its start. */
  readonly goal: number;
  /** The heartbeats since then. */
  readonly beats: number;
  /** In the final round the high watermark stands still. */
  readonly isFinal: boolean;
}

/** The retransmission timeout and its remainder, in heartbeats. */
interface Transfer {
  readonly timeout: number;
  readonly left: number;
}

const timeoutBeatsMin = 3;
const timeoutBeatsMax = 24;

/**
 * Records a large message to a backup. Returns undefined while an earlier one may be in flight. The
 * timeout doubles each time.
 */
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

/** A backup is silent when it has not answered this many heartbeats. */
export const silentBeatsMax = 3;

export function isSilent({ silentBeats }: Serving, backup: NodeId): boolean {
  return silentBeats.get(backup) === silentBeatsMax;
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
    highWatermark: lengthOf(log),
    silentBeats: new Map(),
    resent: new Map(),
    transfers: new Map(),
    catchUp: null,
  };
}

/** Executes the entries up to `acked`. */
export function advance(serving: Serving, log: Log, acked: number): Serving {
  const { acked: length, store } = serving;
  return { ...serving, acked, store: storeAt(log, acked, { length, store }) };
}
