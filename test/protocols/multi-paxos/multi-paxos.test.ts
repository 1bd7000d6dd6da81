/** The options of Multi-Paxos, a cluster of one, and the limit of its guarantee. */

import { expect, test } from 'vitest';
import { call, played, timer, work } from '../../../harness/conformance/model/moves.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import type { World } from '../../../harness/simulation/world.ts';
import { type MultiPaxosOptions, multiPaxos } from '../../../impl/multi-paxos/multi-paxos.ts';
import { model } from '../../../models/multi-paxos/model.ts';
import { brokenByChance } from '../../generated-history.ts';
import { answeredOrNever } from '../paxos/answered-or-never.ts';

const nodes: MultiPaxosOptions = { servers: ['s1'], clients: ['alice'] };

test.each<[string, Partial<MultiPaxosOptions>]>([
  ['no servers', { servers: [] }],
  ['one name for two nodes', { clients: ['s1'] }],
  ['a log without commands', { retained: 0 }],
  ['an election timeout of less than two heartbeats', { electionTicks: 9 }],
])('the options refuse %s', (_, options) => {
  expect(() => multiPaxos({ ...nodes, ...options })).toThrow(RangeError);
});

test('a single server is its own majority, and any text is a key', () => {
  const operations = [
    { type: 'put', key: '__proto__', value: '' },
    { type: 'get', key: '__proto__' },
    { type: 'get', key: 'constructor' },
  ];
  const run = played(createWorld(multiPaxos(nodes), { strict: true }), [
    timer('s1', 'election'),
    ...operations.flatMap((operation) => [call('alice', operation), work('s1', 'alice')]),
  ]);
  const outcomes = typeof run === 'string' ? run : run.world.history.map(({ outcome }) => outcome);
  expect(outcomes).toEqual([null, '', null].map((output) => ({ type: 'ok', output })));
});

test('a request that was never answered can have been applied', () => {
  const crashable = model.replay.protocol.clients;
  const scope = { ...model.replay, faults: ['crash'] as const, crashable };
  expect(brokenByChance(scope, answeredOrNever)).toBe('answered or never done');
});

test('a restart with a smaller `retained` cuts the log, which would otherwise get a gap', () => {
  const put = [call('alice', { type: 'put', key: 'k', value: '' }), work('s1', 'alice')];
  const moves = [timer('s1', 'election'), ...put, ...put, ...put, ...put];
  const { world } = played(createWorld(multiPaxos(nodes), {}), moves) as { world: World };
  const stored = world.protocol
    .program('s1')
    .compacted?.('s1', world.nodes.get('s1')?.records ?? []);
  const smaller = multiPaxos({ ...nodes, retained: 2 }).program('s1');
  const { log, applied } = smaller.start('s1', stored ?? [], new Map()).state;
  expect([...log.keys()]).toEqual([applied - 1, applied]);
});
