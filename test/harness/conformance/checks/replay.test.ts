import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { replay, replayEvents } from '../../../../harness/conformance/checks/replay.ts';
import type { Failure, ReplayResult } from '../../../../harness/conformance/result/result.ts';
import type { Event } from '../../../../harness/simulation/event.ts';
import { type Planted, tally } from '../tally.ts';
import { clients, counter, type Parts, tallyMapping, tallyModel } from '../tally-model.ts';
import { type SpecOptions, tallySpec } from '../tally-spec.ts';

const file = 'test/harness/conformance/tally.ts';
const sources = () => [{ path: file, text: readFileSync(file, 'utf8') }];
const reproduce = (events: readonly Event[]) => `run ${events.length} events`;
function run(parts: Parts = {}, planted: SpecOptions = {}): ReplayResult {
  return replay(tallyModel(parts), tallySpec('replay', planted), { sources, reproduce });
}

function failureOf(parts: Parts, planted: SpecOptions = {}): Failure {
  const { failure } = run(parts, planted);
  if (failure === undefined) throw new Error('nothing was found');
  return failure;
}

const planting = (planted: Planted): Parts => ({ protocol: tally(clients, planted) });

/** Events in few words: `call c1`, `deliver Add c1>s #1`. */
function words(events: readonly Event[]): readonly string[] {
  return events.map((event) => {
    const cut = 'crashAfter' in event ? ` cut ${event.crashAfter}` : '';
    if ('message' in event) {
      const { type, source, dest, id } = event.message as typeof event.message & { id: number };
      return `${event.type} ${type} ${source}>${dest} #${id}${cut}`;
    }
    return `${event.type} ${'node' in event ? event.node : ''}${cut}`.trim();
  });
}

const add = (id: number) => ({ type: 'Add', source: 'c1', dest: 's', id });

/** The server does not deduplicate requests. */
const forgets: Planted = {
  server: (honest) => ({
    receive(state, message) {
      const last = new Map([...state.last].filter(([client]) => client !== message.source));
      return honest.receive({ ...state, last }, message);
    },
  }),
};

/** The server carries out its effects in the wrong order. */
const answersFirst: Planted = {
  server: (honest) => ({
    receive(state, message) {
      const step = honest.receive(state, message);
      return step === undefined ? undefined : { ...step, effects: [...step.effects].reverse() };
    },
  }),
};

/** The client never retries. */
const withoutRetry: Planted = {
  client: (honest) => ({
    call(state, operation) {
      const step = honest.call?.(state, operation);
      if (step === undefined) return undefined;
      return { ...step, effects: step.effects.filter(({ kind }) => kind !== 'setTimer') };
    },
  }),
};

describe('a correct implementation', () => {
  it('passes, with statistics', () => {
    const result = run();
    expect(result).toMatchObject({ verdict: 'ok', histories: 300, shortfalls: [] });
    expect(result.failure).toBeUndefined();
    expect(result.operations).toBeGreaterThan(500);
    expect(result.faults.loss?.effective).toBeGreaterThan(10);
    expect(Object.keys(result.actions).sort()).toEqual(['Call', 'Crash', 'Finish', 'Handle']);
    expect(Math.min(...Object.values(result.actions))).toBeGreaterThan(10);
  });

  it('gives the same result for the same seed, and other histories for another', () => {
    const measure = (seed: number) => {
      const { seconds: _, ...rest } = replay(tallyModel(), tallySpec('replay'), {
        seed,
        histories: 60,
      });
      return rest;
    };
    expect(measure(7)).toEqual(measure(7));
    expect(measure(8).eventsByType).not.toEqual(measure(7).eventsByType);
  });

  it('goes on in further rounds until the evidence is there, within their limit', () => {
    const needing = (operations: number) =>
      replay(
        tallyModel({ model: { evidence: { operations, effectiveFaults: {} } } }),
        tallySpec('replay'),
        { histories: 10, roundsMax: 4 },
      );
    const one = needing(1);
    expect(one).toMatchObject({ verdict: 'ok', histories: 10 });
    const more = needing(one.outcomes.ok + one.outcomes.fail + 1);
    expect(more).toMatchObject({ verdict: 'ok', rounds: 2, histories: 20 });
    expect(needing(10_000)).toMatchObject({ verdict: 'vacuous', rounds: 4, histories: 40 });
  });

  it('is vacuous with too few operations or effective faults', () => {
    const model = tallyModel({
      model: { evidence: { operations: 10_000, effectiveFaults: { crash: 50 } } },
    });
    const result = replay(model, tallySpec('replay'), { histories: 40 });
    expect(result.verdict).toBe('vacuous');
    // The server has no volatile state, so a crash between steps is never effective.
    expect(result.shortfalls).toEqual([
      expect.stringMatching(/^\d+ operations completed, at least 10000 required$/),
      'crash was effective in 0 histories, at least 50 required',
    ]);
  });
});

describe('a bug in the implementation', () => {
  it('is found, shrunk to the fewest events, and blamed on it', () => {
    const failure = failureOf(planting(forgets));
    expect(failure).toMatchObject({ kind: 'step', name: 'Handle', seed: 2020 });
    expect(words(failure.events)).toEqual([
      'call c1',
      'deliver Add c1>s #1',
      'timer c1',
      'deliver Add c1>s #1',
    ]);
    expect(failure.guilty).toEqual({
      party: 'implementation',
      reason: 'the resulting state violates the invariant TotalInv',
    });
  });

  it('is reported with the action, the function, the conjunct and the client history', () => {
    const { story } = failureOf(planting(forgets));
    expect(story).toMatch(
      / {2}m.id = 1\n {2}last\[m.source\] = 1\n {2}TLA\+ +Handle +specs\/tally\/Tally.tla:20:1/,
    );
    expect(story).toMatch(/TypeScript +handle +test\/harness\/conformance\/tally.ts:\d+/);
    expect(story).toMatch(
      /first conjunct that is false, specs\/tally\/Tally.tla:22:6 in Handle\n {2}m.id > last/,
    );
    expect(story).toMatch(/left +m.id +1\n +right +last\[m.source\] +1/);
    expect(story).toMatch(/ {2}total\n {4}before {2}1\n {4}code {4}2/);
    expect(story).toContain('The closest allowed step is Finish(c1)');
    expect(story).toContain('counter: no order explains this operation');
    expect(story.split('\n').at(-1)).toBe('run 4 events');
  });

  it('in the order of effects is found by a crash between two of them', () => {
    const failure = failureOf(planting(answersFirst));
    expect(failure).toMatchObject({ kind: 'step', name: 'Finish' });
    expect(words(failure.events)).toEqual([
      'call c1',
      'deliver Add c1>s #1 cut 1',
      'deliver Added s>c1 #1',
    ]);
    expect(failure.guilty?.party).toBe('implementation');
  });

  it('that only stops progress is found by settling', () => {
    const failure = failureOf(planting(withoutRetry));
    expect(failure).toMatchObject({ kind: 'settled', guilty: { party: 'implementation' } });
    expect(words(failure.events)).toEqual(['call c1', 'drop Add c1>s #1']);
    expect(failure.summary).toBe('after the faults stopped: a client still waits for its answer');
  });

  it('that throws is reported as an exception of the implementation', () => {
    const throws: Planted = {
      server: () => ({
        receive() {
          throw new RangeError('no such client');
        },
      }),
    };
    const failure = failureOf(planting(throws));
    expect(failure).toMatchObject({ kind: 'exception', guilty: { party: 'implementation' } });
    expect(words(failure.events)).toEqual(['call c1', 'deliver Add c1>s #1']);
    expect(failure.summary).toContain('no such client');
  });

  it('that hides in a variable outside the state is reported as nondeterminism', () => {
    // Every handler runs twice, so a variable that changes between the two calls is detected.
    let asked = 0;
    const counts: Planted = {
      client: (honest) => ({
        call(state, operation) {
          asked += 1;
          const step = honest.call?.(state, operation);
          if (step === undefined || asked >> 1 !== 40) return step;
          return { ...step, state: { ...step.state, id: step.state.id + 5 } };
        },
      }),
    };
    const failure = failureOf(planting(counts));
    expect(failure).toMatchObject({ kind: 'nondeterminism' });
    expect(failure.summary).toContain('not deterministic');
  });

  it('is not blamed when a check changes its answer on the same events', () => {
    let asked = 0;
    const judge = () =>
      ++asked === 3
        ? ({ verdict: 'violation', broken: 'prompt', words: 'c1 waited too long' } as const)
        : ({ verdict: 'ok' } as const);
    const model = tallyModel({ model: { condition: { name: 'moody', judge } } });
    const { verdict, failure } = replay(model, tallySpec('replay'), { histories: 5 });
    expect([verdict, failure?.kind, failure?.guilty?.party]).toEqual([
      'unknown',
      'inconsistent check',
      'undecided',
    ]);
    expect(failure?.story).toContain('c1 waited too long');
  });

  it('that changes a state in place is caught where it does so', () => {
    const mutates: Planted = {
      server: (honest) => ({
        receive(state, message) {
          (state.last as Map<string, unknown>).delete(message.source);
          return honest.receive(state, message);
        },
      }),
    };
    const failure = failureOf(planting(mutates));
    expect(failure).toMatchObject({ kind: 'exception', guilty: { party: 'implementation' } });
    expect(failure.summary).toContain('must not change what it has returned');
  });
});

describe('a bug in the specification', () => {
  it('that violates its own invariant is blamed on it', () => {
    const failure = failureOf({}, { find: "total' = total + 1", replace: "total' = total + 2" });
    expect(words(failure.events)).toEqual(['call c1', 'deliver Add c1>s #1']);
    expect(failure.guilty).toEqual({
      party: 'specification',
      reason:
        'the specification alone violates TotalInv at depth 1 from the last state on which it agreed with the code',
    });
    expect(failure.story).toMatch(/ {2}total\n {4}before {2}0\n {4}spec {4}2\n {4}code {4}1/);
  });

  it('that forbids a harmless step is left undecided, because a property may be missing', () => {
    const find = 'm.id > last[m.source]';
    const failure = failureOf({}, { find, replace: 'm.id > last[m.source] + 1' });
    expect(words(failure.events)).toEqual(['call c1', 'deliver Add c1>s #1']);
    expect(failure.guilty?.reason).toContain('may lack the property');
    expect(failure.story).toContain('Likely at fault: undecided');
  });

  it('whose steps match the code but violate an invariant is blamed on it', () => {
    const failure = failureOf({}, { invariant: 'SmallInv' });
    expect(failure).toMatchObject({ kind: 'invariant', name: 'SmallInv' });
    expect(failure.guilty?.party).toBe('specification');
    // Two additions, no matter whose: one client twice needs an answer in between.
    expect(words(failure.events).toSorted()).toEqual([
      'call c1',
      'call c2',
      'deliver Add c1>s #1',
      'deliver Add c2>s #1',
    ]);
  });
});

describe('a bug in the mapping', () => {
  const mapped = (actions: typeof tallyMapping.actions): Parts => ({
    mapping: { ...tallyMapping, actions: { ...tallyMapping.actions, ...actions } },
  });

  it('is blamed on it when the spec allows the step under another name', () => {
    const failure = failureOf(
      mapped({ call: ({ node }) => ['Call', node === 'c1' ? 'c2' : 'c1'] }),
    );
    expect(words(failure.events)).toEqual(['call c1']);
    expect(failure.guilty).toEqual({
      party: 'mapping',
      reason:
        'the specification allows this step, but as Call(c1), and the mapping misnames every such step',
    });
  });

  it('is blamed on it when it calls a real step a stutter', () => {
    const failure = failureOf(mapped({ call: 'stutter' }));
    expect(words(failure.events)).toEqual(['call c1']);
    expect(failure.guilty?.party).toBe('mapping');
  });

  it('is blamed on it when it names what the spec does not have', () => {
    const failure = failureOf(mapped({ call: () => ['Begin'] }));
    expect(failure).toMatchObject({ kind: 'exception', guilty: { party: 'mapping' } });
    expect(failure.story).toContain('names Begin, which is not an action of Tally');
    const stray = () => run({ mapping: { ...tallyMapping, module: 'Talley' } });
    expect(stray).toThrow(/of Talley .*does not name a module of Tally: Tally/);
  });

  it('is blamed on it when it throws, with the location', () => {
    const deliver = () => JSON.parse('what is this?') as never;
    const failure = failureOf(mapped({ deliver }));
    expect(failure).toMatchObject({ kind: 'exception', guilty: { party: 'mapping' } });
    expect(failure.story).toMatch(
      /'deliver' of the mapping of Tally.* threw SyntaxError at \S*:\d+/,
    );
  });

  it('is not blamed without evidence when the initial state violates Init', () => {
    const failure = failureOf({
      mapping: {
        ...tallyMapping,
        abstraction: (world) => ({ ...tallyMapping.abstraction(world), crashes: 1 }),
      },
    });
    expect(failure).toMatchObject({ kind: 'initial', events: [], guilty: { party: 'undecided' } });
    expect(failure.story).toContain('crashes: 0 in Init, 1 in the code');
  });
});

describe('a workload or a condition that throws', () => {
  it('ends the run, and does not pass', () => {
    const { replay: scope } = tallyModel();
    const workload: typeof scope.workload = (world) => {
      if (world.time > 20) throw new RangeError('enough');
      return scope.workload(world);
    };
    expect(() => run({ model: { replay: { ...scope, workload } } })).toThrow('enough');
    const settled = () => JSON.parse('unsettled') as never;
    expect(() => run({ model: { replay: { ...scope, settled } } })).toThrow('unsettled');
  });
});

describe('a bug that code and specification share', () => {
  it('is found only by the client history', () => {
    // To clients an addition should add two; code and spec agree on one.
    const object = {
      ...counter,
      apply: (state: number) => [{ state: state + 2, output: state + 2 }],
    };
    const failure = failureOf({ model: { object } });
    expect(failure).toMatchObject({ kind: 'consistency', guilty: { party: 'consistency only' } });
    expect(words(failure.events)).toEqual([
      'call c1',
      'deliver Add c1>s #1',
      'deliver Added s>c1 #1',
    ]);
    expect(failure.story).toContain('no order explains this operation');
  });
});

describe('an event list', () => {
  it('gives the same report after a round trip through JSON', () => {
    const parts = planting(forgets);
    const { events, story } = failureOf(parts);
    const token = JSON.parse(JSON.stringify(events)) as readonly Event[];
    const again = replayEvents(tallyModel(parts), tallySpec('replay'), token, {
      sources,
      reproduce,
    });
    expect(again?.story).toBe(story);
    expect(again?.events).toEqual(events);
  });

  it('of a failure to settle fails again', () => {
    const parts = planting(withoutRetry);
    const { events } = failureOf(parts);
    const again = replayEvents(tallyModel(parts), tallySpec('replay'), events);
    expect(again).toMatchObject({ kind: 'settled', events });
  });

  it('passes once the bug is fixed', () => {
    const { events } = failureOf(planting(forgets));
    expect(replayEvents(tallyModel(), tallySpec('replay'), events)).toBeUndefined();
  });

  it('stays within the scope: events that the workload does not offer are skipped', () => {
    // A fourth call would break the spec's own bound, as would a third crash.
    const calls = [1, 2, 3, 4].flatMap((id): Event[] => [
      { type: 'call', node: 'c1', operation: 'add' },
      { type: 'deliver', message: add(id) },
      {
        type: 'deliver',
        message: { ...add(id), type: 'Added', source: 's', dest: 'c1', total: id } as never,
      },
    ]);
    const crashes = [1, 2, 3].flatMap((): Event[] => [
      { type: 'crash', node: 's' },
      { type: 'restart', node: 's' },
    ]);
    for (const events of [calls, crashes]) {
      expect(replayEvents(tallyModel(), tallySpec('replay'), events)).toBeUndefined();
    }
    // Without the scope's bounds these events occur, and the spec rejects them.
    const boundless = tallyModel({ model: { replay: { ...tallyModel().replay, crashesMax: 9 } } });
    const failure = replayEvents(boundless, tallySpec('replay'), crashes);
    expect(failure).toMatchObject({ kind: 'step', name: 'Crash' });
  });
});
