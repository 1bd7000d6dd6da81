/** The charts in specs/rate-limiter/README.md are what the code does. */
import { expect, test } from 'vitest';
import { charts } from '../../../models/rate-limiter/charts.ts';
import { chartInReadme, chartText, initialSeries } from '../../figures/readme-chart.ts';

test.each(charts)('the chart "$name" is up to date', (chart) => {
  expect(chartText(chart, initialSeries(chart))).toBe(chartInReadme('rate-limiter', chart));
});
