/** The charts in specs/slo-alerting/README.md. */
import { expect, test } from 'vitest';
import { detectionTime, percentiles, twoWindows } from '../../../models/slo-alerting/charts.ts';
import { bars, columns } from '../../figures/chart.ts';
import { figureUnder } from '../../figures/figure-under.ts';

test.each([
  ['Detection time', detectionTime],
  ['Why there are two windows', twoWindows],
  ['Percentiles cannot be averaged', percentiles],
])('the chart under "%s" is what the code computes', (heading, { parameters, column, compute }) => {
  const initial = Object.entries(parameters).map(([name, one]) => [name, one.initial]);
  const series = compute(Object.fromEntries(initial));
  const values = Object.entries(series).map(([name, [value]]) => [name, value]);
  const drawn = column === undefined ? bars(Object.fromEntries(values)) : columns(series);
  expect(drawn).toBe(figureUnder('specs/slo-alerting/README.md', heading));
});
