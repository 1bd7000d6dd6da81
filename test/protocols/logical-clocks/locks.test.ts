/** The guarantees and limits of the locks, and arbitrary lock names. */
import { describe, expect, test } from 'vitest';
import type { Condition } from '../../../harness/conformance/model/condition.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import { logicalClocks } from '../../../impl/logical-clocks/logical-clocks.ts';
import type { Operation } from '../../../impl/logical-clocks/message.ts';
import { mapping, processIn } from '../../../models/logical-clocks/mapping.ts';
import { model } from '../../../models/logical-clocks/model.ts';
import { acquire, release } from '../../../models/logical-clocks/workload.ts';
import { brokenByChance } from '../../generated-history.ts';
import { PlainStage } from '../../stage.ts';

const processes = ['alice', 'bob'];
const setting = { processes, driftMax: 500, waitingMax: 100 };

describe('the options', () => {
  test.each([
    { processes: ['alice', 'alice'] },
    { driftMax: -1 },
    { driftMax: Number.NaN },
    { waitingMax: 0 },
  ])('do not allow %j', (options) => {
    expect(() => logicalClocks({ ...setting, ...options })).toThrow(RangeError);
  });

  test('allow clocks that do not differ at all', () => {
    expect(logicalClocks({ processes, driftMax: 0, waitingMax: 1 }).clients).toEqual(processes);
  });
});

test('any text may be the name of a lock, and a lock without requests takes no memory', () => {
  const locks = ['', ' ', 'retry', 'constructor', '__proto__', 'Schloß\n'];
  const stage = new PlainStage(createWorld(logicalClocks(setting), { strict: true }), mapping);
  for (const act of [acquire, release]) {
    for (const lock of locks) stage.play(act('alice', lock)).settle();
    const known = [...processIn(stage.world, 'bob').queue.keys()];
    expect(known).toEqual(act === acquire ? [...locks].sort() : []);
  }
  expect(stage.outcomes()).toHaveLength(2 * locks.length);
  expect(stage.outcomes().filter((outcome) => outcome === 'alice true')).toHaveLength(locks.length);
});

test('a process alone is inside at once', () => {
  const alone = logicalClocks({ ...setting, processes: ['alice'] });
  const stage = new PlainStage(createWorld(alone, { strict: true }), mapping);
  stage.take(acquire('alice'));
  expect(stage.outcomes()).toEqual(['alice {"time":1,"process":"alice"}']);
});

/** More than Lamport's order can promise: clocks do not know who has called first. */
const firstCalled: Condition = {
  name: 'first called, first served',
  judge({ world: { history } }) {
    const granted = history.filter(
      ({ operation, outcome }) =>
        (operation as Operation).type === 'acquire' && outcome?.type === 'ok',
    );
    for (const one of granted)
      for (const other of granted) {
        const isSame = (one.operation as Operation).lock === (other.operation as Operation).lock;
        if (isSame && one.invoke < other.invoke && (one.return ?? 0) > (other.return ?? 0))
          return { verdict: 'violation', broken: 'the order of calls', words: other.process };
      }
    return { verdict: 'ok' };
  },
};

test('who has called first need not be served first: a generated history shows it', () => {
  expect(brokenByChance(model.replay, firstCalled)).toBe('the order of calls');
});

test('a client cannot acquire a lock that it holds, or release one that it does not', () => {
  const stage = new PlainStage(createWorld(logicalClocks(setting)), mapping);
  for (const event of [acquire('alice'), acquire('alice'), release('bob')])
    stage.settle().take(event);
  expect(stage.outcomes().slice(1)).toEqual(['alice fail', 'bob fail']);
});
