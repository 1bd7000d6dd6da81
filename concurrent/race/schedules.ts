/**
 * The schedules of a pair, those with few preemptions first (Musuvathi and Qadeer 2007). They are
 * not random, so a command finds the same race again.
 */

/** The first or the second request. */
export type Side = 0 | 1;

/** Who takes each step, if it can. After the last entry, that request goes on to its end. */
export type Schedule = readonly Side[];

const schedulesMax = 40;

const steps = (side: Side, count: number): Side[] => Array<Side>(count).fill(side);
const below = (end: number): number[] =>
  Array.from({ length: Math.max(0, end - 1) }, (_, at) => at + 1);

/** At most `count` of the items, evenly spaced. */
function spread<T>(items: readonly T[], count: number): readonly T[] {
  const stride = Math.max(1, items.length / Math.max(count, 1));
  const length = Math.max(0, Math.min(count, items.length));
  return Array.from({ length }, (_, at) => items[Math.floor(at * stride)]!);
}

/** `lengths`: the steps that each request takes alone. Twins need no mirrored schedules. */
export function schedulesFor(lengths: readonly number[], areTwins: boolean): readonly Schedule[] {
  const starts: readonly (readonly [Side, Side])[] = areTwins
    ? [[0, 1]]
    : [
        [0, 1],
        [1, 0],
      ];
  const pointsOf = (side: Side): readonly number[] => spread(below(lengths[side]!), schedulesMax);
  const alternating = starts.map((pair) =>
    Array(Math.max(...lengths))
      .fill(pair)
      .flat(),
  );
  const once = starts.flatMap(([one, other]) =>
    pointsOf(one).map((count) => [...steps(one, count), other]),
  );
  const twice = starts.flatMap(([one, other]) =>
    pointsOf(one).flatMap((count) =>
      pointsOf(other).map((more) => [...steps(one, count), ...steps(other, more), one]),
    ),
  );
  const first = [...alternating, ...spread(once, schedulesMax - alternating.length)];
  return [...first, ...spread(twice, schedulesMax - first.length)];
}
