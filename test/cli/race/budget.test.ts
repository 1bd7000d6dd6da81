import { expect, test } from 'vitest';
import { Budget, shallowSchedules } from '../../../concurrent/race/budget.ts';

interface Suite {
  readonly routes: number;
  /** The time of one schedule. */
  readonly millis: number;
  readonly seconds?: number;
  /** The further pairs that each route brings. */
  readonly partners?: number;
  readonly isChosen?: boolean;
}

/** Races pairs that have 40 schedules each, and returns how many each route has got. */
async function schedulesOf(suite: Suite): Promise<number[]> {
  const { routes, millis, seconds = 300, partners = 0, isChosen } = suite;
  const names = Array.from({ length: routes }, (_, at) => `POST /${at}`);
  let now = 0;
  const budget = new Budget(seconds, isChosen ? names : [], () => now);
  function race(name: string, isFirst: boolean): number {
    if (!budget.admitsPair(isFirst)) return 0;
    const mayGoDeeper = budget.beginPair(name, isFirst);
    let count = 0;
    for (; count < 40 && budget.millisLeft > 0; count++, now += millis)
      if (count >= shallowSchedules && !mayGoDeeper()) break;
    return count;
  }
  const counts: number[] = [];
  for (const name of names)
    await budget.spend(true, async () => {
      let count = race(name, true);
      for (let partner = 0; partner < partners; partner++) count += race(`${name} + other`, false);
      counts.push(count);
    });
  return counts;
}

test('the first routes leave time for a few schedules of each later one', async () => {
  const counts = await schedulesOf({ routes: 60, millis: 1000 });
  expect(Math.min(...counts)).toBe(shallowSchedules);
  expect(counts[0]).toBeGreaterThan(10);
});

test('the end of the time is kept for routes that have had no race', async () => {
  let now = 0;
  const budget = new Budget(300, [], () => now);
  await budget.spend(false, async () => {
    now += 250_000;
  });
  expect([budget.admitsPair(true), budget.admitsPair(false)]).toEqual([true, false]);
});

test('if the time is short, no route gets many schedules, and every route gets a few', async () => {
  const counts = await schedulesOf({ routes: 45, millis: 200, seconds: 27, partners: 4 });
  expect(counts).toEqual(Array(45).fill(shallowSchedules));
});

test('slow routes lose at most a fifth of the time to other work', async () => {
  const counts = await schedulesOf({ routes: 38, millis: 2000, partners: 4 });
  expect(Math.min(...counts)).toBe(shallowSchedules);
});

test('further pairs and schedules leave time for fifty more routes', async () => {
  const counts = await schedulesOf({ routes: 50, millis: 1500, partners: 4 });
  expect(Math.min(...counts)).toBe(shallowSchedules);
});

test('a small suite gets all schedules of all pairs', async () => {
  expect(await schedulesOf({ routes: 10, millis: 50, partners: 2 })).toEqual(Array(10).fill(120));
});

test('a small suite of slow routes gets more than the shallow pass', async () => {
  const [count] = await schedulesOf({ routes: 1, millis: 2000 });
  expect(count).toBeGreaterThan(3 * shallowSchedules);
});

test('the pairs that the user has chosen get all of the time, and the last is not left out', async () => {
  expect(await schedulesOf({ routes: 3, millis: 2000, isChosen: true })).toEqual([40, 40, 40]);
  const counts = await schedulesOf({ routes: 20, millis: 2000, isChosen: true });
  expect(Math.min(...counts)).toBeGreaterThanOrEqual(shallowSchedules);
});

test('a pause in which nothing was raced does not count as the cost of a route', async () => {
  let now = 0;
  const budget = new Budget(300, [], () => now);
  await budget.spend(true, async () => {
    budget.beginPair('POST /a', true);
    now += 100;
  });
  await budget.spend(true, async () => {
    now += 12_000;
  });
  await budget.spend(false, async () => {
    now += 60_000;
  });
  expect(budget.millisLeft).toBe(300_000 - now);
  expect(budget.admitsPair(false)).toBe(true);
});
