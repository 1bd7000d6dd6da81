import { availableParallelism } from 'node:os';
import { expect, test } from 'vitest';
import { workerCount } from '../../../scripts/check/check-input.ts';
import { isWhole } from '../../effort.ts';
import { lockstep } from '../command.ts';

test('--workers is a number of threads, at most one for each core', () => {
  const cores = availableParallelism();
  expect([undefined, '1', 'auto', 'AUTO', '9999'].map(workerCount)).toEqual([
    1,
    1,
    cores,
    cores,
    cores,
  ]);
  expect(() => workerCount('many')).toThrow("--workers takes a whole number, or 'auto'");
});

test.runIf(isWhole && availableParallelism() > 1)('--workers reaches the search', async () => {
  const { stdout } = await lockstep(['check', 'bench/tla/Ring.tla', '-workers', '2', '--json']);
  expect(JSON.parse(stdout)).toMatchObject({
    verdict: 'ok',
    distinct: 260_110,
    generated: 2_511_196,
    depth: 28,
    parallel: { workers: 2 },
  });
});
