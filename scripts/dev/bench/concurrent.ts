/**
 * Measures how many schedules `lockstep/concurrent` runs in a second, on the fixed examples, whose
 * search never stops early.
 */
import { checkConcurrent, type Result } from '../../../concurrent/concurrent.ts';
import { FixedCache } from '../../../examples/concurrent/cache.ts';
import { FixedLock } from '../../../examples/concurrent/lock.ts';
import { FixedCheckout } from '../../../examples/concurrent/payment.ts';
import { FixedPool } from '../../../examples/concurrent/pool.ts';
import { cacheTest, lockTest, paymentTest, poolTest } from '../../../examples/concurrent/tests.ts';
import { expiringLockTest } from '../../../examples/services/expiring-lock.ts';
import { idempotencyTest } from '../../../examples/services/idempotency.ts';
import { tornFileTest } from '../../../examples/services/torn-file.ts';
import { transactionTest } from '../../../examples/services/transaction.ts';
import { count, print, table } from '../../command/output.ts';
import { isInstalled, startPostgres, startRedis } from './databases.ts';
import { median } from './timed.ts';

const schedules = 10_000;
/** The least schedules per second of processor time that the cache example must reach. */
const cacheRateMin = 2000;

type Examples = Readonly<Record<string, () => Promise<Result>>>;

const inMemory: Examples = {
  cache: () => checkConcurrent({ ...cacheTest(FixedCache), runs: schedules }),
  lock: () => checkConcurrent({ ...lockTest(FixedLock), runs: schedules }),
  pool: () => checkConcurrent({ ...poolTest(FixedPool), runs: schedules }),
  payment: () => checkConcurrent({ ...paymentTest(FixedCheckout), runs: schedules }),
  'torn file': () => checkConcurrent({ ...tornFileTest(true), runs: 2000 }),
  HTTP: () => checkConcurrent({ ...idempotencyTest(true), runs: 2000 }),
};

export async function benchConcurrent(repetitions: number): Promise<void> {
  const postgres = isInstalled('initdb') ? await startPostgres() : undefined;
  const redis = isInstalled('redis-server') ? await startRedis() : undefined;
  if (!postgres || !redis) print('Examples whose server is not installed are left out.');
  await measure(repetitions, {
    ...inMemory,
    ...(postgres && { PostgreSQL: () => checkConcurrent(transactionTest(postgres.url, true)) }),
    ...(redis && { Redis: () => checkConcurrent(expiringLockTest(redis.url, true)) }),
  }).finally(() => Promise.all([postgres?.close(), redis?.close()]));
}

/** The processor time leaves out that of a database server, and the elapsed time includes it. */
async function measure(repetitions: number, examples: Examples): Promise<void> {
  const rows: string[][] = [];
  for (const [name, check] of Object.entries(examples)) {
    const rates: number[] = [];
    const elapsedRates: number[] = [];
    let steps = 0;
    for (let repetition = 0; repetition < repetitions; repetition++) {
      const start = process.cpuUsage();
      const startMillis = performance.now();
      const result = await check();
      const { user, system } = process.cpuUsage(start);
      rates.push((result.runs * 1e6) / (user + system));
      elapsedRates.push((result.runs * 1000) / (performance.now() - startMillis));
      steps = result.steps / result.runs;
      if (result.verdict !== 'ok') process.exitCode = 4;
    }
    if (name === 'cache' && median(rates) < cacheRateMin) process.exitCode = 4;
    rows.push([
      name,
      steps.toFixed(1),
      ...[rates, elapsedRates].map((list) => count(Math.round(median(list)))),
    ]);
  }
  const titles = ['steps per schedule', 'schedules per processor second', 'per elapsed second'];
  print(
    table(
      [{ title: 'example' }, ...titles.map((title) => ({ title, align: 'right' as const }))],
      rows,
    ),
  );
}
