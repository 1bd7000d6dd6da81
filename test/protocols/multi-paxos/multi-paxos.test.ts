/** The options of Multi-Paxos, a cluster of one, and the limit of its guarantee. */
import { expect, test } from 'vitest';
import { soakModel } from '../../../harness/conformance/checks/soak.ts';
import { call, played, timer, work } from '../../../harness/conformance/model/moves.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import { type MultiPaxosOptions, multiPaxos } from '../../../impl/multi-paxos/multi-paxos.ts';
import { model } from '../../../models/multi-paxos/model.ts';
import { brokenByChance } from '../../generated-history.ts';
import { answeredOrNever } from '../paxos/answered-or-never.ts';

const nodes: MultiPaxosOptions = { servers: ['s1'], clients: ['alice'] };

test.each<[string, Partial<MultiPaxosOptions>]>([
  ['no servers', { servers: [] }],
  ['one name for two nodes', { clients: ['s1'] }],
  ['a log without commands', { retained: 0 }],
  ['a timeout that is not a number', { retryTicks: Number.NaN }],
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

test('a server that restarts with a smaller `retained` still helps a peer to catch up', () => {
  expect(soakModel(model, { seed: 11, run: 7 }).failures).toEqual([]);
});
