/**
 * Shrinks a failing event list: first whole nodes and fault kinds, then by delta debugging (Zeller
 * and Hildebrandt 2002) down to single events, then by simplifying events, and last by removing
 * several disturbances at once. The caller's test accepts a candidate only if it shows the same
 * failure, so the result never shows a different failure than the input.
 */
import type { Event } from '../../simulation/event.ts';

/**
 * Runs a candidate. If it shows the same failure, returns the events that were applied, which may
 * be fewer.
 */
export type Try = (events: readonly Event[]) => readonly Event[] | undefined;

/**
 * Yields candidates that are no longer than the list. Each must be strictly simpler, or shrinking
 * never ends.
 */
export type Simpler = (events: readonly Event[]) => Iterable<readonly Event[]>;

export interface Shrunk {
  readonly events: readonly Event[];
  readonly tries: number;
  /**
   * No single event can be removed, and no simpler list fails. False if the tries or the time ran
   * out first.
   */
  readonly minimal: boolean;
}

export interface Shrinkers {
  readonly coarse: Simpler;
  readonly simpler: Simpler;
  /**
   * Yields what may remain of the list without the events at these indexes. Default: the others.
   */
  readonly without?: Without;
}

export type Without = (events: readonly Event[], removed: readonly number[]) => ReturnType<Simpler>;

const plainly: Without = (events, removed) => [events.filter((_, at) => !removed.includes(at))];

/**
 * Shrinks `events`, which must fail, within `triesMax` tries and until `isOver`. The candidates of
 * `coarse` are tried first.
 */
export function shrink(
  events: readonly Event[],
  again: Try,
  { coarse, simpler, without = plainly }: Shrinkers,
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
  const remove: Remove = (list, removed) =>
    isSpent() ? undefined : firstOf(without(list, removed), list.length - 1);
  const simplified = (list: readonly Event[]) =>
    repeated(list, (each) => firstOf(simpler(each), each.length));
  let current = events;
  for (let before: typeof events | undefined; before !== current; ) {
    before = current;
    current = repeated(current, (list) => firstOf(coarse(list), list.length));
    for (let size = current.length >> 1; size > 1; size = Math.min(size, current.length) >> 1)
      current = withoutChunks(current, size, remove);
    current = repeated(current, (list) => {
      const shorter = withoutChunks(list, 1, remove);
      return shorter === list ? undefined : shorter;
    });
    current = simplified(current);
    if (current === before) current = withoutSeveral(current, remove) ?? current;
  }
  return { events: current, tries, minimal: !isSpent() };
}

/** The result of the first candidate that fails with at most `lengthMax` events. */
type FirstOf = (candidates: ReturnType<Simpler>, lengthMax: number) => ReturnType<Try>;

/** The shorter list, if it still fails without the events at these indexes. */
type Remove = (events: readonly Event[], removed: readonly number[]) => ReturnType<Try>;

function repeated(events: readonly Event[], improve: Try): readonly Event[] {
  let current = events;
  for (let next = improve(current); next !== undefined; next = improve(current)) current = next;
  return current;
}

const range = (from: number, to: number): readonly number[] =>
  Array.from({ length: to - from }, (_, at) => from + at);

/** One pass from the end: late events are most often unnecessary, and depend on the early ones. */
function withoutChunks(events: readonly Event[], size: number, remove: Remove): readonly Event[] {
  let current = events;
  for (let end = events.length; end > 0; end = Math.min(end - size, current.length))
    current = remove(current, range(Math.max(0, end - size), end)) ?? current;
  return current;
}

/** The events that only continue a causal chain. The others begin one. */
const continuing: readonly Event['type'][] = ['deliver', 'drop', 'duplicate', 'sync', 'elapse'];

/**
 * Some chains can only go together, such as a write and the one that undoes it, or two elections
 * that return to the first leader. This tries every two, and all that lies between their starts.
 */
function withoutSeveral(events: readonly Event[], remove: Remove): ReturnType<Try> {
  const starts = range(0, events.length).filter(
    (at) => !continuing.includes(events[at]?.type as Event['type']),
  );
  for (let distance = 1; distance < starts.length; distance++)
    for (let at = starts.length - 1; at >= distance; at--) {
      const [first, last] = [starts[at - distance], starts[at]] as [number, number];
      const shorter = remove(events, [first, last]) ?? remove(events, range(first, last));
      if (shorter !== undefined) return shorter;
    }
  return undefined;
}
