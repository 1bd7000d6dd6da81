/** The condition on client histories rejects wrong answers, and only those. */
import { expect, test } from 'vitest';
import { createWorld, played, work } from '../../../harness/model-api.ts';
import type { Answer } from '../../../impl/slo-alerting/message.ts';
import { countedWithin } from '../../../models/slo-alerting/condition.ts';
import { model } from '../../../models/slo-alerting/model.ts';
import { fixed } from '../../../models/slo-alerting/scopes.ts';
import { ask, count, flush } from '../../../models/slo-alerting/workload.ts';

const counted = countedWithin(fixed.error);

/** Two requests are flushed, and a third is not. Alice asks for the median twice. */
const all = work('h1', 'collector', 'alice');
const run = played(createWorld(model.replay.protocol, {}), [
  count('h1', 100),
  count('h1', 100, { bad: true }),
  flush('h1'),
  all,
  ask('alice'),
  all,
  count('h1', 900),
  ask('alice'),
  all,
]);
if (typeof run === 'string') throw new Error(run);
const { world } = run;

/** The verdict if Alice's last answer is changed in this way. */
function verdictWith(change: Partial<Answer>): string {
  const last = world.history.at(-1);
  const output = { requests: 2, bad: 1, time: 100, ...change };
  const history = world.history.map((entry) =>
    entry === last ? { ...entry, outcome: { type: 'ok', output } as const } : entry,
  );
  const verdict = counted.judge({ world: { ...world, history }, steps: [] });
  return verdict.verdict === 'violation' ? verdict.broken : verdict.verdict;
}

test('an answer with what was flushed is right, with or without what was not', () => {
  expect(world.history.at(-1)?.outcome).toMatchObject({ output: { requests: 2 } });
  expect(counted.judge(run)).toEqual({ verdict: 'ok' });
  expect(verdictWith({})).toBe('ok');
  expect(verdictWith({ requests: 3 })).toBe('ok');
});

test('an answer without what was flushed is wrong, and so is one with more than was counted', () => {
  expect(verdictWith({ requests: 1 })).toBe('flushed requests are in the total');
  expect(verdictWith({ bad: 0 })).toBe('flushed requests are in the total');
  expect(verdictWith({ requests: 4 })).toBe('nothing is counted twice');
  expect(verdictWith({ bad: 2 })).toBe('nothing is counted twice');
});

test('a median is that of the requests, within the relative error', () => {
  const wrong = 'quantiles are within the relative error';
  expect([94, 96, 104, 106].map((time) => verdictWith({ time }))).toEqual([
    wrong,
    'ok',
    'ok',
    wrong,
  ]);
  expect(verdictWith({ time: null })).toBe(wrong);
});

test('a total never falls', () => {
  const alice = world.history.filter(({ process }) => process === 'alice');
  const before = { requests: 2, bad: 1, time: 100 };
  const outputs = [before, { ...before, requests: 1, bad: 1 }];
  const history = [
    ...world.history.slice(0, 2),
    ...alice.map((entry, index) => ({
      ...entry,
      outcome: { type: 'ok', output: outputs[index] } as const,
    })),
  ];
  const verdict = counted.judge({ world: { ...world, history }, steps: [] });
  expect(verdict).toMatchObject({ verdict: 'violation', broken: 'totals never fall' });
});
