/**
 * `analyze`: what can be computed from a model about its failures, leaks and scaling. See
 * docs/soak.md.
 */
import { ProgramError } from '../../simulation/program-error.ts';
import type { Spec } from '../../tla/spec.ts';
import type { ReportOptions } from '../explain/failure.ts';
import type { Model } from '../model/model.ts';
import { type OnProgress, type Verdict, verdictOfFailure, worst } from '../result/result.ts';
import { defaultSeed } from '../run/rounds.ts';
import { type Plan, planOf } from '../soak/plan.ts';
import { SoakError } from '../soak/soak-error.ts';
import { type Availability, analyzeAvailability } from './availability.ts';
import { analyzeErrorPaths, type ErrorPaths } from './error-paths.ts';
import { TooManyEvents } from './experiment.ts';
import { type Guarantees, guaranteesOf } from './guarantees.ts';
import { analyzeLeaks, type Leaks } from './leaks.ts';
import { analyzeScaling, type ScalingCurve, type Varied } from './scaling.ts';

export type Analysis = 'guarantees' | 'availability' | 'errors' | 'leaks' | 'scaling';

export interface AnalyzeOptions {
  readonly seed?: number | undefined;
  /** Default: all. */
  readonly analyses?: readonly Analysis[] | undefined;
  /**
   * For `scaling`. Default: the fields and values of the soak's `draw` that change the number of
   * nodes.
   */
  readonly vary?: Varied | undefined;
  readonly onProgress?: OnProgress | undefined;
}

export interface AnalysisResult {
  /** Only error paths and exceptions can violate. The other analyses are measurements. */
  readonly verdict: Verdict;
  readonly seed: number;
  /** The soak's setting that was measured. */
  readonly setting?: unknown;
  readonly guarantees?: Guarantees;
  readonly availability?: Availability;
  readonly errors?: ErrorPaths;
  readonly leaks?: Leaks;
  readonly scaling?: readonly ScalingCurve[];
  /** Why an analysis has no result. */
  readonly problems: readonly string[];
}

const fromSoak: readonly Analysis[] = ['availability', 'leaks', 'scaling'];

/**
 * `spec` has the configuration of `model.replay`. Throws SoakError if `analyses` names one that
 * needs a missing soak.
 */
export function analyze(
  model: Model,
  spec: Spec,
  options: AnalyzeOptions & ReportOptions = {},
): AnalysisResult {
  const { seed = defaultSeed, analyses, vary, onProgress } = options;
  const wants = (name: Analysis): boolean => analyses?.includes(name) ?? true;
  const problems: string[] = [];
  const verdicts: Verdict[] = ['ok'];
  const plan = fromSoak.some(wants) ? calmPlan(model, seed) : undefined;
  if (fromSoak.some(wants) && plan === undefined) {
    const problem = `${fromSoak.filter(wants).join(', ')}: the model of ${model.name} has no \`soak\``;
    if (analyses !== undefined) throw new SoakError(problem);
    problems.push(problem);
  }
  const measured = <Name extends Analysis, T>(name: Name, work: (plan: Plan) => T) => {
    try {
      return plan !== undefined && wants(name) ? ({ [name]: work(plan) } as Record<Name, T>) : {};
    } catch (error) {
      if (!(error instanceof ProgramError || error instanceof TooManyEvents)) throw error;
      const threw = error instanceof ProgramError;
      verdicts.push(threw ? 'violation' : 'unknown');
      problems.push(`${name}: ${threw ? error.message : 'a run needed too many events'}`);
      return {};
    }
  };
  const onNode = (done: number): void => onProgress?.({ done, unit: 'outages' });
  const measurements = {
    ...measured('scaling', (calm) => analyzeScaling(calm, vary)),
    ...measured('availability', (calm) => analyzeAvailability(calm, onNode)),
    ...measured('leaks', analyzeLeaks),
  };
  const errors = wants('errors') ? analyzeErrorPaths(model, spec, { ...options, seed }) : undefined;
  if (errors !== undefined) verdicts.push(verdictOfErrorPaths(errors));
  return {
    verdict: worst(verdicts),
    seed,
    ...(plan?.setting === undefined ? {} : { setting: plan.setting }),
    ...(wants('guarantees') ? { guarantees: guaranteesOf(model) } : {}),
    ...measurements,
    ...(errors === undefined ? {} : { errors }),
    problems,
  };
}

/** The soak's first run, which has no faults. */
function calmPlan(model: Model, seed: number): Plan | undefined {
  const { soak } = model;
  if (soak === undefined) return undefined;
  return planOf({ ...model, soak }, { seed, run: 0, scale: 1 });
}

function verdictOfErrorPaths({ paths, failure }: ErrorPaths): Verdict {
  if (failure !== undefined) return verdictOfFailure(failure);
  if (paths.some(({ unknown }) => unknown > 0)) return 'unknown';
  return paths.some(({ tried }) => tried > 0) ? 'ok' : 'vacuous';
}
