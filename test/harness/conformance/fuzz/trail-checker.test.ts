/**
 * Every run that the search keeps is checked against the specification, with the verdict of
 * checking it whole.
 */
import fc from 'fast-check';
import { expect, it, onTestFinished, vi } from 'vitest';
import { Corpus } from '../../../../harness/conformance/fuzz/corpus.ts';
import { Fuzzer } from '../../../../harness/conformance/fuzz/fuzzer.ts';
import { eventsOf, type Move, type Trail } from '../../../../harness/conformance/fuzz/trail.ts';
import { TrailChecker } from '../../../../harness/conformance/fuzz/trail-checker.ts';
import { runOnce } from '../../../../harness/conformance/run/run.ts';
import { stageOf } from '../../../../harness/conformance/run/stage.ts';
import { loadFor } from '../../../../harness/project-paths.ts';
import { applyAll } from '../../../../harness/simulation/apply.ts';
import { keyOf } from '../../../../harness/simulation/key.ts';
import type { World } from '../../../../harness/simulation/world.ts';
import { locateModel } from '../../../../scripts/models/located-model.ts';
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

it('every run that would be stored has been checked', async () => {
  const model = await locateModel('two-phase-commit');
  const fuzzer = new Fuzzer(model, await loadFor(model.project, model.replay.config), { seed: 1 });
  const check = vi.spyOn(TrailChecker.prototype, 'check');
  const rarest = vi.spyOn(Corpus.prototype, 'rarest');
  onTestFinished(() => void vi.restoreAllMocks());
  while (fuzzer.counts.events < 10_000) fuzzer.next(['fixed']);
  fuzzer.corpus();
  const textOf = (trail: Trail | undefined) => eventsOf(trail).map(keyOf).join();
  const checked = check.mock.calls.map(([, , trail]) => textOf(trail));
  const places: ReturnType<Corpus['rarest']> = rarest.mock.results[0]?.value;
  const stored = places.map(({ trail }) => textOf(trail));
  expect(stored.length).toBeGreaterThan(100);
  expect(stored.filter((run) => !checked.some((each) => each.startsWith(run)))).toHaveLength(0);
});

it('a stored corpus is checked against the current specification', () => {
  const first = new Fuzzer(tallyModel(), tallySpec('replay'), { seed: 1 });
  while (first.counts.events < 3_000) first.next(['fixed']);
  const found = ['TotalInv', 'SmallInv'].map((invariant) => {
    const second = new Fuzzer(tallyModel(), tallySpec('replay', { invariant }), { seed: 1 });
    Array.from(second.restore(first.corpus()));
    return second.failing?.run.found?.kind;
  });
  expect(found).toEqual([undefined, 'invariant']);
});
