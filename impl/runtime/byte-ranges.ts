/** Ranges of a file's bytes, and their checksums. */
import { crc32 } from 'node:zlib';

/** From the first offset up to, but not including, the second. */
export type Range = readonly [from: number, to: number, ...rest: number[]];
export type Checksum = readonly [from: number, to: number, crc: number];

/** No checksum crosses a multiple of this, so a change of a large file reads little of it again. */
const blockBytes = 2 ** 18;

export function overlaps([from, to]: Range, [start, end]: Range): boolean {
  return Math.max(from, start) < Math.min(to, end);
}

export function subtracted(ranges: readonly Range[], cut: Range): Range[] {
  return ranges.flatMap((range) => {
    if (!overlaps(range, cut)) return [range];
    const rest: Range[] = [
      [range[0], cut[0]],
      [cut[1], range[1]],
    ];
    return rest.filter(([from, to]) => from < to);
  });
}

/** The same bytes as few, sorted ranges. */
export function merged(ranges: readonly Range[]): Range[] {
  const all: [number, number][] = [];
  for (const [from, to] of ranges.toSorted(([one], [other]) => one - other)) {
    const last = all.at(-1);
    if (last !== undefined && from <= last[1]) last[1] = Math.max(last[1], to);
    else all.push([from, to]);
  }
  return all;
}

/**
 * Checksums that cover exactly these ranges. The bytes of a `known` one are not read again if it
 * begins a new one.
 */
export function checksumsOf(
  ranges: readonly Range[],
  known: readonly Checksum[],
  read: (range: Range) => Buffer,
): readonly Checksum[] {
  const byStart = new Map(known.map((sum) => [sum[0], sum]));
  const sums: Checksum[] = [];
  for (const [start, end] of merged(ranges)) {
    for (let from = start; from < end; ) {
      const to = Math.min(end, from - (from % blockBytes) + blockBytes);
      const prefix = byStart.get(from);
      const [, done, crc] = prefix !== undefined && prefix[1] <= to ? prefix : [from, from, 0];
      sums.push([from, to, done === to ? crc : crc32(read([done, to]), crc)]);
      from = to;
    }
  }
  return sums;
}

/** How a file differs from its checksums, as in `is missing`; undefined if it does not. */
export function damageOf(bytes: Buffer | undefined, sums: readonly Checksum[]): string | undefined {
  if (bytes === undefined) return 'is missing';
  const size = sums.at(-1)?.[1] ?? 0;
  if (bytes.length < size) return `is too short: it has ${bytes.length} of ${size} bytes`;
  const bad = sums.find(([from, to, crc]) => crc32(bytes.subarray(from, to)) !== crc);
  return bad && `is corrupt between bytes ${bad[0]} and ${bad[1]}`;
}
