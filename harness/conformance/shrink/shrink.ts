/**
 * Shrinks a failing event list: first whole nodes and fault kinds, then by delta debugging (Zeller and Hildebrandt
 * 2002), then one event at a time, then by simplifying events. The caller's test accepts a candidate only if it shows
 * the same failure, so the result never shows a different failure than the input.
 */
import type { Event } from '../../simulation/event.ts';

/** Runs a candidate. If it shows the same failure, returns the events that were applied, which may be fewer. */
export type Try = (events: readonly Event[]) => readonly Event[] | undefined;

/** Yields candidates that are no longer than the list. Each must be strictly simpler, or shrinking never ends. */
export type Simpler = (events: readonly Event[]) => Iterable<readonly Event[]>;

export interface Shrunk {
  readonly events: readonly Event[];
  readonly tries: number;
  /** No single event can be removed, and no simpler list fails. False if the tries or the time ran out first. */
  readonly minimal: boolean;
}

/** Shrinks `events`, which must fail, within `triesMax` tries and until `isOver`. The candidates of `coarse` are tried first. */
export function shrink(
  events: readonly Event[],
  again: Try,
  { coarse, simpler }: { readonly coarse: Simpler; readonly simpler: Simpler },
  triesMax: number,
  isOver: () => boolean = () => false,
): Shrunk {
  let tries = 0;
  const attempt: Try = (candidate) => {
    if (tries >= triesMax || isOver()) return undefined;
    tries += 1;
    return again(candidate);
  };
  let current = events;
  for (;;) {
    const without = removeWholes(current, attempt, coarse);
    const removed = removeOneByOne(removeChunks(without, attempt), attempt);
    const simplified = simplify(removed, attempt, simpler);
    if (simplified === removed)
      return { events: removed, tries, minimal: tries < triesMax && !isOver() };
    current = simplified;
  }
}

/** Applies coarse candidates while one still fails. Returns the same list if none does. */
function removeWholes(events: readonly Event[], attempt: Try, coarse: Simpler): readonly Event[] {
  let current = events;
  for (;;) {
    const failing = simplify(current, attempt, coarse);
    if (failing === current) return current;
    current = failing;
  }
}

/** Removes ever smaller chunks of events, like the complements of ddmin. */
function removeChunks(events: readonly Event[], attempt: Try): readonly Event[] {
  let current = events;
  for (let size = current.length >> 1; size > 1; ) {
    const shorter = firstShorter(current, size, attempt);
    if (shorter === undefined) size >>= 1;
    else {
      current = shorter;
      size = Math.min(size, current.length >> 1);
    }
  }
  return current;
}

function removeOneByOne(events: readonly Event[], attempt: Try): readonly Event[] {
  let current = events;
  for (;;) {
    const shorter = firstShorter(current, 1, attempt);
    if (shorter === undefined) return current;
    current = shorter;
  }
}

// Start at the end: late events are most often unnecessary, and later events depend on early ones.
function firstShorter(
  events: readonly Event[],
  size: number,
  attempt: Try,
): readonly Event[] | undefined {
  for (let end = events.length; end > 0; end -= size) {
    const start = Math.max(0, end - size);
    const shorter = attempt([...events.slice(0, start), ...events.slice(end)]);
    if (shorter !== undefined && shorter.length < events.length) return shorter;
  }
  return undefined;
}

/** The first simpler list that still fails, or the same list if there is none. */
function simplify(events: readonly Event[], attempt: Try, simpler: Simpler): readonly Event[] {
  for (const candidate of simpler(events)) {
    const failing = attempt(candidate);
    if (failing !== undefined && failing.length <= events.length) return failing;
  }
  return events;
}
