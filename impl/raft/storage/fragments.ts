/**
 * Records that span frames of the write-ahead log, as in LevelDB's log format. A record that fits
 * is the content of one frame. A longer one is cut into fragments, each after a byte that says
 * whether more follow. A record counts only if its last fragment is there, so a crash keeps it
 * whole or not at all.
 */
import type { Bytes, StorageEffect } from '../../protocol.ts';
import {
  append,
  capacity,
  entryAt,
  type Log,
  type LogOptions,
  type LogStep,
  type Lsn,
  type Ring,
  recordBytesMax,
} from '../../write-ahead-log/log.ts';

/** A record is a CBOR list, which begins with neither of these. */
const moreFollow = '\x01';
const lastFragment = '\x02';

/**
 * A record takes half of the ring at most: a checkpoint frees the ring when it is half full, so
 * each record gets its room.
 */
export function spanningBytesMax(ring: Ring): number {
  return Math.max(1, Math.floor(capacity(ring) / 2)) * (recordBytesMax(ring) - 1);
}

function fragmentsOf(ring: Ring, record: Bytes): readonly Bytes[] {
  const size = recordBytesMax(ring) - 1;
  if (record.length <= size + 1) return [record];
  const count = Math.ceil(record.length / size);
  return Array.from({ length: count }, (_, index) => {
    const mark = index === count - 1 ? lastFragment : moreFollow;
    return mark + record.slice(index * size, (index + 1) * size);
  });
}

/** Undefined while the ring has no room for all of the record. */
export function appendRecord(
  options: LogOptions<Bytes>,
  before: Log<Bytes>,
  record: Bytes,
): LogStep<Bytes> | undefined {
  const fragments = fragmentsOf(options, record);
  if (before.entries.length + fragments.length > capacity(options)) return undefined;
  let log = before;
  const effects: StorageEffect[] = [];
  for (const fragment of fragments) {
    const step = append(options, log, fragment) as LogStep<Bytes>;
    log = step.log;
    effects.push(...step.effects);
  }
  return { log, effects };
}

/** The complete records, oldest first. */
export function recordsIn({ entries }: Log<Bytes>): readonly Bytes[] {
  const records: Bytes[] = [];
  let begun = '';
  for (const frame of entries) {
    if (frame[0] === moreFollow) begun += frame.slice(1);
    else {
      records.push(frame[0] === lastFragment ? begun + frame.slice(1) : frame);
      begun = '';
    }
  }
  return records;
}

/**
 * The last frame of the last record that is durable as a whole. A sync may end in the middle of a
 * record.
 */
export function syncedRecordEnd(log: Log<Bytes>): Lsn {
  let lsn = log.synced;
  while (entryAt(log, lsn)?.[0] === moreFollow) lsn--;
  return lsn;
}
