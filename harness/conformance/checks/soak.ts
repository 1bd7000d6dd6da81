/**
 * The soak: long simulated runs on an exact clock, under steady load and lasting faults, against
 * the bounds that the model states. It finds faults of progress and of cost. It needs no
 * specification. See docs/soak.md.
 */

import { defineModel } from '../model/define-model.ts';
import { growthSizes } from '../model/growth-scope.ts';
import type { Model } from '../model/model.ts';
import { soak as soakRule } from '../model/validation/soak-rules.ts';
import { validated } from '../model/validation/validate.ts';
import type { OnProgress, Verdict } from '../result/result.ts';
import type { SoakFailure, SoakResult } from '../result/soak-result.ts';
import { defaultSeed, roundsMax } from '../run/rounds.ts';
import type { Investigation } from '../shrink/investigation.ts';
import { GrowthCheck } from '../soak/growth/growth.ts';
import { performRun } from '../soak/phases.ts';
import { type Plan, planOf, type SoakedModel } from '../soak/plan.ts';
import { type Failing, reduce } from '../soak/reduce.ts';
import { SoakError } from '../soak/soak-error.ts';
import { planInRounds, runsPerRound } from '../soak/stress/stress-plan.ts';
import { Summary } from '../soak/summary.ts';

/** The options of `soakModel`. All are optional. */
export interface SoakOptions {
  /** Default: a fixed seed. */
  readonly seed?: number | undefined;
  /**
   * The number of runs. Default: the model's, and further ones while a fault, bound or property has
   * not been reached.
   */
  readonly runs?: number | undefined;
  /** Make only the run with this number. The first is 0. */
  readonly run?: number | undefined;
  /** A factor on the length of the phases. Default: 1. */
  readonly scale?: number | undefined;
  /**
   * Three times the model's runs at three times the length, unless `runs` and `scale` are given.
   */
  readonly thorough?: boolean | undefined;
  /**
   * In place of the usual runs, compare the costs at a size n and at 8n, with the setting of `run`.
   */
  readonly growth?: boolean | undefined;
  /** Stop at the first violation, and do not reduce it. */
  readonly failFast?: boolean | undefined;
  readonly onProgress?: OnProgress | undefined;
  /** Limits the time for reducing the failures, and shows the first one at once. */
  readonly investigation?: Investigation | undefined;
}

const thoroughFactor = 3;
/** Reduction repeats a run several times, so only the first failures get it. */
const reducedMax = 3;

/**
 * Runs a model's soak, and checks its bounds, its invariants, its timed properties and the client
 * histories.
 *
 * @param model A model that has `soak`.
 * @param options The seed, and the number and length of the runs.
 * @returns The figures, the status of each bound, and the first violation of each. The same options
 * give the same result.
 * @throws SoakError if the model has no `soak`, and TypeError if it has a malformed one.
 * @example
 * const { verdict, failures } = soakModel(model, { seed: 7 });
 */
export function soakModel(
  model: Omit<SoakedModel, 'soak'> & Pick<Model, 'name' | 'soak'>,
  options: SoakOptions = {},
): SoakResult {
  const begun = performance.now();
  // A whole model is validated as a whole. A soak needs only a part of one.
  const { soak } = 'refine' in model ? defineModel(model as Model) : model;
  if (soak === undefined) throw new SoakError(`the model of ${model.name} has no \`soak\``);
  validated(soakRule, soak, 'model.soak', `the model ${model.name}`);
  const soaked = { ...model, soak };
  const factor = options.thorough === true ? thoroughFactor : 1;
  const scale = scaleOf(options);
  const { seed = defaultSeed, runs = factor * runsPerRound(soaked) } = options;
  const { run: only, failFast = false, onProgress, investigation } = options;
  if (!(scale > 0 && Number.isFinite(scale) && runs >= 1))
    throw new SoakError('a soak needs at least one run and a positive scale');
  if (options.growth === true) return growthResult(soaked, options, begun);
  const summary = new Summary(soaked);
  const failing = new Map<string, Failing>();
  const total = only === undefined ? runs : 1;
  const mayGoOn = only === undefined && options.runs === undefined && !failFast;
  const goesOn = (done: number): boolean =>
    done < total
      ? !(failFast && failing.size > 0)
      : mayGoOn && done < roundsMax * runs && failing.size === 0 && summary.needsMoreRuns();
  for (let done = 0; goesOn(done); done++) {
    onProgress?.({ done, total: Math.max(total, done + 1), unit: 'runs' });
    const plan = planInRounds(soaked, { seed, run: only ?? done, scale });
    const run = performRun(plan, { stopsAt: () => failFast });
    summary.add(run);
    for (const [name, violation] of run.session.violations) {
      if (failing.size === 0) investigation?.offer(() => failureOf({ plan, violation }, plan));
      if (!failing.has(name)) failing.set(name, { plan, violation });
    }
  }
  const isOver = investigation?.begin('last') ?? (() => false);
  const failures = [...failing.values()].map((found, index) =>
    failureOf(failFast || index >= reducedMax ? found : reduce(found, isOver), found.plan),
  );
  const unknowns = summary.unknowns();
  // A violation may end a run early, which says nothing about the load.
  const shortfalls = failures.length > 0 ? [] : summary.shortfalls(only !== undefined);
  return {
    verdict: verdictOf({ violation: failures, unknown: unknowns, vacuous: shortfalls }),
    seed,
    scale,
    ...(only === undefined ? {} : { run: only }),
    ...summary.totals(),
    shortfalls: [...unknowns, ...shortfalls],
    failures,
    seconds: (performance.now() - begun) / 1000,
  };
}

function growthResult(model: SoakedModel, options: SoakOptions, begun: number): SoakResult {
  const { seed = defaultSeed, run = 0, onProgress } = options;
  const plan = planOf(model, { seed, run, scale: 1 });
  const { rows, failures, shortfalls, notChecked, counts } = new GrowthCheck(plan, (done) =>
    onProgress?.({ done, total: growthSizes.length, unit: 'sizes' }),
  );
  if (rows.length + failures.length === 0) shortfalls.push('no size could be compared');
  return {
    verdict: verdictOf({ violation: failures, vacuous: shortfalls }),
    seed,
    scale: 1,
    run,
    ...counts,
    faults: {},
    bounds: [],
    growth: rows,
    checked: [],
    notChecked,
    shortfalls,
    failures,
    seconds: (performance.now() - begun) / 1000,
  };
}

/** The factor on the length of the phases. */
export function scaleOf({ scale, thorough }: SoakOptions): number {
  return scale ?? (thorough === true ? thoroughFactor : 1);
}

/** The first verdict that has a reason. */
function verdictOf(reasons: Partial<Record<Verdict, readonly unknown[]>>): Verdict {
  const [verdict = 'ok'] = Object.entries(reasons).find(([, list]) => list.length > 0) ?? [];
  return verdict as Verdict;
}

function failureOf({ plan, violation }: Failing, original: Plan): SoakFailure {
  const { name, summary, events, details } = violation;
  const { run, seed, setting } = plan;
  const dropped = [
    ...original.transient.filter((kind) => !plan.transient.includes(kind)),
    ...(original.lasting === plan.lasting ? [] : [original.lasting?.name]),
  ];
  const report = [
    summary,
    `Run ${run} of seed ${seed}${setting === undefined ? '' : `, setting ${JSON.stringify(setting)}`}`,
    ...(plan.stress === undefined ? [] : [`Stress condition: ${plan.stress}`]),
    ...(dropped.length === 0
      ? []
      : [`Shown without these faults, which it does not need: ${dropped.join(', ')}`]),
    ...details,
  ].join('\n');
  return { name, summary, run, ...(setting === undefined ? {} : { setting }), events, report };
}
