/**
 * Copies a large map to another node in batches, while the map is in use. The receiver keeps a
 * cursor: the first piece of the map (collections/large-map.ts) that it lacks. It asks for the
 * batch at its cursor, stores that batch and the new cursor atomically, and asks again. The sender
 * keeps no state, so either side may crash.
 *
 * Flow control is stop-and-wait. Only the batch at the cursor is accepted, and only an accepted
 * batch or a timeout causes a request. If a duplicate caused one too, each retransmission would
 * start another stream (the Sorcerer's Apprentice bug, RFC 1123 4.2.3.1). Writes behind the cursor
 * are not copied: the protocol must send them by other means.
 */
import { type LargeMap, pieces } from './collections/large-map.ts';

export interface Batch<T> {
  /** The cursor that was asked for. */
  readonly from: number;
  /** The cursor after this batch. */
  readonly to: number;
  readonly entries: readonly (readonly [key: string, value: T])[];
}

export interface BatchOptions<T> {
  /** A batch ends with the piece in which it reaches this many entries. At least 1. */
  readonly size: number;
  /** Selects the entries to copy; by default all. */
  readonly filter?: (entry: readonly [key: string, value: T]) => boolean;
}

/** The sender's part: the batch at the cursor `from`. A copy starts at 0. */
export function readBatch<T>(
  map: LargeMap<T>,
  from: number,
  { size, filter }: BatchOptions<T>,
): Batch<T> {
  const entries: (readonly [string, T])[] = [];
  let to = from;
  for (; !isCopyComplete(to) && entries.length < size; to++)
    for (const entry of map.get(to) ?? []) if (filter?.(entry) ?? true) entries.push(entry);
  return { from, to, entries };
}

/**
 * The receiver's part: whether to store this batch. Any other is a duplicate or is late, and must
 * cause no request.
 */
export function isNextBatch(cursor: number, { from }: Pick<Batch<unknown>, 'from'>): boolean {
  return from === cursor;
}

export function isCopyComplete(cursor: number): boolean {
  return cursor >= pieces;
}
