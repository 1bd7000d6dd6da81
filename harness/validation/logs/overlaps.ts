/**
 * Finds the events that two files of one log both have, as after a rotation by copying or a
 * repeated download.
 */
import type { LogFile, StoredEvent } from './log-file.ts';

interface Overlap {
  /** The first `length` events of `copy` are also in `original`. */
  readonly copy: LogFile;
  readonly original: LogFile;
  readonly length: number;
}

export function overlapsOf(files: readonly LogFile[]): readonly Overlap[] {
  return files.flatMap((a, i) =>
    files.slice(i + 1).flatMap((b) => overlapOf(a, b) ?? overlapOf(b, a) ?? []),
  );
}

/**
 * The common events must reach the end of one file. Without times, equal events are no sign of a
 * copy.
 */
function overlapOf(original: LogFile, copy: LogFile): Overlap | undefined {
  const { first, last } = original;
  if (first === undefined || last === undefined || copy.first === undefined) return undefined;
  const isOutside = copy.first.nanos < first.nanos || copy.first.nanos > last.nanos;
  if (isOutside && original.backwardSteps === 0) return undefined;
  const older = original.events();
  const newer = copy.events();
  for (let start = 0; start < older.length; start++) {
    const length = Math.min(older.length - start, newer.length);
    let equal = 0;
    while (equal < length && contentOf(older.at(start + equal)) === contentOf(newer.at(equal)))
      equal++;
    if (equal === length) return { copy, original, length };
  }
  return undefined;
}

function contentOf(event: StoredEvent | undefined): string {
  return JSON.stringify({ ...event, file: 0, line: 0 });
}
