/** Requirements other than a client history steer the search, and every kind of run comes early. */

import { expect, test } from 'vitest';
import { fuzz } from '../../../../harness/conformance/checks/fuzz.ts';
import { AbstractStates } from '../../../../harness/conformance/fuzz/abstract-states.ts';
import { Explorer } from '../../../../harness/conformance/fuzz/explorer.ts';
import { Fuzzer } from '../../../../harness/conformance/fuzz/fuzzer.ts';
import { FuzzTally } from '../../../../harness/conformance/fuzz/tally.ts';
import { ViewEffort } from '../../../../harness/conformance/fuzz/view-effort.ts';
import type { Model } from '../../../../harness/conformance/model/model.ts';
import { noConfig } from '../../../../harness/conformance/model/no-specification.ts';
import { createRandom } from '../../../../harness/conformance/run/random.ts';
import {
  defineModel,
  defineSettings,
  input,
  type Program,
  type Protocol,
  type TimedProperty,
  type World,
} from '../../../../harness/model-api.ts';
import { loadFor } from '../../../../harness/project-paths.ts';
import { createWorld } from '../../../../harness/simulation/start.ts';
import { locateModel } from '../../../../scripts/models/located-model.ts';

type Replay = Model['replay'];

const spec = await loadFor({ specs: '' }, noConfig);

/**
 * An input gives a node a job of `length` timeouts. With `stalls`, a second input cancels its
 * timer.
 */
function jobs(length: number, stalls = false, nodes = ['a', 'b']): Protocol {
  const step = (left: number) => ({
    state: { left },
    effects: left > 0 ? [{ kind: 'setTimer', timer: 'work', ticks: 1 } as const] : [],
  });
  const program: Program<{ left: number }, never, never, never, unknown> = {
    start: () => step(0),
    receive: () => undefined,
    timeout: ({ left }) => step(left - 1),
    input: (state) =>
      stalls && state.left > 0
        ? { state, effects: [{ kind: 'cancelTimer', timer: 'work' }] }
        : step(length),
  };
  return { name: 'jobs', nodes, clients: [], program: () => program };
}

const unless = (isBad: boolean) => (isBad ? 'bad' : undefined);
const idle = ({ nodes }: World) => unless(Object(nodes.get('a')?.state).left > 0);

function modelOf(protocol: Protocol, scope: Partial<Replay> = {}): Model {
  const workload = () => [input('a', 'job')];
  return defineModel({
    name: 'jobs',
    replay: { protocol, workload, faults: [], settled: idle, ...scope },
  });
}

function outcomes(model: Model): readonly string[] {
  const explorer = new Explorer(model, createRandom(1));
  return Array.from({ length: 200 }, () => explorer.explore().kind);
}

function failure(model: Model, runs: number): string | undefined {
  const fuzzer = new Fuzzer(model, spec, { seed: 1 });
  while (fuzzer.counts.runs < runs && !fuzzer.failing) fuzzer.next();
  return fuzzer.failing?.run.found?.kind;
}

test.each<[string, Replay['settled']]>([
  ['reads the world', idle],
  ['returns true or false', (world) => !idle(world)],
  ['reads the steps', (_, { steps }) => steps.slice(-1).map(({ after }) => idle(after))[0]],
  ['throws before the world is at rest', (world) => idle(world) && expect.unreachable()],
])('walks ask a `settled` that %s', (_, settled) => {
  expect(outcomes(modelOf(jobs(3, true), { settled }))).toContain('unsettled');
  expect(outcomes(modelOf(jobs(3), { settled }))).not.toContain('unsettled');
});

test('a walk that does not settle fails only if its checked run does', () => {
  const slow = modelOf(jobs(200));
  expect(outcomes(slow)).toContain('unsettled');
  expect(failure(slow, 200)).toBeUndefined();
  expect(failure(modelOf(jobs(3, true), { eventsMax: 1 }), 200)).toBe('settled');
});

test.each<[string, (world: World) => boolean]>([
  ['a node that stays down', ({ nodes }) => nodes.get('b')?.up === false],
  ['a setting', ({ nodes }) => nodes.has('c')],
  ['the clock', ({ clock }) => clock !== undefined],
])('the first runs include a settled one with %s', (_, isBad) => {
  const model = modelOf(jobs(3), {
    faults: ['crash'],
    survives: [['b']],
    clock: { share: 0.01 },
    settings: defineSettings({
      draw: (fc) => fc.constant(3),
      scope: () => ({ protocol: jobs(3, false, ['a', 'b', 'c']) }),
    }),
    settled: (world) => unless(isBad(world)),
  });
  expect(failure(model, 4)).toBe('settled');
});

test.each<[string, (node: string) => unknown]>([
  ['a field', (node) => node],
  ['a list', (node) => [node]],
  ['a set', (node) => new Set([node])],
  ['a map', (node) => new Map([[node, 1]])],
  ['an object', (node) => ({ [node]: 1 })],
])('a name in %s stands for the status of its node', (_, holding) => {
  const [alive, alsoAlive, failed] = ['b', 'c', 'd'].map((next) => {
    const start = (self: string) => ({
      state: { hasFailed: self === 'd', next: self === 'a' ? holding(next) : null },
      effects: [],
    });
    const program = () => ({ start, receive: () => undefined });
    const world = createWorld({ ...jobs(0, false, ['a', 'b', 'c', 'd']), program });
    return new AbstractStates(world).referencesOf(world);
  });
  expect(alive).toEqual(alsoAlive);
  expect(alive).not.toEqual(failed);
});

test('most walks go to the view that currently yields, and the other keeps some', () => {
  const effort = new ViewEffort();
  const random = createRandom(1);
  for (const fruitful of ['pairs', 'steps']) {
    let count = 0;
    for (let walk = 0; walk < 1000; walk++) {
      const view = effort.draw(['pairs', 'steps'], random);
      effort.credit(view, view === fruitful);
      if (view === fruitful) count += 1;
    }
    expect(count).toBeGreaterThan(650);
    expect(count).toBeLessThan(950);
  }
});

test('a state is late if no process reached it in the first half of its events', async () => {
  const model = modelOf(jobs(3));
  const tally = new FuzzTally();
  const round = await fuzz(model, spec, { seed: 1, events: 1000 });
  const { events } = round.counts;
  tally.add(round, 0);
  tally.add({ ...round, states: [...round.states, [-1, 0, 1], [-2, 0, 1]] }, 0, events);
  tally.add({ ...round, states: [[-2, 0, 1]] }, 0);
  expect(tally.result(model, 1).lateStates).toBe(1);
});

test('a timed property that few histories decide gets more histories on a clock', async () => {
  /** Only a run on a clock whose first two inputs are 4 ticks apart decides it. */
  const rare: TimedProperty = {
    name: 'rare',
    observe() {
      const inputs: number[] = [];
      return {
        advance: () => undefined,
        step: ({ event, at }) => void (event.type === 'input' && inputs.push(at)),
        counts: () => ({ triggered: 1, decided: Number(inputs[1]! - inputs[0]! === 4) }),
      };
    },
  };
  const scope = { clock: { share: 0.01 }, histories: 100, eventsMax: 8 };
  const model = { ...modelOf(jobs(1), scope), timed: [rare] };
  const verdicts: string[] = [];
  for (const seed of [1, 2, 3, 4, 5, 6]) {
    const tally = new FuzzTally();
    tally.add(await fuzz(model, spec, { seed, events: 6_000 }), 0);
    verdicts.push(tally.result(model, seed).verdict);
  }
  expect(verdicts).toEqual(Array(6).fill('ok'));
});

test('walks alone find a late step that only the specification forbids', async () => {
  const model = await locateModel('two-phase-commit');
  const loaded = await loadFor(model.project, model.replay.config);
  const search = (mapping: Model['mapping']) => {
    const fuzzer = new Fuzzer({ ...model, mapping }, loaded, { seed: 1 });
    while (fuzzer.counts.runs < 150 && !fuzzer.failing) fuzzer.next(['fixed']);
    return fuzzer;
  };
  const { actions } = model.mapping;
  const deliver = (step: { before: World }) =>
    step.before.time > 30 ? 'stutter' : Object(actions).deliver(step);
  const wrong = search({ ...model.mapping, actions: { ...actions, deliver } });
  expect(wrong.failing?.run.found?.kind).toBe('step');
  expect(search(model.mapping)).toMatchObject({ failing: undefined, counts: { unconfirmed: 0 } });
});
