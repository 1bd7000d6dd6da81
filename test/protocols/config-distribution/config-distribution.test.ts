/**
 * The snapshot file against its definition, the options, the cost of a burst, and the condition on
 * clients' histories.
 */

import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Event, Move, RecordedOperation, World } from '../../../harness/model-api.ts';
import { createWorld, lose, timer, work } from '../../../harness/model-api.ts';
import { nextConfig, noConfig } from '../../../impl/config-distribution/config.ts';
import { configDistribution } from '../../../impl/config-distribution/config-distribution.ts';
import { writeSnapshot } from '../../../impl/config-distribution/control-plane.ts';
import { distributionSettings } from '../../../impl/config-distribution/options.ts';
import { decodeSnapshot, encodeSnapshot } from '../../../impl/config-distribution/snapshot.ts';
import type { Outcome } from '../../../impl/protocol.ts';
import { effectiveConfigs } from '../../../models/config-distribution/condition.ts';
import { replayed } from '../../../models/config-distribution/scopes.ts';
import { publish, read } from '../../../models/config-distribution/workload.ts';
import { playedOrThrow } from '../../../models/lib/played-or-throw.ts';

const seeded = { seed: 42, numRuns: 200 };
const nodes = { control: 'control', stores: ['s1'], proxies: ['p1'] };

const text = fc.oneof(
  fc.string({ unit: 'binary', maxLength: 6 }),
  fc.constantFrom('__proto__', '\ud800', ' '),
);
const configs = fc
  .array(fc.tuple(text, text), { maxLength: 5 })
  .map((changes) => nextConfig(noConfig, changes));

test('a snapshot has exactly its size and gives its configuration back, or does not fit', () => {
  const property = fc.property(configs, fc.integer({ min: -2, max: 40 }), (config, spare) => {
    const bytes = 8 + Buffer.byteLength(JSON.stringify([1, [...config.entries]])) + spare;
    const file = encodeSnapshot(config, bytes);
    const found = file && [Buffer.byteLength(file), decodeSnapshot(file)];
    expect(found).toEqual(spare < 0 ? undefined : [bytes, config]);
  });
  fc.assert(property, seeded);
});

test('a file that is truncated, or changed in one place, is refused', () => {
  const property = fc.property(configs, fc.nat(), (config, position) => {
    const file = encodeSnapshot(config, 512) as string;
    const at = position % file.length;
    const changed = file.slice(0, at) + (file[at] === '7' ? '8' : '7') + file.slice(at + 1);
    expect([file.slice(0, at), changed].map(decodeSnapshot)).toEqual([undefined, undefined]);
  });
  fc.assert(property, seeded);
});

test('an option out of range is refused by name', () => {
  for (const name of ['snapshotBytes', 'entriesMax', 'uploadTicks', 'pollTicks'])
    expect(() => configDistribution({ ...nodes, [name]: 0 })).toThrow(name);
  expect(() => configDistribution({ ...nodes, stores: [] })).toThrow('stores');
  expect(() => configDistribution({ ...nodes, snapshotBytes: 2 ** 20 })).not.toThrow();
  expect(() => configDistribution({ ...nodes, snapshotBytes: 2 ** 20 + 1 })).toThrow('at most');
});

test('a control plane whose snapshots were made too small uploads nothing, and keeps running', () => {
  const settings = distributionSettings({ ...nodes, snapshotBytes: 16 });
  const published = nextConfig(noConfig, [['key', 'value']]);
  expect(writeSnapshot(settings, { published }).effects).toEqual([
    { kind: 'setTimer', timer: 'upload', ticks: settings.uploadTicks },
  ]);
});

const deliverAll = work('control', ...replayed.stores, ...replayed.proxies);

const run = (mode: 'snapshots' | 'deltas', moves: readonly (Move | Event)[]): World =>
  playedOrThrow(createWorld(configDistribution({ ...replayed, mode })), moves).world;

test('a burst of 20 changes costs 2 messages with snapshots, and 62 with deltas', () => {
  const burst = Array.from({ length: 20 }, (_, number) => publish(['x', `v${number}`]));
  const sent = (mode: 'snapshots' | 'deltas') =>
    run(mode, [...burst, timer('control', 'upload')]).network.inFlight.length;
  expect([sent('snapshots'), sent('deltas')]).toEqual([2, 62]);
});

test('reads are not linearizable: a later read at another proxy may be older', () => {
  const distribute = (value: string, proxy: string) => [
    publish(['x', value]),
    timer('control', 'upload'),
    timer(proxy, 'poll'),
    deliverAll,
  ];
  const moves = [...distribute('a', 'p1'), ...distribute('b', 'p2')];
  const world = run('snapshots', [...moves, read('p2', 'x'), read('p1', 'x')]);
  expect(world.history.slice(2).map(({ outcome }) => outcome)).toMatchObject([
    { output: { values: ['b'] } },
    { output: { values: ['a'] } },
  ]);
  expect(effectiveConfigs(replayed).judge({ world, steps: [] })).toEqual({ verdict: 'ok' });
});

test('the deltas behind a gap are applied once a snapshot has closed it', () => {
  const gap = [publish(['x', 'a']), ...lose('Delta p1'), timer('control', 'upload')];
  const moves = [...gap, publish(['y', 'b']), deliverAll, timer('p1', 'poll'), deliverAll];
  expect(run('deltas', moves).nodes.get('p1')?.state).toMatchObject({ applied: { version: 2 } });
});

test('a proxy that restarts with less room does not serve a configuration that exceeds it', () => {
  const config = { version: 1, entries: new Map(Object.entries({ x: 'a', y: 'b' })) };
  const proxy = configDistribution({ ...nodes, entriesMax: 1 }).program('p1');
  expect(proxy.start('p1', [config], new Map()).state.applied).toEqual(noConfig);
});

const ok = (output: unknown): Outcome => ({ type: 'ok', output });
const served = (version: number, value: string) => ok({ version, values: [value] });

test.each([
  ['VersionMonotone', [served(2, 'b'), served(1, 'a')]],
  ['NoTornSnapshot', [served(2, 'a')]],
  ['BadConfigNeverApplied', [served(3, '')]],
  ['StaticStability', [served(1, 'a'), { type: 'fail', reason: 'no configuration yet' }]],
] as const)('the condition reports %s', (broken, outcomes) => {
  const publications = ['a', 'b', ''].map((value, at) => ({
    process: 'control',
    operation: { type: 'publish', changes: [['x', value]] },
    outcome: ok(at + 1),
  }));
  const operation = { type: 'read', keys: ['x'] };
  const reads = outcomes.map((outcome) => ({ process: 'p1', operation, outcome }));
  const history = [...publications, ...reads].map(
    (one, at): RecordedOperation => ({ ...one, invoke: 2 * at, return: 2 * at + 1 }),
  );
  const world = { ...run('snapshots', []), history };
  expect(effectiveConfigs(replayed).judge({ world, steps: [] })).toMatchObject({ broken });
});
