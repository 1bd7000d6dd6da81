/** Invalid options, and options that change between two starts. */
import { expect, test } from 'vitest';
import type { Collector } from '../../../impl/slo-alerting/collector.ts';
import { fixed, objective, protocolFor } from '../../../models/slo-alerting/scopes.ts';

test('a rule that could never fire is refused', () => {
  const withRule = (long: number, short: number, error = 0.01) => {
    const rules = [{ burn: 1, long, short }];
    return () => protocolFor({ ...fixed, error, services: [['shop', { ...objective, rules }]] });
  };
  expect(withRule(4, 2)).not.toThrow();
  for (const invalid of [
    withRule(4, 0),
    withRule(0.5, 0.5),
    withRule(2, 4),
    withRule(Number.NaN, 1),
  ])
    expect(invalid).toThrow('windows must be whole numbers, and the short one at least 1');
  expect(withRule(4, 2, 1)).toThrow('error must be between 0 and 1');
});

test('a service that is configured after a compaction gets an alert', () => {
  const records = protocolFor(fixed).program('collector').compacted?.('collector', []) ?? [];
  const later = protocolFor({ ...fixed, services: [['search', objective]] });
  const { state } = later.program('collector').start('collector', records, new Map());
  expect((state as Collector).watches.has('search')).toBe(true);
});
