/**
 * The parts of DNS load balancing that no history of correct code reaches, and the strength of its
 * client condition.
 */
import { expect, test } from 'vitest';
import { createWorld, type RecordedOperation } from '../../../harness/model-api.ts';
import { dnsLoadBalancing } from '../../../impl/dns-load-balancing/dns-load-balancing.ts';
import { apply, recoverZone } from '../../../impl/dns-load-balancing/zone.ts';
import { build, clusterOf, replayed } from '../../../models/dns-load-balancing/cluster.ts';
import { monotonicRecords } from '../../../models/dns-load-balancing/properties.ts';

const protocol = build(replayed);
const start = createWorld(protocol);

test('the zone refuses a plan without addresses', () => {
  const change = { type: 'Change', source: 'e1', dest: 'ns', name: 'db', expected: 0 } as const;
  const applied = (addresses: string[]) =>
    apply(recoverZone([]), { ...change, plan: { generation: 1, addresses } });
  expect(applied([])).toBeUndefined();
  expect(applied(['192.0.2.1'])).toBeDefined();
});

const saw = (serial: number, value: string): RecordedOperation['outcome'] => ({
  type: 'ok',
  output: [{ name: 'db', content: { type: 'address', value }, ttl: 1, serial }],
});

test.each([
  ['NeverApplyOlder', saw(1, 'a')],
  ['OnePlanPerGeneration', saw(2, 'b')],
  ['RecordNonEmpty', { type: 'fail', reason: 'the name has no addresses' }],
] as const)('the condition detects a violation of %s', (broken, second) => {
  const history = [saw(2, 'a'), second].map((outcome, at) => ({
    process: `c${at}`,
    operation: { type: 'resolve', name: 'db' },
    invoke: 2 * at,
    return: 2 * at + 1,
    ...(outcome && { outcome }),
  }));
  const world = { ...start, history };
  expect(monotonicRecords.judge({ world, steps: [] })).toMatchObject({ broken });
});

test('options that are out of range are refused by name', () => {
  const cluster = clusterOf(1, 2);
  const endpoints = new Map(['a', 'b'].map((node) => [node, '192.0.2.1']));
  expect(() => dnsLoadBalancing({ ...cluster, ttlSeconds: 0 })).toThrow(/ttlSeconds/);
  expect(() => dnsLoadBalancing({ ...cluster, enactors: [] })).toThrow(/enactors/);
  expect(() => dnsLoadBalancing({ ...cluster, endpoints })).toThrow(/same address/);
});
