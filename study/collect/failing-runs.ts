/**
 * Finds a short failing run for each planted bug in the code: a scenario if one fails, else a
 * shrunk random history, else a counterexample from refinement checking.
 */
import { eventListOf } from '../../harness/conformance/explain/failure.ts';
import { summaryOf } from '../../harness/conformance/explain/finding.ts';
import { MappingError } from '../../harness/conformance/mapping/dictionary.ts';
import { bind, sharedCache } from '../../harness/conformance/mapping/session.ts';
import type { Model } from '../../harness/conformance/model.ts';
import { historiesMax } from '../../harness/conformance/mutants/check-mutant.ts';
import type { Mutant } from '../../harness/conformance/mutants/mutant.ts';
import { refine } from '../../harness/conformance/refine/refine.ts';
import { type Failing, failingScenario } from '../../harness/conformance/replay/play-scenario.ts';
import { replay } from '../../harness/conformance/replay/replay.ts';
import { checksOf, runOnce } from '../../harness/conformance/replay/run.ts';
import { shrink } from '../../harness/conformance/replay/shrink.ts';
import { shrinkersOf } from '../../harness/conformance/replay/shrink-simplify.ts';
import { variationProblem } from '../../harness/conformance/replay/stored-variation.ts';
import { inVariation, variationOf } from '../../harness/conformance/replay/variation.ts';
import type { Failure } from '../../harness/conformance/result.ts';
import type { Event } from '../../harness/simulation/event.ts';
import { ProgramError } from '../../harness/simulation/program-error.ts';
import type { Spec } from '../../harness/tla/spec.ts';
import type { Bug } from '../player/data.ts';

export type Shown = Pick<
  NonNullable<Bug['code']>,
  'events' | 'scope' | 'settles' | 'summary' | 'setting' | 'down'
>;

export interface Specs {
  readonly replay: Spec;
  readonly refine: Spec;
}

export interface Hints {
  readonly hint: Mutant['shownBy'];
  /** A run that failed for the previous site. */
  readonly known: Shown | undefined;
}

/** `model` runs the patched code. Undefined if no run fails. */
export function showBug(model: Model, { hint, known }: Hints, specs: Specs): Shown | undefined {
  const byHint = (): Shown | undefined => {
    if (typeof hint === 'string' && hint !== 'refine') return byScenario(model, hint, specs);
    const again = known && byKnown(model, known, specs);
    if (again !== undefined || hint === undefined) return again;
    if (hint === 'refine') return byRefine(model, specs);
    return byHistory(model, hint, specs);
  };
  try {
    // A run of the soak has thousands of events, and no page can show it.
    if (hint === 'soak') return byScenario(model, undefined, specs);
    // A hint may be outdated.
    return (
      byHint() ??
      byScenario(model, undefined, specs) ??
      byHistory(model, undefined, specs) ??
      byRefine(model, specs)
    );
  } catch (error) {
    // The nodes fail to start, or reach a state that the mapping cannot read, so there is no run to
    // show.
    if (error instanceof ProgramError || error instanceof MappingError) return undefined;
    throw error;
  }
}

/**
 * Tries the named scenario, or all in order. Prefers one that violates more than its own expected
 * result.
 */
function byScenario(model: Model, name: string | undefined, specs: Specs): Shown | undefined {
  const all = model.scenarios ?? [];
  const named = all.filter((each) => each.name === name);
  const order = named.length > 0 ? named : all;
  const session = bind(specs.replay, model.mapping, model.replay, sharedCache(specs.replay));
  const judges = checksOf(model);
  let unexpectedResult: Failing | undefined;
  for (const scenario of order) {
    const run = failingScenario(session, judges, [scenario]);
    // A scenario that runs in a scope of its own fails without steps that the page could play.
    if (run === undefined || run.steps.length === 0) continue;
    if (run.found.kind !== 'scenario') return shownBy(run);
    unexpectedResult ??= run;
  }
  return unexpectedResult && shownBy(unexpectedResult);
}

function shownBy(run: Failing): Shown {
  const { found } = run;
  const summary = found.kind === 'scenario' ? found.message : summaryOf(found);
  return { events: eventListOf(run), scope: 'replay', settles: false, summary };
}

/** The same events, if they still fail. */
function byKnown(fixed: Model, known: Shown, specs: Specs): Shown | undefined {
  if (variationProblem(fixed, known) !== undefined) return undefined;
  const model = inVariation(fixed, known);
  const { events, scope, settles } = known;
  const session = bind(specs[scope], model.mapping, model[scope]);
  const { found, steps } = runOnce(session, checksOf(model), events, settles);
  const isWhole = settles || steps.length === events.length;
  return found === undefined || !isWhole
    ? undefined
    : { ...variationOf(known), events, scope, settles, summary: summaryOf(found) };
}

function byHistory(model: Model, only: number | undefined, specs: Specs): Shown | undefined {
  const { failure } = replay({ ...model, scenarios: [] }, specs.replay, {
    buildsReport: false,
    shrinkTriesMax: 0,
    cache: sharedCache(specs.replay),
    // Use the same history count as mutation testing, because a numeric hint is an index into those
    // histories.
    histories: Math.min(historiesMax, model.replay.histories),
    ...(only === undefined ? {} : { only }),
  });
  return failure && shrunk(inVariation(model, failure), shownFrom(failure, 'replay'), specs);
}

const triesMax = 300;

/**
 * Shrinks the failing run. It skips the checks that the code is deterministic and pure, which saves
 * most of the time.
 */
function shrunk(model: Model, shown: Shown, specs: Specs): Shown {
  const session = bind(specs.replay, model.mapping, model.replay, sharedCache(specs.replay));
  const judges = checksOf(model);
  const play = (events: readonly Event[]) => runOnce(session, judges, events, shown.settles);
  const { found } = play(shown.events);
  if (found === undefined) return shown;
  const again = (events: readonly Event[]) => {
    const run = play(events);
    return run.found?.class === found.class ? eventListOf(run) : undefined;
  };
  const { events } = shrink(shown.events, again, shrinkersOf(session), triesMax);
  return { ...shown, events };
}

function byRefine(model: Model, specs: Specs): Shown | undefined {
  const { failure } = refine(model, specs.refine, {
    buildsReport: false,
    failFast: true,
    cache: sharedCache(specs.refine),
  });
  return failure && shownFrom(failure, 'refine');
}

function shownFrom(failure: Failure, scope: Shown['scope']): Shown {
  const { events, summary, kind } = failure;
  return { ...variationOf(failure), events, summary, scope, settles: kind === 'settled' };
}
