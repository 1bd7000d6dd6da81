/** The events that a host receives from an embedded Raft server. */
import { expect, test } from 'vitest';
import { propose } from '../../../impl/raft/embedded-server.ts';
import { hostedRun, hostInput } from '../../../models/raft/hosted-run.ts';

test('every replica applies what the leader proposes, and a follower refuses', () => {
  const of = hostedRun([
    hostInput(40, 's1', 'a'),
    hostInput(40, 's1', 'a'),
    hostInput(50, 's2', 'x'),
    hostInput(50, 's1', '?'),
  ]);
  const applied = [
    { type: 'applied', index: 2, term: 1, command: 'a', output: 0, state: 'a' },
    { type: 'applied', index: 3, term: 1, command: 'a', output: 1, state: 'aa' },
  ];
  expect(of('s1')).toEqual([
    { type: 'tick' },
    { type: 'startedLeading', term: 1 },
    ...applied,
    { type: 'readIndex', id: 7, index: 3 },
  ]);
  expect(of('s2').slice(1)).toEqual([...applied, { type: 'refused', request: propose('x') }]);
});

test('a leader that is cut off confirms no read, stops leading, and is restored from a snapshot', () => {
  const writes = [...'bcdefghi'].flatMap((text, index) =>
    ['s2', 's3'].map((node) => hostInput(110 + 4 * index, node, text)),
  );
  const of = hostedRun(
    [hostInput(41, 's1', '?'), hostInput(41, 's1', 'lost'), ...writes],
    ({ source, dest }, at) => at >= 40 && at < 170 && [source, dest].includes('s1'),
  );
  const types = of('s1').map(({ type }) => type);
  expect(types.slice(0, 4)).toEqual(['tick', 'startedLeading', 'stoppedLeading', 'restored']);
  expect(of('s1').at(-1)).toMatchObject({ type: 'applied', state: 'bcdefghi' });
});
