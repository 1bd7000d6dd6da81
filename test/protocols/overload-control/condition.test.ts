/**
 * The clients' condition rejects wrong histories, and the next stronger condition does not hold.
 */
import { expect, test } from 'vitest';
import type { Condition, FinishedRun } from '../../../harness/conformance/model/condition.ts';
import { arrive, crash, lose, timer, work } from '../../../harness/conformance/model/moves.ts';
import type { Move } from '../../../harness/conformance/model/scenario.ts';
import type { Event } from '../../../harness/simulation/event.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import type { NodeWorld, World } from '../../../harness/simulation/world.ts';
import type { Outcome, Protocol } from '../../../impl/protocol.ts';
import { playedOrThrow } from '../../../models/lib/played-or-throw.ts';
import { timelyAndAccurate } from '../../../models/overload-control/condition.ts';
import { model } from '../../../models/overload-control/model.ts';
import { doneIn, link } from '../../../models/overload-control/scopes.ts';
import { request } from '../../../models/overload-control/workload.ts';
import { brokenByChance } from '../../generated-history.ts';

const inside = work('door', 's1', 's2');

const run = (moves: readonly (Event | Move)[], protocol: Protocol = model.replay.protocol) =>
  playedOrThrow(createWorld(protocol, { link }), moves);

const brokenIn = (finished: FinishedRun) => {
  const verdict = timelyAndAccurate.judge(finished);
  return verdict.verdict === 'violation' ? verdict.broken : verdict.verdict;
};

const called = [inside, request('alice', 'o1'), ...arrive('Call')];
const atLastStage = [...called, inside, timer('s1', 'work'), inside];
const givesUp = [...called, timer('alice', 'timeout')];
const served = run([...atLastStage, timer('s2', 'work'), ...arrive('Reply')]);

test('a success means exactly one execution, and a refusal none', () => {
  const [done] = doneIn(served.world);
  const written = (...records: readonly unknown[]): World => {
    const node = served.world.nodes.get('s2') as NodeWorld;
    const nodes = new Map(served.world.nodes).set('s2', { ...node, records });
    return { ...served.world, nodes };
  };
  const withOutcome = (outcome: Outcome): World => ({
    ...served.world,
    history: served.world.history.map((entry) => ({ ...entry, outcome })),
  });
  expect(brokenIn(served)).toBe('ok');
  expect(brokenIn({ ...served, world: written(done, done) })).toBe('at most once');
  expect(brokenIn({ ...served, world: written() })).toBe('a success was executed');
  const refused = withOutcome({ type: 'fail', reason: '' });
  expect(brokenIn({ ...served, world: refused })).toBe('a refusal was not executed');
});

/** The same service with a load shedder that ignores all messages. */
const silent: Protocol = {
  ...model.replay.protocol,
  program(node) {
    const program = model.replay.protocol.program(node);
    return node === 'door' ? { ...program, receive: () => undefined } : program;
  },
};

test('a timeout is a violation, unless something was slow or lost', () => {
  expect(brokenIn(run(givesUp, silent))).toBe('a timely reply');
  expect(brokenIn(run(givesUp))).toBe('ok');
  expect(brokenIn(run(givesUp.toSpliced(3, 0, crash('s1')), silent))).toBe('ok');
});

test('a timeout is accepted while the renewal of credits is overdue', () => {
  const waits = [...lose('Hello s2'), ...atLastStage, timer('s1', 'beat')];
  expect(brokenIn(run([...waits, timer('alice', 'timeout')]))).toBe('ok');
});

test('the verdict is the same for a run whose messages are copies', () => {
  const { world, steps } = run(givesUp, silent);
  const copied = steps.map((step) => ({ ...step, event: structuredClone(step.event) }));
  expect(brokenIn({ world, steps: copied })).toBe('a timely reply');
});

/** The next stronger condition. */
const kept: Condition = {
  name: 'kept in the queue until it is served',
  judge({ steps }) {
    const isSentAway = steps.some(
      ({ node, event, effects }) =>
        node === 'door' &&
        event.type === 'timer' &&
        effects.some((one) => one.kind === 'send' && one.message.type === 'Reply'),
    );
    if (!isSentAway) return { verdict: 'ok' };
    return { verdict: 'violation', broken: 'kept in the queue until it is served', words: '' };
  },
};

test('the next stronger condition fails in a generated history: a request can be refused when it has waited', () => {
  expect(brokenByChance(model.replay, kept)).toBe('kept in the queue until it is served');
});

test('a late timer refuses the requests that have expired meanwhile', () => {
  const state = run(called.slice(1)).world.nodes.get('door')?.state;
  const step = model.replay.protocol
    .program('door')
    .timeout?.(state, 'beat', { monotonic: 30, wall: 0 });
  expect(step?.effects[0]).toMatchObject({ message: { result: { type: 'refused' } } });
});
