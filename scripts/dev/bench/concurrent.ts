/** Measures how many schedules `lockstep/concurrent` runs in a second, on the fixed examples, whose search never stops early. */
import { checkConcurrent, type Result } from '../../../concurrent/concurrent.ts';
import { FixedCache } from '../../../examples/concurrent/cache.ts';
import { FixedLock } from '../../../examples/concurrent/lock.ts';
import { FixedCheckout } from '../../../examples/concurrent/payment.ts';
import { FixedPool } from '../../../examples/concurrent/pool.ts';
import { cacheTest, lockTest, paymentTest, poolTest } from '../../../examples/concurrent/tests.ts';
import { count, print, table } from '../../command/output.ts';
import { median } from './timed.ts';

const schedules = 10_000;
/** The least schedules per second of processor time that the cache example must reach. */
const cacheRateMin = 2000;

const examples: Readonly<Record<string, () => Promise<Result>>> = {
  cache: () => checkConcurrent({ ...cacheTest(FixedCache), runs: schedules }),
  lock: () => checkConcurrent({ ...lockTest(FixedLock), runs: schedules }),
  pool: () => checkConcurrent({ ...poolTest(FixedPool), runs: schedules }),
  payment: () => checkConcurrent({ ...paymentTest(FixedCheckout), runs: schedules }),
};

export async function benchConcurrent(repetitions: number): Promise<void> {
  const rows: string[][] = [];
  for (const [name, check] of Object.entries(examples)) {
    const rates: number[] = [];
    let steps = 0;
    for (let repetition = 0; repetition < repetitions; repetition++) {
      const start = process.cpuUsage();
      const result = await check();
      const { user, system } = process.cpuUsage(start);
      rates.push((result.runs * 1e6) / (user + system));
      steps = result.steps / result.runs;
      if (result.verdict !== 'ok') process.exitCode = 4;
    }
    if (name === 'cache' && median(rates) < cacheRateMin) process.exitCode = 4;
    rows.push([name, steps.toFixed(1), count(Math.round(median(rates)))]);
  }
  const titles = ['steps per schedule', 'schedules per processor second'];
  print(
    table(
      [{ title: 'example' }, ...titles.map((title) => ({ title, align: 'right' as const }))],
      rows,
    ),
  );
}
