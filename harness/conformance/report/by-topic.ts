/**
 * The order of protocols in every table: by topic, then by name. Protocols without a topic come
 * last.
 */
import type { ProtocolResult } from '../result/verify-result.ts';

type Listed = Pick<ProtocolResult, 'name' | 'topic'>;

export function byTopic<Protocol extends Listed>(
  protocols: readonly Protocol[],
): readonly Protocol[] {
  return [...protocols].sort(
    (one, other) =>
      Number(one.topic === undefined) - Number(other.topic === undefined) ||
      compared(one.topic ?? '', other.topic ?? '') ||
      compared(one.name, other.name),
  );
}

/** Compares independently of the locale. */
function compared(one: string, other: string): number {
  return one < other ? -1 : one > other ? 1 : 0;
}
