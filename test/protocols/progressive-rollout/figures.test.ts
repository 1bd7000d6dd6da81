/** The chart in specs/progressive-rollout/README.md. */
import { expect, test } from 'vitest';
import { blastRadius } from '../../../models/progressive-rollout/charts.ts';
import { bars } from '../../figures/chart.ts';
import { figureUnder } from '../../figures/figure-under.ts';

test('waves limit the error pages of a bad version, unless missing data is read as healthy', () => {
  const initial = Object.entries(blastRadius.parameters).map(([name, one]) => [name, one.initial]);
  const series = Object.entries(blastRadius.compute(Object.fromEntries(initial)));
  expect(bars(Object.fromEntries(series.map(([name, [value = 0]]) => [name, value])))).toBe(
    figureUnder('specs/progressive-rollout/README.md', 'The blast radius'),
  );
});
