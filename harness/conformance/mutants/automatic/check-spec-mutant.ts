/**
 * Checks one mutant of the specification. First, refine looks for a step of the code that the mutant forbids, or a step
 * of the mutant that the code does not take. Then each configuration, smallest first, must give its expected verdict,
 * violated property and counts. Last, each deliberately broken configuration must still violate its intended property.
 */
import { evaluationFailure } from '../../../tla/diagnostic.ts';
import type { Spec } from '../../../tla/spec.ts';
import { withExpectation } from '../../expectation.ts';
import { MappingError } from '../../mapping/dictionary.ts';
import type { Model } from '../../model.ts';
import { refine } from '../../refine/refine.ts';
import type { AutomaticStatus, CheckResult } from '../../result.ts';
import { killerOf } from '../check-mutant.ts';

/** Texts that replace files on disk, by path. */
export type Texts = ReadonlyMap<string, string>;

export interface SpecSide {
  /** The protocol's own modules, by path. */
  readonly modules: Texts;
  /** Throws DiagnosticError. */
  load(config: string, texts: Texts): Promise<Spec>;
  /** Errors in the specification are returned as results. */
  check(config: string, texts: Texts, statesMax: number): Promise<CheckResult>;
}

export interface SpecMutantOutcome {
  readonly status: AutomaticStatus;
  readonly killedBy?: string;
  readonly reason?: string;
}

export interface SpecMutantOptions {
  /** The limit on worlds for the refinement check. */
  readonly worlds: number;
  /** Configurations with more states are skipped. */
  readonly statesMax: number;
}

export async function checkSpecMutant(
  model: Model,
  side: SpecSide,
  texts: Texts,
  options: SpecMutantOptions,
): Promise<SpecMutantOutcome> {
  return (
    (await byCode(model, side, texts, options)) ??
    (await byConfigs(model, side, texts, options)) ?? {
      status: 'survived',
      reason: 'refinement and every configuration still give the expected results',
    }
  );
}

async function byCode(
  model: Model,
  side: SpecSide,
  texts: Texts,
  { worlds }: SpecMutantOptions,
): Promise<SpecMutantOutcome | undefined> {
  let spec: Spec;
  try {
    spec = await side.load(model.refine.config, texts);
  } catch (error) {
    return { status: 'stillborn', reason: String((error as Error).message).split('\n')[0] ?? '' };
  }
  try {
    const worldsMax = Math.min(worlds, model.refine.worldsMax);
    const bounds = { failFast: true, buildsReport: false, worldsMax };
    const { failure } = refine(model, spec, bounds);
    if (failure === undefined || failure.kind === 'exception') return undefined;
    return { status: 'killed', killedBy: `refine: ${killerOf(failure)}` };
  } catch (error) {
    // The configurations will report an evaluation error or an infinite recursion. Any other error is thrown again.
    if (!(error instanceof MappingError)) evaluationFailure(error);
    return undefined;
  }
}

async function byConfigs(
  model: Model,
  side: SpecSide,
  texts: Texts,
  { statesMax }: SpecMutantOptions,
): Promise<SpecMutantOutcome | undefined> {
  for (const { file, expect } of configsFor(model, statesMax)) {
    // Twice the expected number of states is enough to know that the count differs.
    const most = 'distinct' in expect ? 2 * expect.distinct + 1_000 : statesMax;
    const result = withExpectation(await side.check(file, texts, most), expect);
    const [difference] = result.differences ?? [];
    if (difference === undefined) continue;
    if (result.exitCode === 150 || result.exitCode === 151)
      return { status: 'stillborn', reason: result.error?.split('\n')[0] ?? 'does not load' };
    const name = file.replace(/\.cfg$/, '');
    const how =
      'distinct' in expect && result.violated !== undefined
        ? result.violated
        : result.violated === undefined && result.verdict === 'violation'
          ? 'evaluation error'
          : difference;
    return { status: 'killed', killedBy: `${name}: ${how}` };
  }
  return undefined;
}

interface Wanted {
  readonly file: string;
  readonly expect: NonNullable<CheckResult['expected']>;
}

/** Passing configurations by size, then reachability checks, then the configurations of named mutants. */
function configsFor({ configs, mutants }: Model, statesMax: number): readonly Wanted[] {
  const size = ({ expect }: Wanted): number =>
    'distinct' in expect ? expect.distinct : Number.POSITIVE_INFINITY;
  const small = configs.filter(
    (config) => size(config) <= statesMax || 'violation' in config.expect,
  );
  const broken = mutants.flatMap(({ spec }) =>
    spec === undefined ? [] : [{ file: spec.config, expect: { violation: spec.killedBy } }],
  );
  return [...[...small].sort((a, b) => size(a) - size(b)), ...broken];
}
