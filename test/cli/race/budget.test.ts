import { expect, test } from 'vitest';
import { Budget } from '../../../concurrent/race/budget.ts';

/** Races routes with 40 schedules of a second each, and returns how many each has got. */
async function schedulesOf(routes: number, isFocused: boolean): Promise<number[]> {
  let now = 0;
  const budget = new Budget(300, isFocused, () => now);
  const counts: number[] = [];
  while (counts.length < routes && budget.admitsPair(true))
    await budget.spend(async () => {
      const mayGoDeeper = budget.depthAllowance();
      let count = 0;
      for (; count < 40 && (count < 3 || mayGoDeeper()); count++) now += 1000;
      counts.push(count);
    });
  return counts;
}

test('the first routes leave time for a few schedules of each later one', async () => {
  const counts = await schedulesOf(60, false);
  expect(counts).toHaveLength(60);
  expect(counts[0]).toBeGreaterThan(10);
});

test('a pair that the user has chosen gets all its schedules', async () => {
  expect(await schedulesOf(3, true)).toEqual([40, 40, 40]);
});

test('the end of the time is kept for routes that have had no race', async () => {
  let now = 0;
  const budget = new Budget(300, false, () => now);
  await budget.spend(async () => {
    now += 250_000;
  });
  expect([budget.admitsPair(true), budget.admitsPair(false)]).toEqual([true, false]);
});
