/** The scenarios in the check of an automatic mutant. */
import { expect, test, vi } from 'vitest';
import { scenario } from '../../../../../harness/conformance/model/scenario.ts';
import { baselineOf } from '../../../../../harness/conformance/mutants/automatic/baseline.ts';
import { createCodeMutantChecker } from '../../../../../harness/conformance/mutants/automatic/check-code-mutant.ts';
import { recordCalls } from '../../../../../harness/conformance/mutants/automatic/recorded-calls.ts';
import { tally } from '../../tally.ts';
import { clients, tallyModel } from '../../tally-model.ts';
import { tallySpec } from '../../tally-spec.ts';

const retryTicks = vi.fn(({ steps }) => `${steps[0].effects.at(-1).ticks}`);
const retry = scenario('retry')
  .from('this test')
  .play({ type: 'call', node: 'c1', operation: 'add' })
  .expect(retryTicks, '5');
const model = tallyModel({ protocol: tally(clients), model: { scenarios: [retry] } });
const baseline = baselineOf(model, { replay: tallySpec('replay'), refine: tallySpec('refine') });
const calls = recordCalls(baseline, { worlds: 20, histories: 2 });

const outcomeWith = (ticks: number, options = {}) => {
  const protocol = tally(clients, {
    client: (honest) => ({
      call(...args) {
        const step = honest.call?.(...args);
        const timer = { kind: 'setTimer', timer: 'retry', ticks } as const;
        return step && { ...step, effects: step.effects.with(1, timer) };
      },
    }),
  });
  retryTicks.mockClear();
  const bounds = { histories: 2, newWorlds: 20, ...options };
  const checker = createCodeMutantChecker(baseline, calls, bounds);
  return checker.check({ refine: protocol, replay: protocol });
};

test('a scenario kills a mutant that changes only the duration of a timer', () => {
  expect(outcomeWith(6)).toEqual({ status: 'killed', killedBy: 'scenario retry' });
});

test('a survivor plays each scenario once, and not again in a later check', () => {
  expect(outcomeWith(5).status).toBe('alike');
  expect(retryTicks).toHaveBeenCalledTimes(1);
  expect(outcomeWith(5, { skipsScenarios: true }).status).toBe('alike');
  expect(retryTicks).toHaveBeenCalledTimes(0);
});
