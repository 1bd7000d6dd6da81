import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Scope } from '../../../../harness/conformance/model/model.ts';
import { chosenEvents, chosenSteps } from '../../../../harness/conformance/replay/choices.ts';
import { Coverage } from '../../../../harness/conformance/replay/coverage.ts';
import { choiceLimit, type Plan, plans } from '../../../../harness/conformance/replay/plan.ts';
import { mayHappen } from '../../../../harness/conformance/run/run.ts';
import { applyAll, applyDetailed } from '../../../../harness/simulation/apply.ts';
import type { Event } from '../../../../harness/simulation/event.ts';
import type { Fault } from '../../../../harness/simulation/fault.ts';
import { createWorld } from '../../../../harness/simulation/start.ts';
import type { World } from '../../../../harness/simulation/world.ts';
import { cases } from '../../../effort.ts';
import { tally } from '../tally.ts';
import { clients, tallyModel } from '../tally-model.ts';

const { replay: scope } = tallyModel();
const plan = plans(scope, 40);
const first = createWorld(scope.protocol, scope.options);
const [drawn] = fc.sample(plan, { seed: 4, numRuns: 1 }) as [Plan];

/** The events of a plan, each of which must be possible where it is chosen. */
function play(chosen: Plan, coverage?: Coverage): readonly Event[] {
  const run = { world: first };
  const events: Event[] = [];
  for (const event of chosenEvents(scope, chosen, run, coverage)) {
    expect(mayHappen(scope, run.world, event)).toBe(true);
    const step = applyDetailed(run.world, event);
    expect(step, JSON.stringify(event)).toBeDefined();
    if (step !== undefined) run.world = step.after;
    events.push(event);
  }
  return events;
}

const faultOf = (event: Event): Fault | undefined => {
  if ('crashAfter' in event) return 'crash in the middle of a step';
  const faults = {
    drop: 'loss',
    duplicate: 'duplication',
    crash: 'crash',
    partition: 'partition',
  } as const;
  return event.type in faults ? faults[event.type as keyof typeof faults] : undefined;
};

/** The fraction of all choices that select such an event in this world. */
function share(
  world: World,
  isWanted: (event: Event) => boolean,
  { faults = [], coverage }: { faults?: readonly Fault[]; coverage?: Coverage } = {},
): number {
  const count = 256;
  const choices = Array.from({ length: count }, (_, index) => (index * choiceLimit) / count);
  const wanted = choices.filter((choice) => {
    const one = { ...drawn, faults, late: 0, choices: [choice] };
    const [event] = chosenEvents(scope, one, { world }, new Coverage(coverage));
    return event !== undefined && isWanted(event);
  });
  return wanted.length / count;
}

/** A coverage that has had this event in this world many times, and nothing else. */
function tiredOf(world: World, isIt: (event: Event) => boolean, faults: readonly Fault[] = []) {
  let coverage = new Coverage();
  for (let choice = 0; choice < choiceLimit; choice += choiceLimit / 256) {
    const next = new Coverage(coverage);
    const [event] = [
      ...chosenEvents(scope, { ...drawn, faults, choices: [choice] }, { world }, next),
    ];
    if (event !== undefined && isIt(event)) coverage = next;
  }
  return coverage;
}

const call: Event = { type: 'call', node: 'c1', operation: 'add' };
const add = (id: number) => ({ type: 'Add', source: 'c1', dest: 's', id });
const called = applyAll(first, [call]).world;
const isDelivery = ({ type }: Event) => type === 'deliver';

describe('choices', () => {
  it('always select an enabled event within the scope', () => {
    fc.assert(
      fc.property(plan, (chosen) => play(chosen).length > 0),
      { seed: 1, numRuns: cases(200, 50) },
    );
  });

  it('inject only the faults that were drawn for the history', () => {
    const property = fc.property(plan, (chosen) => {
      for (const event of play(chosen)) {
        const fault = faultOf(event);
        if (fault !== undefined) expect(chosen.faults).toContain(fault);
      }
    });
    fc.assert(property, { seed: 2, numRuns: cases(200, 50) });
  });

  it('inject every kind of fault in some history', () => {
    const all = fc.sample(plan, { seed: 3, numRuns: cases(200, 50) });
    const seen = new Set(all.flatMap((chosen) => play(chosen).map(faultOf)));
    expect(seen).toEqual(
      new Set([
        undefined,
        'loss',
        'duplication',
        'crash',
        'crash in the middle of a step',
        'partition',
      ]),
    );
  });

  it('of zero deliver the oldest message, or else take the first enabled event', () => {
    const events = play({ ...drawn, choices: [0, 0, 0, 0] });
    expect(events.map(({ type }) => type)).toEqual(['call', 'deliver', 'deliver', 'call']);
  });

  it('often reorder messages, if reordering is allowed', () => {
    const added = { type: 'Added', source: 's', dest: 'c1', id: 1, total: 1 };
    const { world } = applyAll(called, [
      { type: 'duplicate', message: add(1) },
      { type: 'deliver', message: add(1) },
      { type: 'deliver', message: added },
      call,
    ]);
    const overtakes = (event: Event) =>
      event.type === 'deliver' && (event.message as { id?: number }).id === 2;
    expect(share(world, overtakes)).toBe(0);
    expect(share(world, overtakes, { faults: ['reordering'] })).toBeGreaterThan(0.1);
  });

  it('give the same events for the same plan and coverage, and others after other histories', () => {
    const all = fc.sample(plan, { seed: 5, numRuns: 10 });
    const coverage = new Coverage();
    const inTurn = all.map((chosen) => {
      const again = play(chosen, new Coverage(coverage));
      expect(play(chosen, coverage)).toEqual(again);
      return again;
    });
    expect(inTurn).not.toEqual(all.map((chosen) => play(chosen)));
  });
});

describe('a step that the search has taken often', () => {
  it('is less likely than a new one', () => {
    const coverage = tiredOf(called, isDelivery);
    expect(share(called, isDelivery, { coverage })).toBeLessThan(share(called, isDelivery) / 5);
  });

  it('is still possible', () => {
    expect(share(called, isDelivery, { coverage: tiredOf(called, isDelivery) })).toBeGreaterThan(0);
  });

  it('is soon interrupted between its record and its reply', () => {
    const faults = ['crash in the middle of a step'] as const;
    const coverage = tiredOf(called, (event) => !('crashAfter' in event), faults);
    const cutAfter = (count: number) =>
      share(called, (event) => 'crashAfter' in event && event.crashAfter === count, {
        faults,
        coverage,
      });
    expect(cutAfter(1)).toBeGreaterThan(0.5);
    expect(cutAfter(0)).toBeLessThan(0.1);
  });
});

describe('a history', () => {
  const long = { ...drawn, choices: Array.from({ length: 1_000 }, (_, index) => index * 16_000) };

  it('ends when it only repeats itself, unless its plan has no limit on repeats', () => {
    expect(play({ ...long, faults: ['partition'], repeatsMax: 1_000 })).toHaveLength(1_000);
    const events = play({ ...long, faults: ['partition'], repeatsMax: 15 });
    expect(events.filter(({ type }) => type === 'call')).toHaveLength(6);
    expect(events.length).toBeLessThan(100);
  });

  it('has no limit on repeats in some plans', () => {
    const lengths = fc
      .sample(plans(scope, 1_000), { seed: 6, numRuns: 40 })
      .map((one) => play({ ...one, faults: ['partition'] }).length);
    expect(Math.max(...lengths)).toBeGreaterThan(300);
  });

  it('ends as soon as something is found', () => {
    expect([...chosenEvents(scope, long, { world: first, found: 'anything' })]).toEqual([]);
  });

  it('throws a program error when the step is taken, not during lookahead', () => {
    const receive = () => {
      throw new Error('planted');
    };
    const protocol = tally(clients, { server: () => ({ receive }) });
    const throwing: Scope = { ...scope, protocol };
    const world = applyAll(createWorld(protocol, scope.options), [call]).world;
    const zero = { ...drawn, choices: [0] };
    expect([...chosenEvents(throwing, zero, { world })]).toEqual([
      { type: 'deliver', message: add(1) },
    ]);
    expect(() => [...chosenSteps(throwing, zero, world)]).toThrow('planted');
  });
});
