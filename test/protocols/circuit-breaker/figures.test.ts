/** The charts in specs/circuit-breaker/README.md are what the code does. */
import { expect, test } from 'vitest';
import { charts } from '../../../models/circuit-breaker/charts.ts';
import { chartInReadme, chartText, initialSeries } from '../../figures/readme-chart.ts';

test.each(charts)('the chart "$name" is up to date', (chart) => {
  expect(chartText(chart, initialSeries(chart))).toBe(chartInReadme('circuit-breaker', chart));
});
