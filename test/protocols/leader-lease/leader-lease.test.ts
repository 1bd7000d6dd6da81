/** Options and names of locks are untrusted input, and compacted records mean the same as all of them. */
import { describe, expect, test } from 'vitest';
import { createWorld } from '../../../harness/simulation/start.ts';
import { leaderLease } from '../../../impl/leader-lease/leader-lease.ts';
import type { Protocol } from '../../../impl/protocol.ts';
import { mapping } from '../../../models/leader-lease/mapping.ts';
import { leadersOf } from '../../../models/leader-lease/steady-clocks.ts';
import { acquire, read, write } from '../../../models/leader-lease/workload.ts';
import { PlainStage } from '../../stage.ts';

const nodes = { store: 'store', storage: 'storage', clients: ['alice'] };

describe('the options', () => {
  test('give each node a name of its own', () => {
    expect(() => leaderLease({ ...nodes, storage: 'alice' })).toThrow(RangeError);
  });

  test.each([0, 1.5, Number.NaN])('do not take %s beats', (beats) => {
    expect(() => leaderLease({ ...nodes, beats })).toThrow(RangeError);
  });
});

test('any text may be the name of a lock or a value, and locks do not know each other', () => {
  const locks = ['', ' ', 'beat jobs', 'retry', 'constructor', '__proto__', 'Schloß\n'];
  const stage = new PlainStage(createWorld(leaderLease(nodes), { strict: true }), mapping);
  const calls = locks.flatMap((lock) => [
    acquire('alice', lock),
    write('alice', 1, lock, lock),
    read('alice', lock),
  ]);
  for (const call of calls) {
    stage.take(call);
    for (;;) {
      const [message] = stage.world.network.inFlight;
      if (message === undefined) break;
      stage.take({ type: 'deliver', message });
    }
  }
  expect(stage.outcomes()).toEqual(
    locks.flatMap((lock) => ['alice 1', 'alice true', `alice ${JSON.stringify(lock)}`]),
  );
  stage.take({ type: 'timer', node: 'store', timer: '' });
  for (let beat = 0; beat < 3; beat++)
    stage.take({ type: 'timer', node: 'alice', timer: 'beat beat jobs' });
  const left = locks.filter((lock) => leadersOf(stage.world, lock).length > 0);
  expect(left).toEqual(locks.filter((lock) => lock !== 'beat jobs'));
});

test('store and storage find the same state in their compacted records', () => {
  const stage = new PlainStage(createWorld(leaderLease(nodes), { strict: true }), mapping);
  for (const event of [acquire('alice'), write('alice', 1, 'a'), write('alice', 1, 'b')]) {
    stage.take(event);
    for (let message = stage.world.network.inFlight[0]; message !== undefined; ) {
      stage.take({ type: 'deliver', message });
      message = stage.world.network.inFlight[0];
    }
  }
  stage.take({ type: 'timer', node: 'store', timer: 'jobs' });
  stage.take(acquire('alice', 'other'));
  stage.settle();
  const protocol: Protocol = leaderLease(nodes);
  for (const node of ['store', 'storage']) {
    const { records = [] } = stage.world.nodes.get(node) ?? {};
    const program = protocol.program(node);
    const fewer = program.compacted?.(node, records) ?? [];
    const stateOf = (from: readonly unknown[]) => program.start(node, from, new Map()).state;
    expect(fewer.length).toBeGreaterThan(0);
    expect(stateOf(fewer)).toEqual(stateOf(records));
  }
});
