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

/** For each request alone: whether each of its steps changes rows or locks. */
type Writes = readonly (readonly boolean[])[];

/** Equal for schedules that differ only in the order of reads: where each write falls. */
function effectOf(schedule: Schedule, writes: Writes): string {
  const taken = [0, 0];
  const positions: number[][] = [[], []];
  for (let step = 0; step < writes[0]!.length + writes[1]!.length; step++) {
    const wanted = schedule[step] ?? schedule.at(-1)!;
    const side = taken[wanted]! < writes[wanted]!.length ? wanted : 1 - wanted;
    if (writes[side]![taken[side]!++]) positions[side]!.push(taken[1 - side]!);
  }
  return positions.join('|');
}

/** Twins need no mirrored schedules. There is always at least one. */
export function schedulesFor(writes: Writes, areTwins: boolean): readonly Schedule[] {
  const starts = (areTwins ? [0 as const] : [0 as const, 1 as const]).map(
    (side) => [side, (1 - side) as Side] as const,
  );
  const seen = new Set([effectOf([0], writes), effectOf([1], writes)]);
  const isNew = (schedule: Schedule): boolean =>
    seen.size < seen.add(effectOf(schedule, writes)).size;
  const pointsOf = (side: Side): readonly number[] =>
    spread(below(writes[side]!.length), schedulesMax);
  const longest = Math.max(...writes.map(({ length }) => length));
  const alternating = starts
    .map((pair): Schedule => Array(longest).fill(pair).flat())
    .filter((schedule, at) => isNew(schedule) || at === 0);
  const once = starts
    .flatMap(([one, other]) => pointsOf(one).map((count) => [...steps(one, count), other]))
    .filter(isNew);
  const twice = starts
    .flatMap(([one, other]) =>
      pointsOf(one).flatMap((count) =>
        pointsOf(other).map((more) => [...steps(one, count), ...steps(other, more), one]),
      ),
    )
    .filter(isNew);
  const first = [...alternating, ...spread(once, schedulesMax - alternating.length)];
  return [...first, ...spread(twice, schedulesMax - first.length)];
}
