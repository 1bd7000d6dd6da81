/**
 * Automatic mutation testing. Mutation operators generate small changes, which are sampled within a
 * budget and run against the checks. A survivor is either a gap in the checks or an equivalent
 * mutant, which the model may list with a reason. The same seed gives the same sample and results,
 * because every limit but `seconds` is a count.
 */
import type { Protocol } from '../../../../impl/protocol.ts';
import { InvalidModelError } from '../../../invalid-model.ts';
import type { Spec } from '../../../tla/spec.ts';
import type { Model } from '../../model/model.ts';
import type { AutomaticMutant, AutomaticResult } from '../../result/mutants-result.ts';
import type { Failure, OnProgress } from '../../result/result.ts';
import { withImports } from '../imported-file.ts';
import { createModuleGraph, type ModuleGraph, type ModuleHost } from '../module-graph.ts';
import { type Compiler, loadCompiler } from '../patch.ts';
import { inShare, type Share } from '../share.ts';
import { checkBySoak } from '../soak-mutant.ts';
import { transpileWith } from '../transpile.ts';
import { type Baseline, baselineOf } from './baseline.ts';
import {
  type CodeMutantChecker,
  createCodeMutantChecker,
  type MutantOutcome,
  type MutantProtocols,
} from './check-code-mutant.ts';
import { checkSpecMutant, type SpecSide } from './check-spec-mutant.ts';
import { codeEdits } from './code-operators.ts';
import { applyEdit, type NamedEdit, named } from './edit.ts';
import { type Loaded, loadMutant, loadProtocols, type Status } from './load-mutant.ts';
import { createOwnScenarios, type OwnScenarios } from './own-scenarios.ts';
import { recordCalls } from './recorded-calls.ts';
import { inSampleOrder } from './sample.ts';
import { specEdits } from './spec-operators.ts';
import {
  countLoops,
  createStepMeter,
  type StepMeter,
  stepsMargin,
  usualStepsMax,
} from './step-limit.ts';
import { typeErrors } from './type-check.ts';
import { cachedOf, withVerdict } from './verdict.ts';

/**
 * Stores the result of each mutant, so that a later run with the same inputs need not check it
 * again.
 */
export interface MutantCheckpoint {
  get(key: string): AutomaticMutant | undefined;
  add(mutant: AutomaticMutant): void;
}

export interface AutomaticOptions {
  readonly host: ModuleHost;
  /** The file that exports `model`, and the files to mutate, relative to the repository. */
  readonly modelFile: string;
  readonly files: readonly string[];
  readonly replaySpec: Spec;
  readonly refineSpec: Spec;
  /** The modules of the specification. Without them only the code is mutated. */
  readonly spec?: SpecSide;
  /** Default: both. */
  readonly side?: 'code' | 'spec' | undefined;
  /**
   * How thoroughly each mutant is checked. `sample` is the quick check of `verify`. Default:
   * `full`.
   */
  readonly effort?: 'sample' | 'full';
  readonly seed?: number | undefined;
  /** Limits on the number of mutants and on the time. Default: none. */
  readonly budget?: number | undefined;
  readonly seconds?: number | undefined;
  /**
   * Stop after this many mutants that compile. The others are no evidence, and cost almost nothing.
   */
  readonly living?: number | undefined;
  /** Only those whose key contains this text. */
  readonly only?: string | undefined;
  /** Only this share of the chosen mutants. */
  readonly share?: Share | undefined;
  readonly onProgress?: OnProgress | undefined;
  /** Called with each result as soon as it is known, because a full run takes minutes. */
  readonly onMutant?: ((mutant: AutomaticMutant) => void) | undefined;
  readonly checkpoint?: MutantCheckpoint | undefined;
  /** Milliseconds, from any origin. */
  readonly clock?: () => number;
}

const defaultSeed = 1;

/**
 * Limits by effort: worlds of the baseline, worlds that only the mutant reaches, and recorded and
 * new histories.
 */
const bounds = {
  sample: {
    worlds: 150,
    newWorlds: 50,
    known: 6,
    histories: 4,
    specWorlds: 200,
    statesMax: 1_000,
  },
  full: {
    worlds: Number.POSITIVE_INFINITY,
    newWorlds: 3_000,
    known: 100,
    histories: 100,
    specWorlds: 1_000,
    statesMax: 40_000,
  },
} as const;

/**
 * A score of no mutants would pass. `living` is set by `verify`, whose model may have `equivalents`
 * for the specification only.
 */
function requireCode(
  { name, mutationScore }: Model,
  { files, side, living }: AutomaticOptions,
): void {
  if (files.length > 0 || side === 'spec' || living === 0) return;
  if (mutationScore === 'required' || (side === 'code' && living === undefined))
    throw new InvalidModelError(name, [
      'has no code to mutate: tag its functions with @spec, or list its files in `files.sources`',
    ]);
}

export async function mutateAutomatically(
  model: Model,
  options: AutomaticOptions,
): Promise<AutomaticResult> {
  requireCode(model, options);
  const { clock = () => performance.now(), seed = defaultSeed, checkpoint } = options;
  const begun = clock();
  const elapsed = () => (clock() - begun) / 1000;
  const compiler = await loadCompiler();
  const all = [...codeOf(options, compiler), ...specOf(options)];
  const ordered = inSampleOrder(chosen(all, model, options.only), seed).slice(0, options.budget);
  const sample = inShare(ordered, options.share);
  const failures: Failure[] = [];
  const context = createContext(model, options, compiler, (failure) => failures.push(failure));
  const mutants: AutomaticMutant[] = [];
  const { seconds: secondsMax = Number.POSITIVE_INFINITY, living = sample.length } = options;
  const checkedCount = () => mutants.filter(({ status }) => status !== 'stillborn').length;
  const isOver = () => elapsed() > secondsMax || checkedCount() >= living;
  const check = async (edit: Sided, typeError: string | undefined): Promise<AutomaticMutant> => {
    const start = clock();
    const failuresBefore = failures.length;
    const result = await statusOf(edit, typeError, context);
    const { file, line, key, side, operator } = edit;
    const at = { file, line, column: 1 };
    const mutant = { key, side, operator, at, ...result, seconds: (clock() - start) / 1000 };
    // A checkpoint holds no failure of the unmutated code, so a resumed run must find it again.
    if (failures.length === failuresBefore) checkpoint?.add(mutant);
    return mutant;
  };
  const resumed: AutomaticMutant[] = [];
  // Mutants are type-checked in batches.
  for (const batch of batches(sample, Math.min(batchSize, 2 * living))) {
    if (isOver()) break;
    const unchecked = batch.filter(({ key }) => checkpoint?.get(key) === undefined);
    const errors = await typeErrors(typeInput(unchecked, options));
    for (const edit of batch) {
      if (isOver()) break;
      const done = options.living === undefined ? mutants.length : checkedCount();
      options.onProgress?.({ done, total: living, unit: 'mutants', detail: edit.key });
      const stored = checkpoint?.get(edit.key);
      if (stored !== undefined) resumed.push(stored);
      const mutant = stored ?? (await check(edit, errors.get(edit.key)));
      mutants.push(mutant);
      options.onMutant?.(mutant);
    }
  }
  const misjudged = misjudgedOf(model, all, mutants, options.side);
  const generated = { code: countOf(all, 'code'), spec: countOf(all, 'spec') };
  const seconds = resumed.reduce((sum, mutant) => sum + mutant.seconds, elapsed());
  const findings = { seconds, seed, generated, mutants, misjudged, ...cachedOf(resumed.length) };
  const score = model.mutationScore === 'reported' ? ({ onlyReported: true } as const) : {};
  return withVerdict({ ...findings, ...score }, failures, options.effort ?? 'full');
}

const batchSize = 100;

function* batches<T>(items: readonly T[], size: number): Generator<readonly T[]> {
  for (let at = 0; at < items.length; at += size) yield items.slice(at, at + size);
}

type Sided = NamedEdit & { readonly side: 'code' | 'spec' };

function countOf(all: readonly Sided[], side: Sided['side']): number {
  return all.filter((edit) => edit.side === side).length;
}

function codeOf({ files, host, side }: AutomaticOptions, compiler: Compiler): readonly Sided[] {
  if (side === 'spec') return [];
  return files.flatMap((file) => {
    const text = host.read(file) ?? '';
    const edits = named(text, codeEdits(file, text, compiler));
    return edits.map((edit) => ({ ...edit, side: 'code' as const }));
  });
}

function specOf({ spec, side }: AutomaticOptions): readonly Sided[] {
  if (side === 'code') return [];
  return [...(spec?.modules ?? [])].flatMap(([file, text]) =>
    named(text, specEdits(file, text)).map((edit) => ({ ...edit, side: 'spec' as const })),
  );
}

function chosen(all: readonly Sided[], { name }: Model, only?: string): readonly Sided[] {
  if (only === undefined) return all;
  const similar = all.filter(({ key }) => key.includes(only));
  if (similar.length === 0)
    throw new InvalidModelError(name, [`has no mutant whose key contains ${JSON.stringify(only)}`]);
  const exact = similar.filter(({ key }) => key === only);
  return exact.length > 0 ? exact : similar;
}

function typeInput(batch: readonly Sided[], { host, files }: AutomaticOptions) {
  const code = batch.filter(({ side }) => side === 'code');
  return {
    files: withImports(files, (file) => host.read(file)),
    mutants: code.map((edit) => ({
      key: edit.key,
      file: edit.file,
      text: applyEdit(host.read(edit.file) ?? '', edit),
    })),
  };
}

/** The shared context for loading and checking mutants. Each checker is created on first use. */
interface Context {
  readonly model: Model;
  readonly options: AutomaticOptions;
  readonly graph: ModuleGraph;
  readonly checkers: readonly ((control: MutantProtocols) => CodeMutantChecker)[];
  readonly baseline: () => Baseline;
  /** The unmutated code, loaded as a mutant is. */
  readonly control: () => Promise<Loaded>;
  readonly controlMeter: StepMeter;
  readonly inOwnScenarios: OwnScenarios;
  /**
   * The limit on loop iterations in one step. It rises if the unmutated code needs that many too.
   */
  stepsMax: number;
}

function createContext(
  model: Model,
  options: AutomaticOptions,
  compiler: Compiler,
  onFailure: (failure: Failure) => void,
): Context {
  const { seed, refineSpec, replaySpec, effort = 'full' } = options;
  const graph = createModuleGraph(
    options.host,
    transpileWith(compiler, () => [countLoops(compiler)]),
  );
  let made: Baseline | undefined;
  const baseline = (): Baseline => {
    made ??= baselineOf(model, { refine: refineSpec, replay: replaySpec });
    return made;
  };
  let loaded: Promise<Loaded> | undefined;
  const controlMeter = createStepMeter(Number.POSITIVE_INFINITY);
  const control = (): Promise<Loaded> => {
    loaded ??= loadProtocols({ graph, options }, new Map(), controlMeter);
    return loaded;
  };
  const checkerOf = (how: keyof typeof bounds): Context['checkers'][number] => {
    let checker: CodeMutantChecker | undefined;
    const make = (control: MutantProtocols): CodeMutantChecker => {
      const { worlds, newWorlds, known, histories } = bounds[how];
      const recorded = { worlds: Math.min(worlds, model.refine.worldsMax), histories: known, seed };
      const calls = recordCalls(baseline(), recorded);
      return createCodeMutantChecker(baseline(), calls, {
        seed,
        histories,
        newWorlds,
        skipsScenarios: how === 'full',
        control,
        onFailure,
      });
    };
    return (control) => {
      checker ??= make(control);
      return checker;
    };
  };
  return {
    model,
    options,
    graph,
    baseline,
    control,
    controlMeter,
    inOwnScenarios: createOwnScenarios(replaySpec),
    stepsMax: usualStepsMax,
    // The quick check kills most mutants, so it runs before the full one.
    checkers: effort === 'full' ? [checkerOf('sample'), checkerOf('full')] : [checkerOf('sample')],
  };
}

async function statusOf(
  edit: Sided,
  typeError: string | undefined,
  context: Context,
): Promise<Status> {
  if (edit.side === 'spec') return statusOfSpec(edit, context);
  if (typeError !== undefined) return { status: 'stillborn', reason: typeError };
  const listed = context.model.equivalents?.[edit.key];
  // If the unmutated code does not load either, that is an error and not a kill.
  const control = await context.control();
  const meter = createStepMeter(context.stepsMax);
  const protocols = await loadMutant(edit, context, meter);
  if ('status' in protocols) return protocols;
  // The quick check trusts the list of equivalent mutants, which saves a soak for each.
  const isTrusted = listed !== undefined && context.options.effort === 'sample';
  const inOwnScenarios = (): { readonly own: Status } | undefined => {
    if (isTrusted || meter.exceeded()) return undefined;
    const own = context.inOwnScenarios(
      { model: protocols.model, meter },
      { model: control.model, meter: context.controlMeter },
    );
    return own && { own };
  };
  let result: Status = { status: 'survived' };
  for (const [index, checker] of context.checkers.entries()) {
    context.controlMeter.takePeak();
    const outcome = checker(control).check(protocols, () =>
      index === 0 ? inOwnScenarios() : undefined,
    );
    if ('own' in outcome) return outcome.own;
    if (meter.exceeded()) {
      // The limit may have struck in a step that was only previewed, so the control gets the whole
      // check.
      checker(control).check(control);
      const needed = context.controlMeter.takePeak();
      if (2 * needed <= context.stepsMax) return { status: 'timed out' };
      context.stepsMax = stepsMargin * needed;
      return statusOf(edit, typeError, context);
    }
    result = statusFrom(outcome, listed);
    if (outcome.status === 'killed') return result;
    if (index > 0 || isTrusted) continue;
    // The soak costs less than the full check.
    const soaked = meter.withLongSteps(() => statusInSoak(protocols, control, context));
    if (meter.exceeded()) return { status: 'timed out' };
    if (soaked !== undefined) return soaked;
  }
  return result;
}

/** Undefined if the mutant survives the soak, or the model has none. */
function statusInSoak(
  protocols: MutantProtocols,
  control: MutantProtocols,
  context: Context,
): Status | undefined {
  const { model, install } = context.baseline();
  const { soak } = model;
  if (soak === undefined || protocols.inSoak === undefined) return undefined;
  const running = (installed: MutantProtocols): Model => {
    const cluster = (setting: unknown): Protocol => {
      install(installed);
      return soak.cluster(setting);
    };
    // `stress.build` gives the unmutated code, which need not understand the records of a harmless
    // mutant.
    const { stress: _, ...ordinary } = soak;
    return { ...model, soak: { ...ordinary, cluster } };
  };
  try {
    const trial = { mutated: running(protocols), unmutated: running(control) };
    const { killedBy } = checkBySoak({ ...trial, seed: context.options.seed });
    return killedBy === undefined ? undefined : { status: 'killed', killedBy };
  } finally {
    install();
  }
}

async function statusOfSpec(edit: Sided, { model, options }: Context): Promise<Status> {
  const { spec } = options;
  if (spec === undefined) return { status: 'stillborn', reason: 'there is no specification' };
  const { specWorlds: worlds, statesMax } = bounds[options.effort ?? 'full'];
  const result = await checkSpecMutant(model, spec, edit, { worlds, statesMax });
  const listed = model.equivalents?.[edit.key];
  return result.status === 'survived' && listed !== undefined
    ? { status: 'equivalent', reason: listed }
    : result;
}

function statusFrom(outcome: MutantOutcome, listed: string | undefined): Status {
  if (outcome.status === 'killed') {
    const { killedBy, events } = outcome;
    return { status: 'killed', killedBy, ...(events === undefined ? {} : { events }) };
  }
  if (listed !== undefined) return { status: 'equivalent', reason: listed };
  if (outcome.status === 'durations') return { status: 'equivalent', reason: outcome.why };
  return { status: 'survived', reason: outcome.why };
}

/** Entries of the model's `equivalents` that name no mutant, or a mutant that is not equivalent. */
function misjudgedOf(
  { equivalents = {} }: Model,
  all: readonly Sided[],
  mutants: readonly AutomaticMutant[],
  side: AutomaticOptions['side'],
): readonly string[] {
  const keys = new Set(all.map(({ key }) => key));
  const killed = new Map(mutants.map((mutant) => [mutant.key, mutant]));
  return Object.keys(equivalents).flatMap((key) => {
    if (side === (/^\S+\.tla /.test(key) ? 'code' : 'spec')) return [];
    if (!keys.has(key)) return [`listed as equivalent, but there is no such mutant: ${key}`];
    const mutant = killed.get(key);
    if (mutant === undefined || mutant.status === 'equivalent') return [];
    return [`listed as equivalent, but ${mutant.killedBy ?? mutant.status}: ${key}`];
  });
}
