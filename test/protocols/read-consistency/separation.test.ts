/**
 * The limit of each level: some generated history keeps its guarantee, and breaks the next stronger
 * one.
 */
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { apply } from '../../../harness/simulation/apply.ts';
import { enabledEvents } from '../../../harness/simulation/enabled.ts';
import type { Event } from '../../../harness/simulation/event.ts';
import { openOperation } from '../../../harness/simulation/history.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import type { World } from '../../../harness/simulation/world.ts';
import type { Level } from '../../../impl/read-consistency/message.ts';
import { judgeLevel, promised } from '../../../models/read-consistency/guarantees.ts';
import { refined } from '../../../models/read-consistency/scopes.ts';
import { put, read } from '../../../models/read-consistency/workload.ts';

const choices = fc.array(fc.nat(1_000), { minLength: 60, maxLength: 160 });

type Outside = (world: World) => readonly Event[];

const protocol = refined(3, ['alice', 'bob']);

/** Each number chooses what happens next: a call, or the arrival of a message. */
function play(list: readonly number[], workload: Outside): World {
  return list.reduce(
    (world, choice) => {
      const scope = { faults: ['reordering'] as const, crashesMax: 0 };
      const events = [...workload(world), ...enabledEvents(world, scope)];
      const event = events[choice % events.length];
      return (event && apply(world, event)) ?? world;
    },
    createWorld(protocol, { network: 'copies' }),
  );
}

const keeps = ({ history }: World, level: Level, as: Level) =>
  judgeLevel(history, level, promised[as]).verdict !== 'violation';

/** Alice writes, and reads at a follower, as Bob does. */
function atFollower(level: Level): Outside {
  return (world) => {
    const calls = [
      put('alice', `${world.history.length}`),
      read('alice', level, 'r3'),
      read('bob', level, 'r3'),
    ];
    return calls.filter(({ node }) => openOperation(world, node) === undefined);
  };
}

describe('on generated histories', () => {
  test.each([
    ['session', 'strong'],
    ['bounded', 'strong'],
    ['any', 'session'],
  ] as const)('%s reads do not keep the promise of %s reads', (level, stronger) => {
    const run = (list: readonly number[]) => play(list, atFollower(level));
    const holds = fc.property(choices, (list) => keeps(run(list), level, stronger));
    const found = fc.check(holds, { seed: 7, numRuns: 500, endOnFailure: true });
    expect(found.failed).toBe(true);
    const [list] = found.counterexample as [number[]];
    expect(keeps(run(list), level, level)).toBe(true);
  });
});

test('a session goes on after a write with an unknown outcome', () => {
  const call = ({ node, operation }: ReturnType<typeof put>, invoke: number) => ({
    process: node,
    operation,
    invoke,
  });
  const ok = (output: unknown) => ({ type: 'ok', output }) as const;
  const verdictFor = (value: string | null) =>
    judgeLevel(
      [
        { ...call(put('alice', 'first'), 0), return: 1, outcome: ok({ at: 1 }) },
        { ...call(put('alice', 'second'), 2), outcome: { type: 'info', reason: 'no answer' } },
        { ...call(read('alice', 'session', 'r3'), 4), return: 5, outcome: ok({ values: [value] }) },
      ],
      'session',
    ).verdict;
  expect(['first', 'second', null].map(verdictFor)).toEqual(['ok', 'ok', 'violation']);
});
