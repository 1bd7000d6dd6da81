/** The chart in specs/progressive-rollout/README.md. */
import { expect, test } from 'vitest';
import { blastRadius } from '../../../models/progressive-rollout/charts.ts';
import { chartInReadme, chartText, initialSeries } from '../../figures/readme-chart.ts';

const charts = [blastRadius];

test.each(charts)('the chart "$name" is up to date', (chart) => {
  expect(chartText(chart, initialSeries(chart))).toBe(chartInReadme('progressive-rollout', chart));
});
