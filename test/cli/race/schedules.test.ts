import { expect, test } from 'vitest';
import { schedulesFor } from '../../../concurrent/race/schedules.ts';

const reads = (count: number): boolean[] => Array(count).fill(false);

test('a request can run whole between any read of the other and the write that follows', () => {
  const schedules = schedulesFor([[true], [...reads(3), true]], false).map((one) => one.join(''));
  for (const start of ['10', '110', '1110'])
    expect(schedules.some((schedule) => schedule.startsWith(start))).toBe(true);
});

test('long requests get a bounded number of schedules, and single statements get one', () => {
  const long = Array(500).fill(true);
  expect(schedulesFor([long, long], false)).toHaveLength(40);
  expect(schedulesFor([[true], [true]], true)).toHaveLength(1);
});
