/**
 * The runs of faulty code in which the site looks for a bug's harm. Every search is seeded and
 * bounded by a number of events, so the same sources give the same runs.
 */
import fc from 'fast-check';
import { replay } from '../../harness/conformance/checks/replay.ts';
import { sharedCache } from '../../harness/conformance/mapping/session.ts';
import type { Model } from '../../harness/conformance/model/model.ts';
import type { Mutant } from '../../harness/conformance/model/mutant.ts';
import type { Scenario } from '../../harness/conformance/model/scenario.ts';
import { historiesMax } from '../../harness/conformance/mutants/check-mutant.ts';
import { chosenEvents } from '../../harness/conformance/replay/choices.ts';
import { Coverage } from '../../harness/conformance/replay/coverage.ts';
import { plans } from '../../harness/conformance/replay/plan.ts';
import { failingScenario } from '../../harness/conformance/run/play-scenario.ts';
import {
  type Checks,
  checksOf,
  runOnce,
  startRun,
  unchecked,
} from '../../harness/conformance/run/run.ts';
import { variationOf } from '../../harness/conformance/run/variation.ts';
import type { Spec } from '../../harness/tla/spec.ts';
import type { Script } from '../player/data.ts';
import { type Bound, eventsOf } from '../player/observe.ts';

/** The histories that are tried for a mutant without a hint. */
const unhintedMax = 20;
const continuationsMax = 4;
/** A continuation chooses this many events, and then settles for as many. */
const continuedMax = 50;

const noChecks = (model: Model): Checks => ({
  ...unchecked(checksOf(model)),
  condition: undefined,
});

/** The events of a scenario, as far as they can happen, whatever the checks find. */
export function scenarioScript({ model, session }: Bound, scenario: Scenario): Script {
  let events: Script['events'] = [];
  failingScenario(session, noChecks(model), [{ ...scenario, wrong: () => undefined }], (run) => {
    events = eventsOf(run);
  });
  return { events };
}

/**
 * A random history in which some check fails. A bug that needs one of the longer searches has none.
 */
export function failingHistory(
  model: Model,
  hint: Mutant['shownBy'],
  spec: Spec,
): Script | undefined {
  if (typeof hint === 'string') return undefined;
  const { failure } = replay({ ...model, scenarios: [] }, spec, {
    buildsReport: false,
    shrinkTriesMax: 0,
    cache: sharedCache(spec),
    // A hint is an index into the histories of mutation testing.
    histories: Math.min(hint === undefined ? unhintedMax : historiesMax, model.replay.histories),
    ...(hint === undefined ? {} : { only: hint }),
  });
  return failure && { ...variationOf(failure), events: failure.events };
}

/**
 * A check usually notices a bug at a refused step, long before a client could. From there the run
 * goes on at random.
 */
export function* continuations({ model, session }: Bound, first: Script): Generator<Script> {
  const checks = noChecks({
    ...model,
    replay: { ...model.replay, settleEventsMax: continuedMax },
  });
  const settled = runOnce(session, checks, first.events, true, 'scripted');
  yield { ...first, events: eventsOf(settled) };
  const coverage = new Coverage();
  const sample = { seed: 1, numRuns: continuationsMax };
  for (const plan of fc.sample(plans(session.scope, continuedMax), sample)) {
    const open = startRun(session, checks, settled.steps.slice(0, settled.chosen));
    for (const event of chosenEvents(session.scope, plan, open, coverage)) open.take(event);
    yield { ...first, events: eventsOf(open.finish(true)) };
  }
}
