/** The charts in specs/slo-alerting/README.md. */
import { expect, test } from 'vitest';
import { detectionTime, percentiles, twoWindows } from '../../../models/slo-alerting/charts.ts';
import { chartInReadme, chartText, initialSeries } from '../../figures/readme-chart.ts';

const charts = [detectionTime, twoWindows, percentiles];

test.each(charts)('the chart "$name" is up to date', (chart) => {
  expect(chartText(chart, initialSeries(chart))).toBe(chartInReadme('slo-alerting', chart));
});
