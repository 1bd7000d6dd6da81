/**
 * The options of COPS, the test for a consistent cut, and the strength of the condition that
 * clients are checked by.
 */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { createWorld } from '../../../harness/simulation/start.ts';
import type { World } from '../../../harness/simulation/world.ts';
import { copsCausal } from '../../../impl/cops-causal/cops-causal.ts';
import { stale } from '../../../impl/cops-causal/get-transaction.ts';
import { causal } from '../../../models/cops-causal/condition.ts';
import { model } from '../../../models/cops-causal/model.ts';
import { fixed } from '../../../models/cops-causal/settings.ts';

const { replay } = model;
const first = createWorld(replay.protocol, replay.options);

test.each([
  [{ sites: { east: ['a'] } }, 'at least two data centres'],
  [{ sites: { east: ['a'], west: [] } }, 'west has no shard'],
  [{ sites: { east: ['a'], west: ['a'] } }, 'have one name'],
  [{ clients: { alice: 'moon' } }, 'the home of alice'],
  [{ resendMax: 0 }, 'resendMax must be a whole number'],
  [{ pollTicks: 1.5 }, 'pollTicks must be a whole number'],
])('the options %j are refused', (options, message) => {
  expect(() => copsCausal({ ...fixed, ...options })).toThrow(message);
});

test('a key is read again exactly if a listed or a collected dependency may be newer', () => {
  const version = fc.nat(6);
  const dependency = fc.record({ key: fc.constantFrom('a', 'b', 'c'), version });
  const context = fc.record({
    nearest: fc.constant([]),
    past: fc.array(dependency),
    horizon: version,
  });
  const result = (key: string) =>
    fc.record({
      write: fc.record({ key: fc.constant(key), version, value: fc.constant(''), context }),
      covers: version,
    });
  const property = fc.property(result('a'), result('b'), (a, b) => {
    const contexts = [a.write.context, b.write.context];
    const expected = [a, b].filter(({ write, covers }) =>
      contexts.some(
        ({ past, horizon }) =>
          past.some(({ key, version }) => key === write.key && version > write.version) ||
          (horizon > covers && horizon > write.version),
      ),
    );
    expect(stale([a, b]).map(({ key }) => key)).toEqual(expected.map(({ write }) => write.key));
  });
  fc.assert(property, { seed: 1, numRuns: 300 });
});

test('the condition rejects a comment that is read without its photo', () => {
  const calls = [
    ['alice', 'put', 'photo', 'cat'],
    ['alice', 'put', 'comment', 'look'],
    ['bob', 'get', 'comment', 'look'],
    ['bob', 'get', 'photo', null],
  ] as const;
  const history: World['history'] = calls.map(([process, type, key, value], index) => ({
    process,
    operation: { type, key, value },
    invoke: 2 * index,
    return: 2 * index + 1,
    outcome: { type: 'ok', output: { session: 0, items: [{ key, value }] } },
  }));
  expect(causal.judge({ world: { ...first, history }, steps: [] }).verdict).toBe('violation');
});
