/**
 * The charts in specs/retry-budget/README.md are what the code does. The short suite measures only
 * the first.
 */
import { expect, test } from 'vitest';
import { charts } from '../../../models/retry-budget/charts.ts';
import { cases } from '../../effort.ts';
import { chartInReadme, chartText, initialSeries } from '../../figures/readme-chart.ts';

test.each(charts.slice(0, cases(charts.length, 1)))('the chart "$name" is up to date', (chart) => {
  expect(chartText(chart, initialSeries(chart))).toBe(chartInReadme('retry-budget', chart));
});
