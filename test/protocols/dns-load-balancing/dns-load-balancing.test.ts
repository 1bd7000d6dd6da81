/** The parts of DNS load balancing that no history of correct code reaches, and the strength of its client condition. */

import { expect, test } from 'vitest';
import {
  createWorld,
  type FinishedRun,
  played,
  type RecordedOperation,
  timer,
  work,
} from '../../../harness/model-api.ts';
import { dnsLoadBalancing } from '../../../impl/dns-load-balancing/dns-load-balancing.ts';
import { apply, recoverZone } from '../../../impl/dns-load-balancing/zone.ts';
import { clusterOf, registered, replayed } from '../../../models/dns-load-balancing/cluster.ts';
import { monotonicRecords } from '../../../models/dns-load-balancing/properties.ts';
import { connect, resolve, setServing } from '../../../models/dns-load-balancing/workload.ts';

const protocol = registered(replayed);
const start = createWorld(protocol);
const all = work(...protocol.nodes);
const round = [all, timer('planner', 'check'), all];

test('the zone refuses a plan without addresses', () => {
  const change = { type: 'Change', source: 'e1', dest: 'ns', name: 'db', expected: 0 } as const;
  const applied = (addresses: string[]) =>
    apply(recoverZone([]), { ...change, plan: { generation: 1, addresses } });
  expect(applied([])).toBeUndefined();
  expect(applied(['192.0.2.1'])).toBeDefined();
});

test('a connection from the cache is not linearizable, which the condition allows', () => {
  const moves = [
    ...round,
    resolve('alice'),
    all,
    setServing('web3', false),
    ...round,
    ...round,
    resolve('bob'),
    all,
    connect('alice'),
    all,
  ];
  const { world } = played(start, moves) as FinishedRun;
  expect(monotonicRecords(true).judge({ world, steps: [] })).toEqual({ verdict: 'ok' });
  expect(monotonicRecords(false).judge({ world, steps: [] })).toMatchObject({
    broken: 'NeverApplyOlder',
  });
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
  expect(monotonicRecords(true).judge({ world, steps: [] })).toMatchObject({ broken });
});

test('options that are out of range are refused by name', () => {
  const cluster = clusterOf(1, 2);
  const endpoints = new Map(['a', 'b'].map((node) => [node, '192.0.2.1']));
  expect(() => dnsLoadBalancing({ ...cluster, ttlSeconds: 0 })).toThrow(/ttlSeconds/);
  expect(() => dnsLoadBalancing({ ...cluster, enactors: [] })).toThrow(/enactors/);
  expect(() => dnsLoadBalancing({ ...cluster, endpoints })).toThrow(/same address/);
});
