/** Validation of changes and options, and another state machine than the store. */
import { expect, test } from 'vitest';
import { call, createWorld, timer, work } from '../../../harness/model-api.ts';
import { oneOf } from '../../../impl/lib/validation/shape.ts';
import { jsonSnapshot } from '../../../impl/raft/raft.ts';
import { raftReconfig, reconfigurable } from '../../../impl/raft-reconfig/raft-reconfig.ts';
import { playedOrThrow } from '../../../models/lib/played-or-throw.ts';
import { replayedSetting } from '../../../models/raft-reconfig/scopes.ts';
import { ClockedCluster } from '../../clocked-cluster.ts';

test.each([
  [{ type: 'add', server: 's9' }, 'add.server must be one of'],
  [{ type: 'add', server: 's4', refusal: 'forged' }, 'unknown field "refusal"'],
  [{ type: 'voters', servers: [] }, 'it must have 1 to 5'],
  [{ type: 'voters', servers: ['s1', 's1'] }, 'must not name a server twice'],
])('the client refuses %j', (operation, reason) => {
  expect(raftReconfig(replayedSetting).validateOperation?.(operation, 'c1')).toContain(reason);
});

test.each([
  { voters: [] },
  { voters: ['s9'] },
  { voters: ['s1', 's1'] },
  { roundsMax: 1 },
  { roundsMax: 2.5 },
])('the options %j are refused', (options) => {
  expect(() => raftReconfig({ ...replayedSetting, ...options })).toThrow(RangeError);
});

test('a counter moves to another server with its state', () => {
  const counter = reconfigurable(
    {
      name: 'counter',
      initial: 0,
      operations: oneOf(['next']),
      // A membership operation must not get here.
      isRead: (operation) => operation !== 'next',
      read: (count) => count,
      apply: (count) => ({ state: count + 1, output: count + 1 }),
      snapshot: jsonSnapshot(),
    },
    { ...replayedSetting, voters: ['s1'] },
  );
  const operations = [
    'next',
    { type: 'remove', server: 's1' },
    { type: 'add', server: 's2' },
    { type: 'voters', servers: ['s2'] },
    'next',
    { type: 'members' },
  ];
  const all = work(...counter.nodes);
  const calls = operations.flatMap((operation) => [call('c1', operation), all]);
  const { history } = playedOrThrow(createWorld(counter), [
    all,
    timer('s1', 'election'),
    all,
    ...calls,
  ]).world;
  expect(history.map(({ outcome }) => outcome)).toEqual([
    { type: 'ok', output: 1 },
    { type: 'fail', reason: 's1 is the last voter' },
    { type: 'ok', output: null },
    { type: 'ok', output: null },
    { type: 'ok', output: 2 },
    { type: 'ok', output: { voters: ['s2'], learners: [] } },
  ]);
});

test('a new client finds the cluster behind six servers that are shut down', () => {
  const servers = Array.from({ length: 9 }, (_, index) => `s${index + 1}`);
  const options = { servers, voters: servers.slice(6), segmentFrames: 64, frameBytes: 512 };
  const cluster = new ClockedCluster(raftReconfig({ ...options, clients: ['c'] }));
  for (const node of servers.slice(0, 6)) cluster.driver.apply({ type: 'crash', node });
  expect(cluster.ask('c', { type: 'put', key: 'k', value: 1 })?.type).toBe('ok');
});
