/**
 * Searches the random histories of the fixed replay scope for a failure, and lets fast-check shrink
 * its plan.
 */
import fc from 'fast-check';
import { begin, offerRun, type ReportOptions } from '../explain/failure.ts';
import { type BeforeHistory, Coverage } from '../replay/coverage.ts';
import { type Plan, plans } from '../replay/plan.ts';
import { type Played, play } from '../replay/play.ts';
import type { Failure, OnProgress } from '../result/result.ts';
import { type Run, unchecked } from '../run/run.ts';
import { runAgain, unstableFailure } from '../run/run-twice.ts';
import type { Stage } from '../run/stage.ts';
import type { IsOver } from '../shrink/investigation.ts';

export interface SearchOptions {
  /**
   * The number of histories in the fixed scope. Default: the model's. Varied histories follow in
   * proportion.
   */
  readonly histories?: number;
  /** Check only the history with this number, counted from 1. */
  readonly only?: number;
  readonly onProgress?: OnProgress;
  /**
   * The limit on runs for each phase of shrinking: first the plan (fast-check), then the event
   * list.
   */
  readonly shrinkTriesMax?: number;
  /** Run every history twice, and compare. See run-twice.ts. */
  readonly twice?: boolean | undefined;
  readonly beforeHistory?: BeforeHistory | undefined;
}

export interface Search {
  readonly failing: Run | undefined;
  /** The first run that diverged when it was repeated. */
  readonly hidden: Failure | undefined;
  readonly unjudged: number;
}

const fastCheckTriesMax = 300;
const othersMax = 100;
/**
 * With inferred hidden variables, an undecided history is slow, and the model must change anyway.
 * So the search ends after this many.
 */
const undecidedMax = 8;

export function searchFailure(
  stage: Stage,
  onRun: (stage: Stage, run: Played) => void,
  options: SearchOptions & ReportOptions,
  seed: number,
): Search {
  const { session, checks } = stage;
  const { model } = checks;
  const { histories: total = model.replay.histories, only } = options;
  const { shrinkTriesMax: triesMax = fastCheckTriesMax, beforeHistory = (own) => own } = options;
  const numRuns = only === undefined ? total : only > total ? 0 : only;
  let failing: Run | undefined;
  let hidden: Failure | undefined;
  let unjudged = 0;
  let done = 0;
  let tries = 0;
  let isOver: IsOver = () => false;
  /**
   * The coverage of all passing histories, so that a plan being shrunk starts from the same
   * coverage as the failing one.
   */
  let covered = new Coverage();
  // fast-check treats an exception as a failure, and its report is not read here. Without this
  // list, a workload or condition that throws would end the search early and pass.
  const thrown: unknown[] = [];
  const holds = (plan: Plan): boolean => {
    const coverage = beforeHistory(new Coverage(covered));
    done += 1;
    if (coverage === undefined) return true;
    if (only !== undefined && done < only) {
      // Each history depends on what the earlier ones have covered.
      play(session, unchecked(checks), { plan, coverage }, false);
      covered = coverage;
      return true;
    }
    const run = play(session, checks, { plan, coverage, twice: options.twice }, true);
    onRun(stage, run);
    options.onProgress?.({ done, total, unit: 'histories' });
    if (run.unjudged !== undefined) unjudged += 1;
    hidden = run.unstable && unstableFailure(run, run.unstable);
    if (hidden === undefined && run.found !== undefined) {
      failing = run;
      isOver = begin(options, 'plan');
      offerRun({ ...stage, run }, options);
      return false;
    }
    covered = coverage;
    if (options.twice === true) hidden ??= runAgain(stage, run);
    return hidden === undefined;
  };
  // Only the same failure counts. Otherwise fast-check could shrink towards a different one.
  const failsAlike = (plan: Plan, known: Run): boolean => {
    const run = play(session, checks, { plan, coverage: new Coverage(covered) }, showsLate(known));
    if (run.found?.class !== known.found?.class) return false;
    if (run.steps.length > known.steps.length) return true;
    failing = run;
    offerRun({ ...stage, run }, options);
    return true;
  };
  const attempt = (plan: Plan): boolean => {
    // Neither nondeterminism nor an exception in the model can be shrunk.
    if (hidden !== undefined || thrown.length > 0) return true;
    if (failing === undefined && session.infers && unjudged === undecidedMax) return true;
    try {
      if (failing === undefined) return holds(plan);
      return ++tries > triesMax || isOver() || !failsAlike(plan, failing);
    } catch (error) {
      if (failing === undefined) thrown.push(error);
      return true;
    }
  };
  const property = fc.property(plans(session.scope, model.replay.eventsMax), attempt);
  if (numRuns > 0) fc.check(property, { seed, numRuns, endOnFailure: triesMax === 0 });
  if (thrown.length > 0) throw thrown[0];
  // Removing events cannot turn a second request into a first one. A new, shorter history may reach
  // the failure sooner.
  tries = 0;
  for (let other = 1; failing !== undefined && other <= Math.min(triesMax, othersMax); other++) {
    if (isOver()) break;
    const shorter = plans(session.scope, Math.max(1, failing.chosen));
    for (const plan of fc.sample(shorter, { seed: other, numRuns: 1 })) attempt(plan);
  }
  return { failing, hidden, unjudged };
}

/** Whether the failure needs the end of the run: settling, or the check of the client history. */
function showsLate({ found, steps, chosen }: Run): boolean {
  const isOfTheEnd = ['settled', 'consistency', 'condition'].includes(found?.kind ?? '');
  return isOfTheEnd || steps.length > chosen;
}
