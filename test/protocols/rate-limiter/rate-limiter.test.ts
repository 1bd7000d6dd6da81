/** Invalid options, and keys of any text. */
import { fc, test } from '@fast-check/vitest';
import { expect } from 'vitest';
import { apply } from '../../../harness/simulation/apply.ts';
import { settle } from '../../../harness/simulation/settle.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import type { World } from '../../../harness/simulation/world.ts';
import { rateLimiter } from '../../../impl/rate-limiter/rate-limiter.ts';
import { replayed as setting, tableOf } from '../../../models/rate-limiter/scopes.ts';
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
    const remembered = [...world.nodes.values()].flatMap(({ state }) => [...tableOf(state).keys()]);
    expect(remembered).toEqual([]);
  },
);
