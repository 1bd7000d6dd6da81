/** Skipping what has passed before must give the verdict of checking the whole run. */
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { eventsOf, type Move, type Trail } from '../../../../harness/conformance/fuzz/trail.ts';
import { TrailChecker } from '../../../../harness/conformance/fuzz/trail-checker.ts';
import { runOnce } from '../../../../harness/conformance/run/run.ts';
import { stageOf } from '../../../../harness/conformance/run/stage.ts';
import { applyAll } from '../../../../harness/simulation/apply.ts';
import type { World } from '../../../../harness/simulation/world.ts';
import { tallyMapping, tallyModel } from '../tally-model.ts';
import { tallySpec } from '../tally-spec.ts';

it.each<[string, (world: World) => boolean]>([
  ['with a duplicate', ({ network: { inFlight } }) => new Set(inFlight).size < inFlight.length],
  ['without one', ({ network, time }) => time === 3 && network.inFlight.length === 0],
])('branching trails get the verdict of a whole run, if a step is wrong %s', (_, isWrong) => {
  const abstraction = (world: World) => ({
    ...tallyMapping.abstraction(world),
    ...(isWrong(world) && { total: 99 }),
  });
  const stage = stageOf(
    tallyModel({ mapping: { ...tallyMapping, abstraction } }),
    tallySpec('replay'),
  );
  const { initial, scope } = stage.session;
  const movesAfter = (trail: Trail): Move[] => {
    const { world } = applyAll(initial, eventsOf(trail));
    const { everSent, inFlight } = world.network;
    const ofMessages = everSent.map(
      (message): Move => ({ type: inFlight.includes(message) ? 'deliver' : 'revive', message }),
    );
    return ofMessages.length > 0 ? ofMessages : [...scope.workload(world)];
  };
  const seen = new Set<string>();
  const choice = fc.tuple(fc.nat(2), fc.nat(), fc.boolean());
  const choices = fc.array(choice, { minLength: 20, maxLength: 20 });
  for (const list of fc.sample(choices, { seed: 1, numRuns: 100 })) {
    const checker = new TrailChecker();
    const trails: Trail[] = [{ before: undefined, moves: [] }];
    for (const [age, pick, isChecked] of list) {
      const before = trails[age % trails.length] as Trail;
      const moves = movesAfter(before);
      const trail = { before, moves: [moves[pick % moves.length] as Move] };
      trails.unshift(trail);
      if (!isChecked) continue;
      const whole = runOnce(stage.session, stage.checks, eventsOf(trail), false);
      const { isSuspect, steps } = checker.check(stage, initial, trail);
      expect(isSuspect).toBe(whole.found !== undefined);
      if (steps < whole.steps.length) seen.add('skipped');
      seen.add(isSuspect ? 'failed' : 'passed');
    }
  }
  expect([...seen].sort()).toEqual(['failed', 'passed', 'skipped']);
});
