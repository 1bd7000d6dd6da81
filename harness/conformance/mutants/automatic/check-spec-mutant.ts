/**
 * Checks one mutant of the specification. First, refine looks for a step of the code that the
 * mutant forbids, or a step of the mutant that the code does not take. Then each configuration,
 * smallest first, must give its expected verdict, violated property and counts. Last, each
 * deliberately broken configuration must still violate its intended property. A configuration that
 * does not use the mutated definition is skipped.
 */
import { EvaluationError } from '../../../tla/diagnostic.ts';
import type { Spec } from '../../../tla/spec.ts';
import { refine } from '../../checks/refine.ts';
import { MappingError } from '../../mapping/dictionary.ts';
import type { Model } from '../../model/model.ts';
import { withExpectation } from '../../result/expectation.ts';
import type { AutomaticStatus } from '../../result/mutants-result.ts';
import type { CheckResult } from '../../result/result.ts';
import { killerOf } from '../check-mutant.ts';
import { applyEdit, type Edit } from './edit.ts';
import type { UsedDefinitions } from './used-definitions.ts';

/** Texts that replace files on disk, by path. */
export type Texts = ReadonlyMap<string, string>;

export interface SpecSide {
  /** The protocol's own modules, by path. */
  readonly modules: Texts;
  /** What a configuration uses of the unmutated modules. */
  usedBy(config: string): UsedDefinitions;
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
  edit: Edit,
  options: SpecMutantOptions,
): Promise<SpecMutantOutcome> {
  const texts = new Map([[edit.file, applyEdit(side.modules.get(edit.file) ?? '', edit)]]);
  const loads = (config: string): boolean => side.usedBy(config).files.has(edit.file);
  // A mapping may name any definition, so only the module decides whether refine runs.
  const refined = loads(model.refine.config)
    ? await byCode(model, side, texts, options)
    : undefined;
  if (refined !== undefined) return refined;
  const loading = configsFor(model, options.statesMax).filter(({ file }) => loads(file));
  const using = loading.filter(({ file }) => side.usedBy(file).names.has(edit.within));
  // One configuration is enough to show that an unused definition no longer loads.
  const configs = using.length > 0 ? using : loading.slice(0, 1);
  const reason =
    using.length > 0
      ? 'refinement and every configuration still give the expected results'
      : 'no configuration that is tried uses this definition';
  return (await byConfigs(configs, side, texts, options)) ?? { status: 'survived', reason };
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
    // The configurations will report an evaluation error.
    if (error instanceof MappingError || error instanceof EvaluationError) return undefined;
    throw error;
  }
}

async function byConfigs(
  configs: readonly Wanted[],
  side: SpecSide,
  texts: Texts,
  { statesMax }: SpecMutantOptions,
): Promise<SpecMutantOutcome | undefined> {
  for (const { file, expect, uncounted } of configs) {
    // Twice the expected number of states is enough to know that the count differs.
    const most = 'distinct' in expect ? 2 * expect.distinct + 1_000 : statesMax;
    const checked = await side.check(file, texts, most);
    // Without a recorded count, a search that finds no violation shows nothing about the mutant.
    if (uncounted && checked.verdict !== 'violation' && checked.error === undefined) continue;
    const result = withExpectation(checked, expect);
    const [difference] = result.differences ?? [];
    if (difference === undefined) continue;
    if (result.exitCode === 150 || result.exitCode === 151)
      return { status: 'stillborn', reason: result.error?.split('\n')[0] ?? 'does not load' };
    const name = file.replace(/\.cfg$/, '');
    const how =
      'verdict' in expect && result.violated !== undefined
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
  readonly uncounted?: boolean;
}

/**
 * Passing configurations by size, then reachability checks, then the configurations of named
 * mutants.
 */
function configsFor({ configs, mutants }: Model, statesMax: number): readonly Wanted[] {
  const size = ({ expect }: Wanted): number =>
    'distinct' in expect ? expect.distinct : Number.POSITIVE_INFINITY;
  const small = configs.filter(
    (config) => size(config) <= statesMax || 'violation' in config.expect || config.uncounted,
  );
  const broken = mutants.flatMap(({ spec }) =>
    spec === undefined ? [] : [{ file: spec.config, expect: { violation: spec.killedBy } }],
  );
  return [...[...small].sort((a, b) => size(a) - size(b)), ...broken];
}
