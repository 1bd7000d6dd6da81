/** The clients' condition fails on broken runs. */
import { expect, test } from 'vitest';
import { crash } from '../../../harness/conformance/model/moves.ts';
import { applyAll, run } from '../../../harness/simulation/apply.ts';
import { settle } from '../../../harness/simulation/settle.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import type { NodeWorld, World } from '../../../harness/simulation/world.ts';
import type { Outcome } from '../../../impl/protocol.ts';
import { served } from '../../../models/load-balancer/condition.ts';
import { doneIn, recordsOf, replayed } from '../../../models/load-balancer/scopes.ts';
import { request } from '../../../models/load-balancer/workload.ts';

/** Alice's request was executed and acknowledged. */
const asked = applyAll(createWorld(replayed.protocol, {}), [request('alice', 'o1')]).world;
const { world, steps } = settle(asked);
const [backend = ''] = replayed.protocol.nodes.filter(
  (node) => recordsOf(world, node).length > 0 && node.startsWith('b'),
);

const brokenIn = (changed: World) => {
  const verdict = served.judge({ world: changed, steps: [] });
  return verdict.verdict === 'violation' ? verdict.broken : verdict.verdict;
};
const withOutcome = (outcome: Outcome): World => ({
  ...world,
  history: world.history.map((entry) => ({ ...entry, outcome })),
});
const written = (...records: readonly unknown[]): World => {
  const node = world.nodes.get(backend) as NodeWorld;
  return { ...world, nodes: new Map(world.nodes).set(backend, { ...node, records }) };
};
const [done] = doneIn(world);

test('a request that was done once, and answered, is served', () => {
  expect(done?.body).toBe('o1');
  expect(brokenIn(world)).toBe('ok');
});

test('a request that was done twice is not', () => {
  expect(brokenIn(written(done, done))).toBe('at most once');
});

test('a success without execution is a violation, and so is a failure after execution', () => {
  expect(brokenIn(written())).toBe('an answer means that it was done');
  expect(brokenIn(withOutcome({ type: 'fail', reason: '' }))).toBe(
    'a failure means that it was not done',
  );
});

test('a backend that was removed does nothing', () => {
  expect(brokenIn(written({ type: 'removed' }, done))).toBe('nothing after the removal');
});

test('an error has a cause, and the passing of time is not one', () => {
  const words = (outcome: Outcome, faults: typeof steps = []) => {
    const verdict = served.judge({ world: withOutcome(outcome), steps: [...steps, ...faults] });
    return verdict.verdict === 'violation' ? verdict.words : verdict.verdict;
  };
  const unexplained = 'o1 of alice has no answer, and nothing was wrong';
  expect(words({ type: 'fail', reason: '' })).toBe(unexplained);
  expect(words({ type: 'info', reason: '' })).toBe(unexplained);
  expect(words({ type: 'info', reason: '' }, run(world, [crash('l1')]))).toBe('ok');
});
