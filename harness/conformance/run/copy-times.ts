/**
 * Keeps one time for each copy of a message in flight. Equal copies are one object, and the oldest
 * leaves first.
 */
import type { Envelope } from '../../../impl/protocol.ts';

export type CopyTimes = ReadonlyMap<Envelope, readonly number[]>;

/**
 * The times of the copies that are in flight now. `timeOfNew` is called for each copy that `known`
 * lacks.
 */
export function copyTimes(
  known: CopyTimes,
  inFlight: readonly Envelope[],
  timeOfNew: () => number,
): CopyTimes {
  const counts = new Map<Envelope, number>();
  for (const message of inFlight) counts.set(message, (counts.get(message) ?? 0) + 1);
  const times = new Map<Envelope, readonly number[]>();
  for (const [message, count] of counts) {
    const kept = (known.get(message) ?? []).slice(-count);
    while (kept.length < count) kept.push(timeOfNew());
    times.set(message, kept);
  }
  return times;
}
