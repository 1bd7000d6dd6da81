/**
 * Marzullo's algorithm (Marzullo and Owicki 1983; RFC 5905, section 11.2.1): one interval that
 * contains the true time, from several of which some may be wrong. An average would not do, because
 * one falseticker can move it by any amount.
 */

/** Both ends are included. */
export interface Interval {
  readonly earliest: number;
  readonly latest: number;
}

/**
 * The smallest interval around all points that lie in all but `falsetickersMax` of the intervals.
 * The true time is such a point. Undefined unless more than `falsetickersMax` intervals share a
 * point, because otherwise a falseticker could widen the result without limit.
 */
export function intersection(
  intervals: readonly Interval[],
  falsetickersMax: number,
): Interval | undefined {
  if (coveredBy(intervals, falsetickersMax + 1) === undefined) return undefined;
  return coveredBy(intervals, intervals.length - falsetickersMax);
}

/**
 * Sweeps over the ends in order, and counts the open intervals. At equal times a start comes before
 * an end.
 */
function coveredBy(intervals: readonly Interval[], count: number): Interval | undefined {
  const edges = intervals
    .flatMap(({ earliest, latest }) => [
      { at: earliest, change: 1 },
      { at: latest, change: -1 },
    ])
    .sort((one, other) => one.at - other.at || other.change - one.change);
  let open = 0;
  let covered: Interval | undefined;
  for (const { at, change } of edges) {
    if (open >= count || open + change >= count) {
      covered = { earliest: covered?.earliest ?? at, latest: at };
    }
    open += change;
  }
  return covered;
}
