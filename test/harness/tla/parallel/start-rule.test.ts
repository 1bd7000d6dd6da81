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
  ['a long queue starts them at once', 10_000, 0, 500],
  ['a growing queue starts them after two seconds', 1, 1.25, 2000],
  ['a steady queue starts them after four seconds', 1, 1, 4000],
  ['a queue that ends within two seconds never starts them', 2400, 0, undefined],
  ['a shrinking queue that ends within four seconds never starts them', 900, 0.75, undefined],
])('%s', (_, known, growth, expected) => {
  expect(startOf(known, growth)).toBe(expected);
});
