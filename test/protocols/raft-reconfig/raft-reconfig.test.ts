/** Membership changes as clients see them: the bug of 2015, validation, and another state machine than the store. */
import { describe, expect, test } from 'vitest';
import { call, played, synced, timer, work } from '../../../harness/conformance/moves.ts';
import { createModuleGraph } from '../../../harness/conformance/mutants/module-graph.ts';
import { applyPatches, loadCompiler } from '../../../harness/conformance/mutants/patch.ts';
import { toHistory } from '../../../harness/conformance/replay/operations.ts';
import type { Move } from '../../../harness/conformance/scenario.ts';
import { checkLinearizable } from '../../../harness/consistency/linearizability/linearizability.ts';
import { moduleHost } from '../../../harness/files.ts';
import type { Event } from '../../../harness/simulation/event.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import type { World } from '../../../harness/simulation/world.ts';
import { oneOf } from '../../../impl/lib/validation/shape.ts';
import type { Protocol } from '../../../impl/protocol.ts';
import { jsonSnapshot } from '../../../impl/raft/raft.ts';
import { raftReconfig, reconfigurable } from '../../../impl/raft-reconfig/raft-reconfig.ts';
import { changesTooEarly } from '../../../models/raft-reconfig/mutants.ts';
import { storeWithMembers } from '../../../models/raft-reconfig/object.ts';
import { scenarios } from '../../../models/raft-reconfig/scenarios.ts';
import { replayedSetting, sectorBytes } from '../../../models/raft-reconfig/scopes.ts';
import { root } from '../../../scripts/repository.ts';
import { isWhole } from '../../effort.ts';

const { servers, clients, voters } = replayedSetting;
const all = work(...servers, ...clients);

function play(protocol: Protocol, moves: readonly (Move | Event)[]): World {
  const run = played(createWorld(protocol, { network: 'copies', sectorBytes }), moves);
  if (typeof run === 'string') throw new Error(run);
  return run.world;
}

describe('two leaders in turn remove different servers', () => {
  const { events = [] } = scenarios.find(({ source }) => source.includes('2015')) ?? {};
  const verdict = (protocol: Protocol): string => {
    const { history } = play(protocol, [
      ...(events as readonly Move[]),
      call('c1', { type: 'members' }),
      all,
    ]);
    return checkLinearizable(toHistory(history), storeWithMembers(voters) as never).verdict;
  };

  test('the history is linearizable', () => {
    expect(verdict(raftReconfig(replayedSetting))).toBe('ok');
  });

  test.runIf(isWhole)('with the bug of 2015, an acknowledged change is lost', async () => {
    const host = moduleHost(root);
    const patched = applyPatches(changesTooEarly, (file) => host.read(file), await loadCompiler());
    const code = await createModuleGraph(host).load('impl/raft-reconfig/raft-reconfig.ts', patched);
    expect(
      verdict((code as { raftReconfig: typeof raftReconfig }).raftReconfig(replayedSetting)),
    ).toBe('violation');
  });
});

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
      isRead: () => false,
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
  const calls = operations.flatMap((operation) => [call('c1', operation), all]);
  const { history } = play(counter, [synced(...servers), timer('s1', 'election'), all, ...calls]);
  expect(history.map(({ outcome }) => outcome)).toEqual([
    { type: 'ok', output: 1 },
    { type: 'fail', reason: 's1 is the last voter' },
    { type: 'ok', output: null },
    { type: 'ok', output: null },
    { type: 'ok', output: 2 },
    { type: 'ok', output: { voters: ['s2'], learners: [] } },
  ]);
});
