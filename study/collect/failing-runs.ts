/**
 * Finds a run in which a check notices a planted bug: a scenario if one fails, else a shrunk random history, else a
 * counterexample from refinement checking. The mutant's `shownBy` is tried first.
 */
import { eventListOf } from '../../harness/conformance/explain/failure.ts';
import { summaryOf } from '../../harness/conformance/explain/finding.ts';
import { sharedCache } from '../../harness/conformance/mapping/session.ts';
import type { Model } from '../../harness/conformance/model.ts';
import { historiesMax } from '../../harness/conformance/mutants/check-mutant.ts';
import type { Mutant } from '../../harness/conformance/mutants/mutant.ts';
import { refine } from '../../harness/conformance/refine/refine.ts';
import { failingScenario, scenarioRuns } from '../../harness/conformance/replay/play-scenario.ts';
import { replay } from '../../harness/conformance/replay/replay.ts';
import { checksOf, runOnce, unchecked } from '../../harness/conformance/replay/run.ts';
import { shrink } from '../../harness/conformance/replay/shrink.ts';
import { shrinkersOf } from '../../harness/conformance/replay/shrink-simplify.ts';
import { variationOf } from '../../harness/conformance/replay/variation.ts';
import type { Failure } from '../../harness/conformance/result.ts';
import type { Scenario } from '../../harness/conformance/scenario.ts';
import type { Event } from '../../harness/simulation/event.ts';
import type { Spec } from '../../harness/tla/spec.ts';
import type { Ending, Script } from '../player/data.ts';
import type { Bound } from '../player/observe.ts';
import { boundFor } from '../player/player.ts';

export type SpecOf = (config: string) => Spec;

export interface Shown {
  readonly script: Script;
  /** A `shownBy` that leads to this run. */
  readonly by: string | number;
  /** For a scenario that calls the code directly, and so has no run to show: what it found. */
  readonly direct?: Ending;
}

/** `model` runs the patched code. Undefined if the hint does not show the bug. */
export function shownByHint(
  model: Model,
  hint: Mutant['shownBy'],
  specOf: SpecOf,
): Shown | undefined {
  if (hint === undefined || hint === 'soak') return undefined;
  if (hint === 'refine') return byRefine(model, specOf);
  // As in mutation testing, history 0 stands for the scenarios.
  if (hint === 0) return byScenario(model, model.scenarios ?? [], specOf);
  if (typeof hint === 'number') return byHistory(model, hint, specOf);
  return byScenario(model, model.scenarios?.filter(({ name }) => name === hint) ?? [], specOf);
}

export function shownBySearch(model: Model, specOf: SpecOf): Shown | undefined {
  return (
    byScenario(model, model.scenarios ?? [], specOf) ??
    byHistory(model, undefined, specOf) ??
    byRefine(model, specOf)
  );
}

/** Prefers a scenario that violates more than its own expected result. */
function byScenario(
  model: Model,
  scenarios: readonly Scenario[],
  specOf: SpecOf,
): Shown | undefined {
  const bound = boundFor(model, { events: [] }, specOf);
  let unexpectedResult: Shown | undefined;
  for (const scenario of scenarios) {
    const run = failingScenario(bound.session, checksOf(model), [scenario]);
    if (run === undefined) continue;
    const events = wholeScenario(bound, scenario) ?? eventListOf(run);
    const shown = { script: { events }, by: scenario.name };
    if (run.found.kind !== 'scenario') return shown;
    const direct = { kind: 'code', name: scenario.name, summary: summaryOf(run.found) } as const;
    unexpectedResult ??= events.length === 0 ? { ...shown, direct } : shown;
  }
  return unexpectedResult;
}

/** The events of a scenario, played beyond the first finding. Undefined if one of its moves then throws. */
export function wholeScenario(
  { model, session }: Bound,
  scenario: Scenario,
): readonly Event[] | undefined {
  const checks = { ...unchecked(checksOf(model)), condition: undefined };
  try {
    const [run] = scenarioRuns(session, checks, { scenarios: [scenario] });
    return run?.steps.map(({ event }) => event);
  } catch {
    return undefined;
  }
}

function byHistory(model: Model, only: number | undefined, specOf: SpecOf): Shown | undefined {
  const spec = specOf(model.replay.config);
  const { failure, histories } = replay({ ...model, scenarios: [] }, spec, {
    buildsReport: false,
    shrinkTriesMax: 0,
    cache: sharedCache(spec),
    // Mutation testing uses the same count, and a numeric hint is an index into its histories.
    histories: Math.min(historiesMax, model.replay.histories),
    ...(only === undefined ? {} : { only }),
  });
  return failure && { script: shrunk(model, scriptOf(failure), specOf), by: only ?? histories };
}

const triesMax = 120;

function shrunk(fixed: Model, script: Script, specOf: SpecOf): Script {
  const { model, session } = boundFor(fixed, script, specOf);
  const checks = checksOf(model);
  const play = (events: readonly Event[]) =>
    runOnce(session, checks, events, script.settles === true);
  const { found } = play(script.events);
  if (found === undefined) return { ...script, settles: true };
  const again = (events: readonly Event[]) => {
    const run = play(events);
    return run.found?.class === found.class ? eventListOf(run) : undefined;
  };
  return { ...script, events: shrink(script.events, again, shrinkersOf(session), triesMax).events };
}

function byRefine(model: Model, specOf: SpecOf): Shown | undefined {
  const spec = specOf(model.refine.config);
  const options = { buildsReport: false, failFast: true, cache: sharedCache(spec) };
  const { failure } = refine(model, spec, options);
  return failure && { script: { ...scriptOf(failure), scope: 'refine' }, by: 'refine' };
}

function scriptOf(failure: Failure): Script {
  return { ...variationOf(failure), events: failure.events, settles: failure.kind === 'settled' };
}
