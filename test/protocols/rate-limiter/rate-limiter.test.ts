/** Invalid options, keys of any text, and the accuracy of Retry-After. */
import { fc, test } from '@fast-check/vitest';
import { expect } from 'vitest';
import { apply } from '../../../harness/simulation/apply.ts';
import { settle } from '../../../harness/simulation/settle.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import type { World } from '../../../harness/simulation/world.ts';
import { rateLimiter } from '../../../impl/rate-limiter/rate-limiter.ts';
import { take as takeFromBucket, ticksUntil } from '../../../impl/rate-limiter/token-bucket.ts';
import { replayed as setting } from '../../../models/rate-limiter/scopes.ts';
import { take } from '../../../models/rate-limiter/workload.ts';

test.each([
  { share: Number.POSITIVE_INFINITY },
  { keysMax: 2.5 },
  { alone: -1 },
  { rate: { tokens: 1, ticks: 0.1, burst: 1 } },
  { rate: { tokens: 1, ticks: 0, burst: 1 } },
  { rate: { tokens: 0, ticks: 1, burst: 1 } },
  { reportTicks: 0 },
  { reportTicks: Number.NaN },
])('a setting with %j is refused', (wrong) => {
  expect(() => rateLimiter({ ...setting, ...wrong })).toThrow(RangeError);
});

const text = fc.oneof(
  fc.constantFrom('', '__proto__', 'constructor', '"', '\u0000', '\ud800'),
  fc.string({ unit: 'binary', maxLength: 5 }),
);

test.prop([fc.uniqueArray(text, { maxLength: 8 })], { seed: 1, numRuns: 50 })(
  'every text is a key of its own, and is forgotten in the end',
  (keys) => {
    const first = createWorld(rateLimiter({ ...setting, keysMax: 10 }), { strict: true });
    const asked = keys.flatMap((key) =>
      ['l1', 'bucket', 'window'].map((node) => take(node, 2, key)),
    );
    const { world } = settle(
      asked.reduce<World>((world, event) => apply(world, event) ?? world, first),
    );
    const answers = world.history.map(({ outcome }) => outcome?.type === 'ok' && outcome.output);
    expect(answers).toEqual(asked.map(() => 'passed'));
    const remembered = [...world.nodes.values()].flatMap(({ state }) => {
      const { spent, buckets, counts } = state as Record<string, ReadonlyMap<string, unknown>>;
      return [...(spent ?? buckets ?? counts ?? []).keys()];
    });
    expect(remembered).toEqual([]);
  },
);

const whole = (max: number) => fc.integer({ min: 1, max });
const rates = fc.record({ tokens: whole(9), ticks: whole(9), burst: whole(9) });

test.prop([rates, fc.array(fc.nat(9), { maxLength: 30 })], { seed: 1, numRuns: 300 })(
  'a request that comes again after its wait passes, and not one tick before',
  (rate, pauses) => {
    let [now, fullAt] = [0, 0];
    for (const pause of pauses) {
      now += pause;
      const next = takeFromBucket(fullAt, now, rate.burst, rate);
      if (next === undefined) {
        const wait = ticksUntil(fullAt, now, rate.burst, rate);
        expect(takeFromBucket(fullAt, now + wait - 1, rate.burst, rate)).toBeUndefined();
        expect(takeFromBucket(fullAt, now + wait, rate.burst, rate)).toBeDefined();
      }
      fullAt = takeFromBucket(fullAt, now, 1, rate) ?? fullAt;
    }
  },
);
