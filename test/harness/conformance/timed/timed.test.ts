/** Generated histories on a clock, and the timed properties that are checked in them. */
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { replay, replayEvents } from '../../../../harness/conformance/checks/replay.ts';
import { defineSettings } from '../../../../harness/conformance/model/define-model.ts';
import { defineMapping } from '../../../../harness/conformance/model/mapping.ts';
import type { Model } from '../../../../harness/conformance/model/model.ts';
import { notBefore, within } from '../../../../harness/conformance/model/timed/bounds.ts';
import { isWithinClockBounds } from '../../../../harness/conformance/model/timed/clock-scope.ts';
import type {
  TimedProperty,
  TimedStep,
} from '../../../../harness/conformance/model/timed/timed-property.ts';
import { chosenSteps } from '../../../../harness/conformance/replay/choices.ts';
import { plans } from '../../../../harness/conformance/replay/plan.ts';
import {
  addTimedRun,
  noTimedFigures,
  timedShortfalls,
} from '../../../../harness/conformance/replay/timed-evidence.ts';
import { inVariation } from '../../../../harness/conformance/run/variation.ts';
import { type Applied, run } from '../../../../harness/simulation/apply.ts';
import { usualFaults } from '../../../../harness/simulation/fault.ts';
import { createWorld } from '../../../../harness/simulation/start.ts';
import type { Protocol } from '../../../../impl/protocol.ts';
import { eventProblem } from '../../../../scripts/replay/event-shape.ts';
import {
  anySpec,
  input,
  type LeaseNode,
  lease,
  leaseTicks,
  modelOf,
  retransmitter,
  type Sender,
} from './fixtures.ts';

const allFaults: Partial<Model['replay']> = {
  faults: [...usualFaults, 'clock drift', 'clock jump', 'pause'],
  crashesMax: 2,
  clock: { share: 1, drift: 0.2, jump: 15, pause: 25 },
};

const check = (model: Model) => replay(model, anySpec, { shrinkTriesMax: 150 });

function histories({ replay: scope }: Model): readonly (readonly Applied[])[] {
  const sample = fc.sample(plans(scope, scope.eventsMax), { seed: 1, numRuns: scope.histories });
  return sample.map((plan) => [...chosenSteps(scope, plan, createWorld(scope.protocol))]);
}

const figuresOf = (model: Model) =>
  histories(model).reduce((sum, steps) => addTimedRun(sum, model, steps), noTimedFigures);

describe('a retransmitter', () => {
  const isTimer = ({ event }: TimedStep): boolean => event.type === 'timer';
  const resent = within<Sender>('resent', {
    pending: ({ unacknowledged }) => unacknowledged,
    closes: (step) => isTimer(step) && step.before?.unacknowledged,
    ticks: 10,
  });
  const paced = notBefore<Sender>('paced', { opens: isTimer, forbids: isTimer, ticks: 10 });
  const acknowledged = (ticks: number, needsNetwork: boolean | readonly string[]): TimedProperty =>
    within<Sender>('acknowledged', {
      pending: (state) => state.unacknowledged,
      ticks,
      needsNetwork,
    });
  const model = (protocol: Protocol, timed: readonly TimedProperty[], scope = allFaults): Model =>
    modelOf(protocol, [input('a', 'send')], scope, timed);

  test('meets its bounds under all faults, each of which is effective if it can be', () => {
    const correct = model(retransmitter(), [resent, paced, acknowledged(14, ['a', 'b'])]);
    const { verdict, failure, faults } = check(correct);
    expect([verdict, failure?.story]).toEqual(['ok', undefined]);
    expect(faults['clock drift']?.effective).toBeGreaterThan(0);
    expect(faults.pause?.effective).toBeGreaterThan(0);
    expect(faults['clock jump']?.effective).toBe(0);
    expect(timedShortfalls(correct, figuresOf(correct))).toEqual([]);
  });

  test('is caught if load pushes its timer back, with a short list that replays', () => {
    const broken = model(retransmitter({ pushesBack: true }), [resent]);
    const { events = [], summary } = check(broken).failure ?? {};
    expect(summary).toMatch(
      /opened on a at t=0 and was due by t=10 \(10 ticks\), but is still open at t=11/,
    );
    expect(events.map(({ type }) => type)).toEqual([
      'startClock',
      'input',
      'elapse',
      'input',
      'elapse',
    ]);
    expect(replayEvents(broken, anySpec, JSON.parse(JSON.stringify(events)))?.summary).toBe(
      summary,
    );
    expect(replayEvents(model(retransmitter(), [resent]), anySpec, events)).toBeUndefined();
  });

  test('keeps the clock in a shrunk list only if all histories run on one', () => {
    const never = {
      name: 'never sends',
      violation: (state: unknown) => ((state as Sender).next > 1 ? 'it has sent' : undefined),
    };
    const shrunk = (share: number) => {
      const failing = { ...model(retransmitter(), [], { clock: { share } }), invariants: [never] };
      return check(failing).failure?.events.map(({ type }) => type);
    };
    expect(shrunk(1)).toEqual(['startClock', 'input']);
    expect(shrunk(0.99)).toEqual(['input']);
  });

  test.each([
    [11, resent],
    [9, paced],
  ])('is caught if its timeout is %i instead of 10', (ticks, property) => {
    expect(check(model(retransmitter({ ticks }), [property])).failure?.name).toBe(property.name);
  });

  test('meets a bound on the round trip only if the bound needs the network and is long enough', () => {
    for (const property of [
      acknowledged(14, false),
      acknowledged(14, ['a']),
      acknowledged(3, true),
    ])
      expect(check(model(retransmitter(), [property])).verdict).toBe('violation');
  });

  test('raises no alarm in any sublist of its histories', () => {
    const correct = model(retransmitter(), [resent, paced, acknowledged(14, true)]);
    for (const [index, steps] of histories(correct).entries()) {
      const events = steps
        .map(({ event }) => event)
        .filter((_, at) => at === 0 || (at + index) % 4 > 0);
      expect(replayEvents(correct, anySpec, events)?.story).toBeUndefined();
    }
  });

  test('misses a deadline that no timer guards, when the run is settled', () => {
    const never = within<Sender>('never', { pending: ({ next }) => next > 1, ticks: 500 });
    const events = [{ type: 'startClock' } as const, input('a', 'send')];
    expect(replayEvents(model(retransmitter(), [never]), anySpec, events)?.name).toBe('never');
  });

  test('has histories with and without a clock, whose events are valid and within the bounds', () => {
    const clock = { ...allFaults.clock, share: 0.5 };
    const all = histories(model(retransmitter(), [], { ...allFaults, clock }));
    const timed = all.filter(([first]) => first?.event.type === 'startClock');
    expect(Math.abs(timed.length - all.length / 2)).toBeLessThan(10);
    for (const { event } of timed.flat())
      expect([eventProblem(event), isWithinClockBounds(clock, event)]).toEqual([undefined, true]);
    expect(isWithinClockBounds(clock, { type: 'drift', node: 'a', rate: 1.21 })).toBe(false);
  });

  test('is vacuous if a property is never decided, or nothing runs on a clock', () => {
    const idle = within<Sender>('idle', { pending: () => false, ticks: 1 });
    const timed = model(retransmitter(), [idle]);
    expect(timedShortfalls(timed, figuresOf(timed))).toEqual([
      'timed property "idle" was triggered 0 times and never decided',
    ]);
    const { clock: _, ...untimed } = timed.replay;
    expect(timedShortfalls({ ...timed, replay: untimed }, noTimedFigures)).toEqual([
      'the model has timed properties, but no clock and no soak',
    ]);
    const soaked = { timed: [idle, acknowledged(14, true)], replay: untimed, soak: {} as never };
    expect(timedShortfalls(soaked, noTimedFigures)).toEqual([]);
  });

  describe('with settings and a node that stays down', () => {
    const varied = (
      timedOf: (ticks: number) => readonly TimedProperty[],
      lateAt?: number,
    ): Model => {
      const settings = defineSettings({
        draw: (fc) => fc.constantFrom(6, 10, 20),
        scope: (ticks) => ({
          protocol: retransmitter({ ticks: ticks === lateAt ? 2 * ticks : ticks }),
          timed: timedOf(ticks),
        }),
        histories: 24,
      });
      return model(retransmitter(), [resent], {
        ...allFaults,
        histories: 6,
        eventsMax: 30,
        settings,
        survives: [['b']],
      });
    };
    const resentIn = (ticks: number) =>
      within<Sender>('resent in time', {
        pending: ({ unacknowledged }) => unacknowledged,
        closes: (step) => isTimer(step) && step.before?.unacknowledged,
        ticks,
      });

    test('passes, and counts the properties of the settings', () => {
      const result = check(varied((ticks) => [resentIn(ticks), acknowledged(ticks + 4, true)]));
      expect([result.verdict, result.failure?.story]).toEqual(['ok', undefined]);
      expect(result.depth?.survived).toBeGreaterThan(0);
      expect(result.timed?.properties['resent in time']?.decided).toBeGreaterThan(0);
    });

    test('fails in the setting that is late, and the stored run fails again', () => {
      const late = varied((ticks) => [resentIn(ticks)], 20);
      const { failure } = check(late);
      expect(failure).toMatchObject({ name: 'resent in time', setting: 20 });
      expect(replayEvents(inVariation(late, failure), anySpec, failure?.events ?? [])?.name).toBe(
        'resent in time',
      );
    });

    test('is vacuous if a property of the settings is never decided', () => {
      const idle = within<Sender>('idle', { pending: () => false, ticks: 1 });
      expect(check(varied(() => [idle])).shortfalls).toEqual([
        'timed property "idle" was triggered 0 times and never decided',
      ]);
    });
  });

  test('reports a timed property that throws as an error of the model', () => {
    const broken = within<Sender>('broken', { pending: ({ next }) => next > 1, ticks: () => -1 });
    const { failure } = check(model(retransmitter(), [broken]));
    expect(failure?.summary).toMatch(/a timed property threw RangeError/);
    expect(failure?.guilty?.party).toBe('model');
  });

  test('is blamed for a forbidden step if the run then misses a deadline', () => {
    const mapping = defineMapping({
      module: 'Any',
      abstraction: ({ nodes, clock }) => ({
        x: clock && (nodes.get('a')?.state as Sender | undefined)?.next !== 1 ? 1 : 0,
      }),
      actions: { input: 'stutter' },
    });
    const blamed = (ticks: number) => {
      const scope = {
        config: 'Any.cfg',
        faults: ['loss'],
        crashesMax: 0,
        clock: { share: 1 },
        eventsMax: 8,
      } as const;
      return check({ ...model(retransmitter({ ticks }), [resent], scope), mapping }).failure
        ?.guilty;
    };
    expect(blamed(30)?.reason).toMatch(
      /^if the run continues, timed property "resent" is violated/,
    );
    expect(blamed(10)?.party).toBe('undecided');
  });

  test('is refused if a fault of clocks has no bound', () => {
    expect(() => check(model(retransmitter(), [], { faults: ['pause'] }))).toThrow(
      "the fault 'pause' needs a bound in clock.pause",
    );
  });
});

describe('a lease', () => {
  const workload = [input('holder', 'acquire'), input('holder', 'use')];
  const isUse = ({ before, after }: TimedStep<LeaseNode>): boolean =>
    after !== undefined && after.uses > (before?.uses ?? 0);
  const exclusive: TimedProperty = {
    name: 'exclusive',
    observe() {
      let isGranted = false;
      return {
        advance: () => undefined,
        step(given) {
          const step = given as TimedStep<LeaseNode>;
          if (step.node === 'grantor') isGranted = step.after?.isGranted === true;
          return isUse(step) && !isGranted ? 'the holder uses an expired lease' : undefined;
        },
      };
    },
  };
  const kept = notBefore<LeaseNode>('kept', {
    acrossNodes: true,
    opens: ({ before, after }) => before?.request !== after?.request && String(after?.request),
    forbids: ({ event }) => event.type === 'timer' && '1',
    ticks: leaseTicks,
  });
  const verdictOf = (protocol: Protocol, scope: Partial<Model['replay']>): string =>
    check(modelOf(protocol, workload, { histories: 60, ...scope }, [exclusive])).verdict;
  const drift: Partial<Model['replay']> = {
    faults: ['clock drift'],
    clock: { share: 1, drift: 0.2 },
  };
  const jump: Partial<Model['replay']> = { faults: ['clock jump'], clock: { share: 1, jump: 15 } };

  test('needs a margin only if clocks drift', () => {
    expect(verdictOf(lease(leaseTicks), {})).toBe('ok');
    expect(verdictOf(lease(leaseTicks), drift)).toBe('violation');
    expect(verdictOf(lease(32), { ...allFaults, crashesMax: 0 })).toBe('ok');
  });

  test('breaks on the wall clock when it jumps', () => {
    expect(verdictOf(lease(leaseTicks, 'wall'), jump)).toBe('violation');
    const { verdict, faults } = check(modelOf(lease(50, 'wall'), workload, jump, [exclusive]));
    expect(verdict).toBe('ok');
    expect(faults['clock jump']?.effective).toBeGreaterThan(0);
  });

  test("is kept by the grantor for its duration from the holder's request", () => {
    const scope = { ...allFaults, crashesMax: 0 };
    expect(check(modelOf(lease(leaseTicks), workload, scope, [kept])).verdict).toBe('ok');
    expect(check(modelOf(lease(15), workload, scope, [kept])).failure?.summary).toMatch(
      /opened on holder at t=0 and lasts until t=20 \(20 ticks\), but grantor acted at t=15/,
    );
  });

  test('is forgotten in a crash, which only a wait that survives crashes reports', () => {
    const request = { type: 'Request', source: 'holder', dest: 'grantor', number: 1 };
    const protocol = lease(leaseTicks);
    const steps = run(createWorld(protocol), [
      { type: 'startClock' },
      input('holder', 'acquire'),
      { type: 'deliver', message: request },
      { type: 'crash', node: 'grantor' },
      { type: 'restart', node: 'grantor' },
    ]);
    const events = steps.map(({ event }) => event);
    const failures = [false, true].map((survivesCrash) => {
      const pending = ({ isGranted }: LeaseNode): boolean => isGranted;
      const held = notBefore('held', { pending, ticks: leaseTicks, survivesCrash });
      const model = modelOf(protocol, workload, { crashesMax: 1 }, [held]);
      return replayEvents(model, anySpec, events)?.name;
    });
    expect(failures).toEqual([undefined, 'held']);
  });
});
