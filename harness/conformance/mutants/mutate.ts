/**
 * Mutation testing with the model's named mutants. A code mutant must be killed by replay or, if
 * replay's budget runs out, by refine. A spec mutant must be killed by the model checker. A
 * survivor is a gap in the checks.
 */
import type { Spec } from '../../tla/spec.ts';
import { defineModel } from '../model/define-model.ts';
import type { Model } from '../model/model.ts';
import type { CodePatch, Mutant } from '../model/mutant.ts';
import type { AutomaticResult, MutantResult, MutantsResult } from '../result/mutants-result.ts';
import { type OnProgress, type Verdict, worst } from '../result/result.ts';
import { stepName } from './automatic/step-limit.ts';
import { combineAutomatic } from './automatic/verdict.ts';
import {
  createMutantChecker,
  type MutantCheck,
  type MutantChecker,
  refineCheck,
} from './check-mutant.ts';
import { createModuleGraph, type ModuleGraph, type ModuleHost } from './module-graph.ts';
import { survives } from './outdated.ts';
import { applyPatches, type Compiler, loadCompiler, PatchError } from './patch.ts';
import { inShare, interleaved, type Share } from './share.ts';

export interface MutateOptions {
  readonly host: ModuleHost;
  /** The file that exports `model`, relative to the repository: `models/raft/model.ts`. */
  readonly modelFile: string;
  /** The specs of `model.replay.config` and of `model.refine.config`. */
  readonly replaySpec: Spec;
  readonly refineSpec: Spec;
  /**
   * Loads the configuration of a scope of `refineAlso`. Undefined if mutants are not tried in that
   * scope.
   */
  readonly loadScope?: (config: string) => Promise<Spec> | undefined;
  /** Checks a configuration of the spec; `violated` is the invariant or property that is false. */
  readonly check: (
    config: string,
  ) => Promise<{ readonly violated?: string; readonly error?: string }>;
  /**
   * The number of histories for one mutant. Default: 300, or the model's number if that is smaller.
   */
  readonly histories?: number;
  readonly seed?: number;
  /** Only this share of the mutants. */
  readonly share?: Share | undefined;
  readonly onProgress?: OnProgress;
  /** Milliseconds, from any origin. */
  readonly clock?: () => number;
}

/** Runs all mutants of a model, in order. */
export async function mutate(model: Model, options: MutateOptions): Promise<MutantsResult> {
  const { clock = () => performance.now() } = options;
  const begun = clock();
  const { replaySpec, refineSpec } = options;
  const setting: Setting = {
    model,
    options,
    compiler: await loadCompiler(),
    graph: createModuleGraph(options.host),
    checker: createMutantChecker(model, { replaySpec, refineSpec }, options),
  };
  const mutants: MutantResult[] = [];
  const chosen = inShare(model.mutants, options.share);
  for (const [done, mutant] of chosen.entries()) {
    options.onProgress?.({ done, total: chosen.length, unit: 'mutants', detail: mutant.name });
    const { name, source } = mutant;
    const code =
      mutant.code === undefined
        ? {}
        : { code: await runCode(mutant.code, mutant.shownBy, setting) };
    const spec = mutant.spec === undefined ? {} : { spec: await runSpec(mutant.spec, options) };
    mutants.push({ name, source, ...code, ...spec });
  }
  return resultOf(mutants, (clock() - begun) / 1000);
}

/**
 * The result of the named mutants, and of the automatic ones if there are any. `seconds` includes
 * both.
 */
export function resultOf(
  mutants: readonly MutantResult[],
  seconds: number,
  automatic?: AutomaticResult,
): MutantsResult {
  const verdict = worst([verdictOf(mutants), automatic?.verdict ?? 'ok']);
  const killed = mutants.filter(isKilled).length;
  return {
    verdict,
    seconds,
    killed,
    total: mutants.length,
    mutants,
    ...(automatic && { automatic }),
  };
}

/** Combines the shares of a thorough run. */
export function combineMutants(shares: readonly MutantsResult[]): MutantsResult {
  const automatic = shares.flatMap((share) => share.automatic ?? []);
  return resultOf(
    interleaved(shares.map(({ mutants }) => mutants)),
    shares.reduce((sum, { seconds }) => sum + seconds, 0),
    automatic.length === 0 ? undefined : combineAutomatic(automatic),
  );
}

type CodeResult = NonNullable<MutantResult['code']>;
type SpecResult = NonNullable<MutantResult['spec']>;

interface Setting {
  readonly model: Model;
  readonly options: MutateOptions;
  readonly compiler: Compiler;
  readonly graph: ModuleGraph;
  readonly checker: MutantChecker;
}

async function runCode(
  patches: readonly CodePatch[],
  shownBy: Mutant['shownBy'],
  setting: Setting,
): Promise<CodeResult> {
  const { clock = () => performance.now() } = setting.options;
  const begun = clock();
  let hasRun = false;
  const mutated = await loadMutant(patches, setting, () => {
    hasRun = true;
  });
  const outcome =
    mutated instanceof Error
      ? unplanted(mutated)
      : await inFurtherScopes(setting.checker.check(mutated, shownBy), mutated, setting);
  const isUnreached = !hasRun && !outcome.killed && outcome.error === undefined;
  return { ...outcome, ...(isUnreached && { unreached: true }), seconds: (clock() - begun) / 1000 };
}

function unplanted(error: Error): Omit<CodeResult, 'seconds'> {
  const outcome = { killed: false, histories: 0, error: error.message };
  return error instanceof PatchError ? { ...outcome, outdated: true } : outcome;
}

/**
 * Tries a survivor in each scope of `refineAlso`. Few mutants get here, so the scopes are loaded
 * only now.
 */
async function inFurtherScopes(
  first: MutantCheck,
  mutated: Model,
  { model, options }: Setting,
): Promise<MutantCheck> {
  let outcome = first;
  for (const [index, { config }] of (model.refineAlso ?? []).entries()) {
    if (outcome.killed || outcome.error !== undefined) break;
    const inScope = (of: Model): Model =>
      defineModel({ ...of, refine: of.refineAlso?.[index] ?? of.refine });
    const spec = await options.loadScope?.(config);
    if (spec !== undefined)
      outcome = refineCheck(inScope(model), spec)(inScope(mutated), first.histories);
  }
  return outcome;
}

/**
 * Loads the model with the patched code. Returns the error if that fails, which does not count as a
 * kill. `step` is called whenever the block around a patch runs.
 */
async function loadMutant(
  patches: readonly CodePatch[],
  setting: Setting,
  step: () => void,
): Promise<Model | Error> {
  const { options, compiler, graph } = setting;
  try {
    const patched = applyPatches(
      patches,
      (file) => options.host.read(file),
      compiler,
      `${stepName}();`,
    );
    return modelOf(await graph.load(options.modelFile, patched, { step }), options.modelFile);
  } catch (error) {
    if (error instanceof PatchError || error instanceof SyntaxError) return error;
    throw error;
  }
}

function modelOf(exports: Readonly<Record<string, unknown>>, file: string): Model {
  if (exports.model === undefined) throw new Error(`${file} exports no model`);
  return defineModel(exports.model as Model);
}

async function runSpec(
  { config, killedBy: expected }: NonNullable<Mutant['spec']>,
  options: MutateOptions,
): Promise<SpecResult> {
  const { violated, error } = await options.check(config);
  return {
    config,
    expected,
    // If another property kills it, the mutant is not the bug that it claims to be.
    killed: violated === expected,
    ...(violated === undefined ? {} : { killedBy: violated }),
    ...(error === undefined ? {} : { error }),
  };
}

function isKilled({ code, spec }: MutantResult): boolean {
  return (
    (code !== undefined || spec !== undefined) && code?.killed !== false && spec?.killed !== false
  );
}

function verdictOf(mutants: readonly MutantResult[]): Verdict {
  const hasError = ({ code, spec }: MutantResult): boolean =>
    (code?.error !== undefined && code.outdated !== true) || spec?.error !== undefined;
  if (mutants.some(hasError)) return 'unknown';
  const isEmpty = ({ code, spec }: MutantResult): boolean => (code ?? spec) === undefined;
  return mutants.length === 0 || mutants.some(isEmpty) || mutants.some(survives) ? 'vacuous' : 'ok';
}
