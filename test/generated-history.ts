/**
 * Generates histories until one breaks a condition. Tests show with it that a protocol cannot
 * promise more than it does. Only what clients saw is judged: replay asks the specification about
 * the same histories.
 */
import fc from 'fast-check';
import type { Condition, FinishedRun } from '../harness/conformance/model/condition.ts';
import type { Model } from '../harness/conformance/model/model.ts';
import { chosenSteps } from '../harness/conformance/replay/choices.ts';
import { Coverage } from '../harness/conformance/replay/coverage.ts';
import { type Plan, plans } from '../harness/conformance/replay/plan.ts';
import { settle } from '../harness/simulation/settle.ts';
import { createWorld } from '../harness/simulation/start.ts';

/** The promise that is broken; undefined if all histories keep the condition. */
export function brokenByChance(scope: Model['replay'], condition: Condition): string | undefined {
  let broken: string | undefined;
  const coverage = new Coverage();
  const holds = (plan: Plan) => {
    const verdict = condition.judge(played(scope, plan, coverage));
    if (verdict.verdict === 'violation') broken = verdict.broken;
    return broken === undefined;
  };
  const property = fc.property(plans(scope, scope.eventsMax), holds);
  fc.check(property, { seed: 2020, numRuns: 1_000, endOnFailure: true });
  return broken;
}

function played(scope: Model['replay'], plan: Plan, coverage: Coverage): FinishedRun {
  const first = createWorld(scope.protocol, scope.options);
  const steps = [...chosenSteps(scope, plan, first, coverage)];
  const rest = settle(steps.at(-1)?.after ?? first, { eventsMax: 1_000 });
  return { world: rest.world, steps: [...steps, ...rest.steps] };
}
