/**
 * The README's charts: three algorithms at a window boundary, and a shared limit during an outage
 * of its store.
 */
import { type Chart, timedRun } from 'lockstep/model';
import { full } from '../../impl/rate-limiter/bucket.ts';
import { take as takeFromWindow, unused } from '../../impl/rate-limiter/sliding-window.ts';
import { take as takeFromBucket } from '../../impl/rate-limiter/token-bucket.ts';
import { clusterOf, replayed } from './scopes.ts';
import { take } from './workload.ts';

const rate = { tokens: 20, ticks: 20, burst: 20 };

/** How many of 40 requests pass in each of 40 ticks. */
function passing<Count>(
  first: Count,
  takeOne: (count: Count, now: number) => Count | undefined,
  from: number,
): readonly number[] {
  let count = first;
  return Array.from({ length: 40 }, (_, tick) => {
    let passed = 0;
    for (; passed < 40; passed++) {
      const next = takeOne(count, from + tick);
      if (next === undefined) break;
      count = next;
    }
    return passed;
  });
}

function takeFromFixedWindow([window, passed]: readonly [number, number], now: number) {
  const current = Math.floor(now / rate.ticks);
  const before = current === window ? passed : 0;
  return before < rate.tokens ? ([current, before + 1] as const) : undefined;
}

/**
 * Three requests in each tick, which is the limit, spread over some limiters. From tick 100 to 199
 * all messages are lost.
 */
function duringOutage(limiters: number, share: number, alone: number): readonly number[] {
  const limit = { tokens: 3, ticks: 1, burst: 3 * share };
  const events = Array.from({ length: 900 }, (_, request) => ({
    at: Math.floor(request / 3),
    event: take(`l${1 + (request % limiters)}`),
  }));
  const { operations } = timedRun(
    clusterOf({ ...replayed, locals: [], rate: limit, share, alone }),
    {
      events,
      until: 300,
      delay: (_, now) => (now >= 100 && now < 200 ? 'lost' : 1),
    },
  );
  const passed = operations.filter(
    (one) => one.outcome?.type === 'ok' && one.outcome.output === 'passed',
  );
  return Array.from(
    { length: 50 },
    (_, column) => passed.filter(({ began }) => Math.floor(began / 6) === column).length / 6,
  );
}

export const charts: readonly Chart[] = [
  {
    name: 'boundary',
    column: '1 tick',
    unit: 'requests that pass',
    parameters: {
      from: { label: 'tick at which the flood starts', min: 0, max: 19, step: 1, initial: 18 },
    },
    compute: ({ from = 18 }) => ({
      'fixed window': passing<readonly [number, number]>([0, 0], takeFromFixedWindow, from),
      'sliding window': passing(unused, (all, now) => takeFromWindow(all, now, 1, rate), from),
      'token bucket': passing(full, (all, now) => takeFromBucket(all, now, 1, rate), from),
    }),
  },
  {
    name: 'outage',
    column: '6 ticks',
    unit: 'requests that pass in a tick',
    parameters: {
      share: { label: 'share of a limiter', min: 10, max: 100, step: 10, initial: 40 },
      alone: { label: 'fallback quota for 10 ticks', min: 0, max: 30, step: 2, initial: 10 },
    },
    compute: ({ share = 40, alone = 10 }) => ({
      'even load': duringOutage(3, share, alone),
      'all at one limiter': duringOutage(1, share, alone),
      'failing closed': duringOutage(3, share, 0),
    }),
  },
];
