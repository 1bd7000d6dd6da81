/** Runs replay, refine and fuzz on a mutant of the code or of a module, as `verify` does. */
import { fuzz, seedOfProcess } from '../../../../harness/conformance/checks/fuzz.ts';
import { canRefine, refine } from '../../../../harness/conformance/checks/refine.ts';
import { replay } from '../../../../harness/conformance/checks/replay.ts';
import { createSessionCache } from '../../../../harness/conformance/mapping/session.ts';
import { defineModel } from '../../../../harness/conformance/model/define-model.ts';
import type { Model } from '../../../../harness/conformance/model/model.ts';
import {
  countLoops,
  createStepMeter,
  stepsMargin,
  usualStepsMax,
} from '../../../../harness/conformance/mutants/automatic/step-limit.ts';
import { createModuleGraph } from '../../../../harness/conformance/mutants/module-graph.ts';
import { loadCompiler } from '../../../../harness/conformance/mutants/patch.ts';
import { transpileWith } from '../../../../harness/conformance/mutants/transpile.ts';
import { roundsMax } from '../../../../harness/conformance/run/rounds.ts';
import { moduleHost } from '../../../../harness/files.ts';
import { fuzzEvents } from '../../../../harness/fuzz-part.ts';
import { loadFor } from '../../../../harness/project-paths.ts';
import type { Spec } from '../../../../harness/tla/spec.ts';
import { activate } from '../../../../harness/tla/variants.ts';
import type { LocatedModel } from '../../../models/located-model.ts';
import { root } from '../../../repository.ts';
import type { GuardMutant } from './mutants.ts';
import { firstDetection, isUndetected, type Outcome, outcomeOfRuns, survived } from './outcome.ts';
import { Sightings, withProbes } from './probes.ts';
import { textsOf } from './searches.ts';

interface Part {
  readonly name: 'replay' | 'refine' | 'fuzz';
  readonly config: string;
  run(model: Model, spec: Spec): Promise<Parameters<typeof outcomeOfRuns>[1]>;
}

function partsOf(original: Model, seed: number): Part[] {
  const quick = { buildsReport: false, shrinkTriesMax: 0 };
  // Most steps of a mutant are steps of the original, so what the specification said is kept.
  const caches = new WeakMap<Spec, ReturnType<typeof createSessionCache>>();
  const cacheOf = (spec: Spec) => {
    caches.set(spec, caches.get(spec) ?? createSessionCache());
    return caches.get(spec);
  };
  const { config } = original.replay;
  const job = { ...quick, seed: seedOfProcess(seed, 0), events: fuzzEvents, isSample: true };
  const parts: Part[] = [
    {
      name: 'replay',
      config,
      run: async (model, spec) =>
        replay(model, spec, { ...quick, seed, roundsMax, cache: cacheOf(spec) }),
    },
    {
      name: 'refine',
      config: original.refine.config,
      run: async (model, spec) => refine(model, spec, { ...quick, failFast: true }),
    },
    { name: 'fuzz', config, run: (model, spec) => fuzz(model, spec, job) },
  ];
  return parts.filter(({ name }) => name !== 'refine' || canRefine(original));
}

/** A run of the unchanged code, with probes. */
interface Baseline {
  readonly spec: Spec;
  readonly sightings: Sightings;
  /** How often the bodies of its loops ran. */
  readonly iterations: number;
}

/** The returned function throws if a part fails without the mutant too. */
export async function createRuns(
  model: LocatedModel,
  { files, mutants }: { files: ReadonlyMap<string, string>; mutants: readonly GuardMutant[] },
  seed: number,
): Promise<(mutant: GuardMutant) => Promise<Outcome>> {
  const { project } = model;
  const compiler = await loadCompiler();
  const transpile = transpileWith(compiler, () => [countLoops(compiler)]);
  const graph = createModuleGraph(moduleHost(root, project.load), transpile);
  const load = async (texts: Iterable<[string, string]>, step: (mark?: number) => void) =>
    defineModel((await graph.load(project.model ?? '', new Map(texts), { step })).model as Model);
  const parts = partsOf(model, seed);

  const measure = async (part: Part): Promise<Baseline> => {
    const sightings = new Sightings();
    let iterations = 0;
    const probed = await load(
      [...files]
        .filter(([file]) =>
          mutants.some((mutant) => mutant.side === 'code' && mutant.file === file),
        )
        .map(([file, text]) => [file, withProbes(file, text, mutants)]),
      (mark) => (mark === undefined ? iterations++ : sightings.add(mark)),
    );
    const spec = await loadFor(project, part.config);
    const { status, detail } = outcomeOfRuns(part.name, await part.run(probed, spec));
    if (status !== 'survived') throw new Error(`${model.name} fails without a mutant: ${detail}`);
    return { spec, sightings, iterations };
  };
  const baselines = new Map<Part, Baseline>();
  const baselineOf = async (part: Part): Promise<Baseline> => {
    const baseline = baselines.get(part) ?? (await measure(part));
    baselines.set(part, baseline);
    return baseline;
  };

  const ofModule = async (mutant: GuardMutant, part: Part): Promise<Outcome> => {
    // More steps in the module matter only where the code is required to take steps.
    const requiresSteps = part.name === 'refine' || (part.name === 'replay' && model.fairness);
    if (mutant.onlyAddsSteps && !requiresSteps) return survived;
    const spec = await loadFor({ ...project, texts: textsOf(mutant) }, part.config);
    const outcome = await attempt(part, async () => model, spec);
    if (!isUndetected(outcome)) await baselineOf(part);
    return outcome;
  };
  const ofCode = async (mutant: GuardMutant, part: Part): Promise<Outcome> => {
    const { spec, sightings, iterations } = await baselineOf(part);
    const index = mutants.indexOf(mutant);
    if (sightings.isInapplicable(index)) return { status: 'inapplicable', detail: part.name };
    if (!sightings.differs.has(index)) return survived;
    const meter = createStepMeter(stepsMargin * (iterations + usualStepsMax));
    const outcome = await attempt(part, () => load([[mutant.file, mutant.text]], meter.step), spec);
    return outcome.status === 'survived' ? { ...survived, detail: 'other values occur' } : outcome;
  };

  return (mutant) =>
    firstDetection(parts, (part) => (mutant.side === 'spec' ? ofModule : ofCode)(mutant, part));
}

/** Some mutants fail at startup, or produce a state on which the model throws. */
async function attempt(part: Part, load: () => Promise<Model>, spec: Spec): Promise<Outcome> {
  try {
    const model = await load();
    activate(spec);
    return outcomeOfRuns(part.name, await part.run(model, spec));
  } catch (error) {
    if (error instanceof SyntaxError) throw error;
    return { status: 'error', detail: `${part.name}: ${String(error).split('\n')[0]}` };
  }
}
