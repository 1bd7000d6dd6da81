/**
 * The clients' condition rejects wrong histories, and the next stronger condition does not hold.
 */
import { expect, test } from 'vitest';
import type { Condition } from '../../../harness/conformance/model/condition.ts';
import { timer, work } from '../../../harness/conformance/model/moves.ts';
import { withSetup } from '../../../harness/model-api.ts';
import { applyAll } from '../../../harness/simulation/apply.ts';
import { settle } from '../../../harness/simulation/settle.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import type { NodeWorld, World } from '../../../harness/simulation/world.ts';
import type { Outcome } from '../../../impl/protocol.ts';
import { retryBudget } from '../../../impl/retry-budget/retry-budget.ts';
import { accurateWithinBudget } from '../../../models/retry-budget/condition.ts';
import { model } from '../../../models/retry-budget/model.ts';
import { doneBy, frontsWith, policy, replayed } from '../../../models/retry-budget/scopes.ts';
import { ask } from '../../../models/retry-budget/workload.ts';
import { brokenByChance } from '../../generated-history.ts';
import { PlainStage } from '../../stage.ts';

/** Alice's call was executed and acknowledged. */
const asked = applyAll(createWorld(model.replay.protocol, {}), [ask('alice', 'o1')]).world;
const { world } = settle(asked);

const brokenIn = (changed: World) => {
  const verdict = accurateWithinBudget.judge({ world: changed, steps: [] });
  return verdict.verdict === 'violation' ? verdict.broken : verdict.verdict;
};
const withOutcome = (outcome: Outcome): World => ({
  ...world,
  history: world.history.map((entry) => ({ ...entry, outcome })),
});
const written = (name: string, ...records: readonly unknown[]): World => {
  const node = world.nodes.get(name) as NodeWorld;
  return { ...world, nodes: new Map(world.nodes).set(name, { ...node, records }) };
};

test('a call that was executed once and acknowledged is accepted', () => {
  expect(doneBy(world, 's1')).toEqual([{ body: 'o1' }]);
  expect(brokenIn(world)).toBe('ok');
});

test('a call that was executed twice is a violation', () => {
  expect(brokenIn(written('s1', { body: 'o1' }, { body: 'o1' }))).toBe('at most once');
});

test('a success without an execution is a violation, and so is a failure after one', () => {
  const lie = 'a success was executed';
  expect(brokenIn(written('s1'))).toBe(lie);
  expect(brokenIn(written('s1', { body: 'o2' }))).toBe(lie);
  expect(brokenIn(withOutcome({ type: 'fail', reason: '' }))).toBe('a failure was not executed');
});

test('one call does not pay for a retry', () => {
  expect(brokenIn(written('front', 1, 2))).toBe('attempts stay within the budget');
});

/** The server has begun, alice times out, and the server ends its work. */
function workLate(wayTicks: number, left: number) {
  const fronts = frontsWith({ ...policy, tryTicks: 12, wayTicks });
  const stage = new PlainStage(
    createWorld(withSetup(retryBudget({ ...replayed, fronts }), replayed), {}),
    model.mapping,
  );
  stage.take(ask('alice', 'o1', { left }));
  for (const event of work('alice', 'front', 's1')(stage.world)) stage.take(event);
  stage.take(timer('alice', 'timeout'));
  stage.take(timer('s1', 'work'));
  const verdict = accurateWithinBudget.judge(stage);
  return verdict.verdict === 'violation' ? verdict.broken : verdict.verdict;
}

test('late work is accepted if a clock must have been wrong, but not if the deadline was too long', () => {
  expect(workLate(4, 100)).toBe('ok');
  expect(workLate(4, 13)).toBe('ok');
  expect(workLate(0, 5)).toBe('no work after the deadline');
});

/** The next stronger condition. */
const onceEach: Condition = {
  name: 'calls that are done once each',
  judge({ world: end }) {
    const bodies = replayed.servers.flatMap((s) => doneBy(end, s).map(({ body }) => body));
    if (new Set(bodies).size === bodies.length) return { verdict: 'ok' };
    return { verdict: 'violation', broken: 'calls that are done once each', words: '' };
  },
};

test('the next stronger condition fails in a generated history: an idempotent call is executed twice', () => {
  expect(brokenByChance(model.replay, onceEach)).toBe('calls that are done once each');
});
