/**
 * Two to four senders share a link: each gets its part, and the link stays busy. The figures in the
 * README come from these tests.
 */
import { expect, test } from 'vitest';
import { cubic } from '../../../impl/congestion-control/cubic.ts';
import { newReno } from '../../../impl/congestion-control/new-reno.ts';
import {
  contest,
  fairness,
  received,
  usedShare,
  windowsChart,
} from '../../../models/congestion-control/shares.ts';
import { isWhole } from '../../effort.ts';
import { columns } from '../../figures/chart.ts';
import { figureUnder } from '../../figures/figure-under.ts';

const readme = 'specs/congestion-control/README.md';

test.runIf(isWhole)('a sender that starts ten seconds later soon has an equal window', () => {
  const initial = Object.entries(windowsChart.parameters).map(([name, one]) => [name, one.initial]);
  const chart = columns(windowsChart.compute(Object.fromEntries(initial)));
  expect(chart).toBe(figureUnder(readme, 'Two senders share a link'));
});

const contests = [
  { name: 'NewReno', controller: newReno, senders: 2 },
  { name: 'NewReno', controller: newReno, senders: 3 },
  { name: 'NewReno', controller: newReno, senders: 4 },
  { name: 'CUBIC', controller: cubic, senders: 4 },
];

test.runIf(isWhole)('senders get equal shares of a link that stays busy', () => {
  const rows = contests.map(({ name, ...contestants }) => {
    const run = contest({ ...contestants, apart: 1_000, until: 30_000 });
    const packets = received(run, 10_000, 30_000);
    const fair = fairness(packets);
    const used = usedShare(packets, 20_000);
    expect(fair).toBeGreaterThan(0.9);
    expect(used).toBeGreaterThan(0.75);
    const figures = `fairness ${fair.toFixed(2)}   in use ${used.toFixed(2)}`;
    return `${contestants.senders} senders with ${name.padEnd(7)}   ${figures}`;
  });
  expect(rows.join('\n')).toBe(figureUnder(readme, 'Equal shares'));
});
