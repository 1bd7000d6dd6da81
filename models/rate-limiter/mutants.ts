/** Known and plausible bugs of rate limiters: too much passes, or a key is blocked. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const bucket = 'impl/rate-limiter/bucket.ts';
const limiter = 'impl/rate-limiter/limiter.ts';
const store = 'impl/rate-limiter/store.ts';
const slidingWindow = 'impl/rate-limiter/sliding-window.ts';

const exceedsLimit = (why: string) =>
  brokenSpec(`MCSharedLimitInTimeBroken${why}.cfg`, 'RefinesRateLimit');

export const mutants: readonly Mutant[] = [
  {
    name: 'the counter and its expiry are written separately',
    source: 'the Redis documentation of INCR, pattern "rate limiter"',
    harm: "After a crash between the two writes, all of a customer's requests are denied for ever.",
    code: [
      patch(
        store,
        'count',
        'persist(record)',
        'persist({ ...record, buckets: tokens.map(([key]) => [key, 1e9]) }), persist(record)',
      ),
    ],
    spec: brokenSpec('MCSharedLimitBrokenNoExpiry.cfg', 'UnblockedProp'),
    demonstration: 'the store crashes after its first write, and the key is not blocked',
  },
  {
    name: "the store's clock restarts at zero after a crash",
    source: 'a clock that jumps back',
    harm: 'Active keys are blocked until the clock has caught up.',
    code: [patch(store, 'recover', 'started: now', 'started: 0')],
    spec: brokenSpec('MCTokenBucketBrokenWallClock.cfg', 'NoPermanentBlockInv'),
  },
  {
    name: 'the window is fixed instead of sliding',
    source:
      'Cloudflare, How we built rate limiting capable of scaling to millions of domains, 2017',
    harm: 'Twice the limit passes at the boundary of two windows.',
    code: [patch(slidingWindow, 'take', 'before * (ticks - (now % ticks))', '0')],
    spec: brokenSpec('MCSlidingWindowBrokenFixed.cfg', 'RefinesRateLimit'),
    demonstration: 'a sliding window still counts the previous window, less with each tick',
  },
  {
    name: 'the cost of a token is rounded down to whole ticks',
    source: 'a rounding error that accumulates',
    harm: 'A customer gets a higher rate than was configured.',
    code: [
      patch(bucket, 'fullAfter', 'taken * ticks', 'taken * Math.floor(ticks / tokens) * tokens'),
    ],
    spec: brokenSpec('MCTokenBucketBrokenRounded.cfg', 'RefinesRateLimit'),
  },
  {
    name: 'a repeated report is counted twice',
    source: 'a retried batch without deduplication',
    harm: 'A customer is charged twice, and is throttled below its quota.',
    code: [patch(store, 'count', 'dest, number))', 'dest, number + 1))')],
  },
  {
    name: 'a duplicated refill is applied twice',
    source: 'at-least-once delivery',
    harm: 'Requests pass for which the shared bucket has not paid.',
    code: [patch(limiter, 'refill', 'if (state.open?.number !== number) return undefined;', '')],
    spec: exceedsLimit('Twice'),
    demonstration: 'a repeated report and a duplicated refill each count once',
  },
  {
    name: 'a limiter refills its whole share, whatever the store grants',
    source: 'an ignored reply',
    harm: 'Each limiter enforces only its own share, so the total grows with the number of limiters.',
    code: [patch(limiter, 'refill', 'of tokens', 'of state.open.tokens')],
    spec: exceedsLimit('All'),
  },
  {
    name: 'a limiter fails open without a quota',
    source: 'a missing guard',
    harm: 'While the store is down, nothing limits the load on the service.',
    code: [patch(limiter, 'takeAlone', 'if (used > alone) return undefined;', '')],
    spec: exceedsLimit('Uncapped'),
    demonstration: 'while the store is unreachable, a limiter fails open up to a quota',
  },
];
