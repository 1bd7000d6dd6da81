/**
 * A folder's timeline lists the node's starts, and how many durable writes the folder held at the
 * end of each. Peers remember the latest position that the node has announced. A node announces
 * only what is durable, so that position is on its timeline after any crash. It is not on the
 * timeline of an older copy, however often the copy starts or writes, because each start has a
 * random ID.
 */
import { randomBytes } from 'node:crypto';

export interface Position {
  /** The number of a start, from 1 on. */
  readonly start: number;
  readonly id: string;
  /** The records and syncs of the folder's whole life. */
  readonly writes: number;
  /** Where the folder was at that start (folder-place.ts). Versions up to 0.3.0 recorded none. */
  readonly place?: string | undefined;
}

/** The last position of each recent start, oldest first. */
export type Timeline = readonly Position[];

const startsMax = 64;

/** The timeline whose last start has reached this number of writes. */
export function withWrites(timeline: Timeline, writes: number): Timeline {
  const last = timeline.at(-1);
  return last === undefined ? timeline : timeline.with(-1, { ...last, writes });
}

export function withNewStart(timeline: Timeline, writes: number, place?: string): Timeline {
  const start = (timeline.at(-1)?.start ?? 0) + 1;
  const next = { start, id: randomBytes(8).toString('hex'), writes, place };
  return [...withWrites(timeline, writes), next].slice(-startsMax);
}

/**
 * Whether the folder has been at this position. Before the recent starts, only the number of writes
 * can be compared.
 */
export function hasReached(timeline: Timeline, { start, id, writes }: Position): boolean {
  const own = timeline.find((each) => each.start >= start);
  return own !== undefined && own.writes >= writes && (own.start > start || own.id === id);
}

/** Whether the folder was copied or moved just before its last start. */
export function isNewCopy(timeline: Timeline): boolean {
  const before = timeline.at(-2)?.place;
  return before !== undefined && before !== timeline.at(-1)?.place;
}

export function isTimeline(value: unknown): value is Timeline {
  const isPosition = (each: Partial<Position> | null): boolean =>
    typeof each?.id === 'string' && [each.start, each.writes].every(Number.isSafeInteger);
  return Array.isArray(value) && value.every(isPosition);
}
