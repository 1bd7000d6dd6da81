import { expect, test } from 'vitest';
import { createStartRule } from '../../../../harness/tla/parallel/start-rule.ts';

/** The time at which workers start, if an item takes 1 ms and adds `growth` new ones. */
function startOf(known: number, growth: number): number | undefined {
  const progress = { position: 0, known };
  const isWorthStarting = createStartRule(progress);
  for (; progress.position < progress.known; progress.position++, progress.known += growth)
    if (isWorthStarting(progress.position, 1)) return progress.position;
  return undefined;
}

test.each([
  ['a long queue starts them at once', 10_000, 0, 250],
  ['a growing queue starts them within two seconds', 1, 1.25, 2000],
  ['a steady queue starts them within three seconds', 10, 1, 3000],
])('%s', (_, known, growth, latest) => {
  expect(startOf(known, growth)).toBeLessThanOrEqual(latest);
});

test.each([
  ['a queue that ends within a second', 1000, 0],
  ['a shrinking queue that ends within a second', 250, 0.75],
])('%s never starts them', (_, known, growth) => {
  expect(startOf(known, growth)).toBeUndefined();
});

test('a queue that is too short to divide does not start them, until it grows', () => {
  const progress = { position: 0, known: 1 };
  const isWorthStarting = createStartRule(progress);
  Object.assign(progress, { position: 100_000, known: 100_001 });
  expect(isWorthStarting(10_000, 0.1)).toBe(false);
  Object.assign(progress, { position: 102_500, known: 104_000 });
  expect(isWorthStarting(10_250, 0.1)).toBe(true);
});
