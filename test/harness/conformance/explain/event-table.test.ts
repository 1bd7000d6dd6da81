import { expect, test } from 'vitest';
import { stepLines } from '../../../../harness/conformance/explain/event-table.ts';
import type { Applied } from '../../../../harness/simulation/apply.ts';

const long = 'a'.repeat(300);
const step = {
  before: { time: 7, nodes: new Map() },
  node: 'c1',
  skipped: [],
  ignored: false,
  lost: [],
  event: { type: 'call', node: 'c1', operation: long },
  after: { nodes: new Map() },
  effects: [{ kind: 'persist', record: long }],
} as unknown as Applied;

test('a long value is truncated in the terminal table, and complete in the full one', () => {
  const [, cut = ''] = stepLines([step], { isWhole: false, settlesAt: 1 });
  expect(cut.length).toBeLessThan(200);
  expect(cut).toMatch(/^7 {2}c1 {4}call a+\.\.\. {2}=> persist a+\.\.\.$/);
  const [, whole = ''] = stepLines([step], { isWhole: true, settlesAt: 1 });
  expect(whole).toMatch(/^7 {2}c1 {4}call a+\.\.\. {2}=> persist a{300} {2}call a{300}$/);
});

test('long settling is folded in the terminal table, and complete in the full one', () => {
  const steps = Array.from({ length: 102 }, () => step);
  const folded = stepLines(steps, { isWhole: false, settlesAt: 2 });
  expect(folded).toHaveLength(13);
  expect([folded[3], folded[8]]).toEqual(['  the faults stop:', '  (92 more events)']);
  expect(stepLines(steps, { isWhole: true, settlesAt: 2 })).toHaveLength(104);
});
