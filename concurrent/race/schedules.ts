/**
 * The schedules of a pair of requests. A *preemption* switches to the other request while the
 * running one still has steps left. Most races need only one or two (Musuvathi and Qadeer 2007), so
 * those schedules come first. They are not random, so a command finds the same race again.
 */

/** The first or the second request. */
export type Side = 0 | 1;

/** Who takes each step, if it can. After the last entry, that request goes on to its end. */
export type Schedule = readonly Side[];

/** For each request when it runs alone: whether each of its steps changes rows or locks. */
type Writes = readonly (readonly boolean[])[];

const schedulesMax = 40;

/**
 * Returns at least one schedule. `areTwins` says that the two requests are the same. A schedule and
 * its mirror image are then equivalent, so only the first request ever starts.
 */
export function schedulesFor(writes: Writes, areTwins: boolean): readonly Schedule[] {
  const starters: readonly Side[] = areTwins ? [0] : [0, 1];
  const keepNew = distinctSchedules(writes);
  // Even if it is equivalent to a serial order, one alternating schedule is always tried.
  const [lockStep, ...mirrored] = starters.map((side) => alternating(side, writes));
  keepNew([lockStep!]);
  const schedules = [lockStep!, ...keepNew(mirrored)];
  for (const generate of [withOnePreemption, withTwoPreemptions]) {
    const candidates = keepNew(starters.flatMap((side) => generate(side, writes)));
    schedules.push(...evenlySpaced(candidates, schedulesMax - schedules.length));
  }
  return schedules;
}

function alternating(starter: Side, writes: Writes): Schedule {
  const longest = Math.max(...writes.map(({ length }) => length));
  return Array.from({ length: longest }, () => [starter, opposite(starter)]).flat();
}

/** The starter takes some steps, the other request runs to its end, and the starter finishes. */
function withOnePreemption(starter: Side, writes: Writes): readonly Schedule[] {
  return preemptionPoints(starter, writes).map((count) => [
    ...steps(starter, count),
    opposite(starter),
  ]);
}

/** Each request takes some steps, and then they finish in the same order. */
function withTwoPreemptions(starter: Side, writes: Writes): readonly Schedule[] {
  const second = opposite(starter);
  return preemptionPoints(starter, writes).flatMap((starterCount) =>
    preemptionPoints(second, writes).map((secondCount) => [
      ...steps(starter, starterCount),
      ...steps(second, secondCount),
      starter,
    ]),
  );
}

/** The numbers of steps after which a request has begun, but has not finished. */
function preemptionPoints(side: Side, writes: Writes): readonly number[] {
  const length = Math.max(0, writes[side]!.length - 1);
  const points = Array.from({ length }, (_, index) => index + 1);
  return evenlySpaced(points, schedulesMax);
}

/**
 * Returns a filter that remembers what it has seen. It drops each schedule that is equivalent to an
 * earlier schedule, or to one of the two serial orders.
 */
function distinctSchedules(writes: Writes): (schedules: readonly Schedule[]) => Schedule[] {
  const seen = new Set([positionsOfWrites([0], writes), positionsOfWrites([1], writes)]);
  return (schedules) =>
    schedules.filter((schedule) => {
      const key = positionsOfWrites(schedule, writes);
      if (seen.has(key)) return false;
      seen.add(key);
      return true;
    });
}

/**
 * For each write, how many steps the other request has taken before it. Two schedules with the same
 * result differ only in the order of reads, so they are equivalent.
 */
function positionsOfWrites(schedule: Schedule, writes: Writes): string {
  const taken: [number, number] = [0, 0];
  const positions: [number[], number[]] = [[], []];
  for (let step = 0; step < writes[0]!.length + writes[1]!.length; step++) {
    const wanted = schedule[step] ?? schedule.at(-1)!;
    const hasFinished = taken[wanted] >= writes[wanted]!.length;
    const side = hasFinished ? opposite(wanted) : wanted;
    if (writes[side]![taken[side]]) positions[side].push(taken[opposite(side)]);
    taken[side]++;
  }
  return positions.join('|');
}

function opposite(side: Side): Side {
  return side === 0 ? 1 : 0;
}

function steps(side: Side, count: number): Side[] {
  return Array<Side>(count).fill(side);
}

/** At most `count` of the items, evenly spaced. */
function evenlySpaced<T>(items: readonly T[], count: number): readonly T[] {
  const stride = Math.max(1, items.length / Math.max(count, 1));
  const length = Math.max(0, Math.min(count, items.length));
  return Array.from({ length }, (_, index) => items[Math.floor(index * stride)]!);
}
