import fc from 'fast-check';
import { expect, test } from 'vitest';
import { ChangedRows } from '../../../concurrent/race/changed-rows.ts';

const values = [0, 1, 2, 3];
const countsOf = (rows: readonly unknown[] = []) =>
  values.map((value) => rows.filter((row) => row === value).length);
const difference = (one?: readonly unknown[], other?: readonly unknown[]) =>
  countsOf(one).map((count, at) => count - countsOf(other)[at]!);

test('the views of two runs differ exactly as their tables do', () => {
  const table = fc.array(fc.constantFrom(...values), { maxLength: 6 });
  const property = fc.property(table, fc.array(table, { minLength: 2 }), (start, runs) => {
    const rows = new ChangedRows({ t: start });
    const views = runs.map((t) => rows.addRun({ t }, ['t']));
    for (const [at, view] of views.entries())
      expect(difference(view.t, views[0]!.t)).toEqual(difference(runs[at], runs[0]));
  });
  fc.assert(property, { seed: 1 });
});

test('a row that no run has changed is left out', () => {
  expect(new ChangedRows({ t: [1, 2] }).addRun({ t: [1, 2, 3] }, ['t'])).toEqual({ t: [3] });
});
