/**
 * The packet numbers that have arrived, as ranges (RFC 9000, section 13.2.3). They detect
 * duplicates, and fill ACK frames.
 */
import type { Range } from './packet.ts';

export interface Arrived {
  /** Ascending, with a gap between each two. */
  readonly ranges: readonly Range[];
  /**
   * The end of the last range that was forgotten. A packet up to it may be a duplicate, and is
   * discarded.
   */
  readonly forgotten: number;
}

export function contains(ranges: readonly Range[], number: number): boolean {
  return ranges.some(([low, high]) => low <= number && number <= high);
}

export function largestOf(ranges: readonly Range[]): number {
  return ranges.at(-1)?.[1] ?? 0;
}

export function isNew({ ranges, forgotten }: Arrived, number: number): boolean {
  return number > forgotten && !contains(ranges, number);
}

/** Adds a new number. Beyond `rangesMax`, the lowest range is forgotten. */
export function withNumber(arrived: Arrived, number: number, rangesMax: number): Arrived {
  const low = arrived.ranges.find(([, end]) => end === number - 1)?.[0] ?? number;
  const high = arrived.ranges.find(([start]) => start === number + 1)?.[1] ?? number;
  const ranges: readonly Range[] = [
    ...arrived.ranges.filter(([, end]) => end < low),
    [low, high],
    ...arrived.ranges.filter(([start]) => start > high),
  ];
  if (ranges.length <= rangesMax) return { ...arrived, ranges };
  return { ranges: ranges.slice(1), forgotten: largestOf(ranges.slice(0, 1)) };
}
