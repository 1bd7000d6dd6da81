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
  const isSpent = (): boolean => tries >= triesMax || isOver();
  const firstOf: FirstOf = (candidates, lengthMax) => {
    // Making a candidate can cost as much as trying it, so none is made once the budget is spent.
    if (isSpent()) return undefined;
    for (const candidate of candidates) {
      tries += 1;
      const failing = again(candidate);
      if (failing !== undefined && failing.length <= lengthMax) return failing;
      if (isSpent()) break;
    }
    return undefined;
  };
  let current = events;
  for (;;) {
    const without = repeated(current, (list) => firstOf(coarse(list), list.length));
    const removed = repeated(removeChunks(without, firstOf), (list) =>
      firstOf(withoutChunk(list, 1), list.length - 1),
    );
    const simplified = firstOf(simpler(removed), removed.length);
    if (simplified === undefined) return { events: removed, tries, minimal: !isSpent() };
    current = simplified;
  }
}

/** The result of the first candidate that fails with at most `lengthMax` events. */
type FirstOf = (candidates: ReturnType<Simpler>, lengthMax: number) => ReturnType<Try>;

function repeated(events: readonly Event[], improve: Try): readonly Event[] {
  let current = events;
  for (let next = improve(current); next !== undefined; next = improve(current)) current = next;
  return current;
}

/** Removes ever smaller chunks of events, like the complements of ddmin. */
function removeChunks(events: readonly Event[], firstOf: FirstOf): readonly Event[] {
  let current = events;
  for (let size = current.length >> 1; size > 1; ) {
    const shorter = firstOf(withoutChunk(current, size), current.length - 1);
    if (shorter === undefined) size >>= 1;
    else {
      current = shorter;
      size = Math.min(size, current.length >> 1);
    }
  }
  return current;
}

// Start at the end: late events are most often unnecessary, and later events depend on early ones.
function* withoutChunk(events: readonly Event[], size: number): Iterable<readonly Event[]> {
  for (let end = events.length; end > 0; end -= size)
    yield [...events.slice(0, Math.max(0, end - size)), ...events.slice(end)];
}
