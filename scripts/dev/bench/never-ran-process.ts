/** One side of `npm run bench -- never-ran`: prints the processor seconds of an example's check. */
import { checkConcurrent } from '../../../concurrent/concurrent.ts';
import { FixedCache } from '../../../examples/concurrent/cache.ts';
import { FixedLock } from '../../../examples/concurrent/lock.ts';
import { FixedCheckout } from '../../../examples/concurrent/payment.ts';
import { cacheTest, lockTest, paymentTest } from '../../../examples/concurrent/tests.ts';
import { idempotencyTest } from '../../../examples/services/idempotency.ts';

const checks = {
  cache: () => checkConcurrent(cacheTest(FixedCache)),
  lock: () => checkConcurrent(lockTest(FixedLock)),
  payment: () => checkConcurrent(paymentTest(FixedCheckout)),
  HTTP: () => checkConcurrent(idempotencyTest(true)),
};

export type Example = keyof typeof checks;

const before = process.cpuUsage();
const { verdict, story } = await checks[process.argv[2] as Example]();
const { user, system } = process.cpuUsage(before);
if (verdict !== 'ok') throw new Error(story);
console.log((user + system) / 1e6);
