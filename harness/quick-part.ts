/**
 * The quick check of one protocol, as `npm test` runs it: the cheapest configurations that have
 * every invariant and property between them, and a sample of the checks of the code.
 */
import { type QuickResult, quickCheck } from './conformance/checks/quick-check.ts';
import type { Model, ModelConfig } from './conformance/model/model.ts';
import type { CheckResult } from './conformance/result/result.ts';
import { locateConfig, readSource } from './files.ts';
import { checkOne, configsOf } from './parts.ts';
import { loadFor, type ProjectPaths } from './project-paths.ts';
import { parseConfig } from './tla/config/config.ts';

export interface QuickModelResult extends QuickResult {
  readonly check: readonly CheckResult[];
}

export async function quickCheckModel(
  model: Model,
  project: ProjectPaths,
  { seed }: { readonly seed?: number | undefined },
): Promise<QuickModelResult> {
  const check: CheckResult[] = [];
  for (const config of cheapestConfigs(model, project)) check.push(await checkOne(project, config));
  const specs = {
    replay: await loadFor(project, model.replay.config),
    refine: await loadFor(project, model.refine.config),
  };
  return { check, ...quickCheck(model, specs, { explains: true, seed }) };
}

/** A search of more states takes over a second, and is left to `verify`. */
const generatedMax = 110_000;

/** Reading and compiling a configuration takes as long as generating this many states. */
const compilingCost = 15_000;

interface Candidate {
  readonly config: ModelConfig;
  /** Its invariants and properties. */
  readonly names: readonly string[];
  readonly cost: number;
}

/** A greedy cover of all invariants and properties by configurations that must hold. */
function cheapestConfigs(model: Model, { specs }: ProjectPaths): readonly ModelConfig[] {
  const candidates = configsOf(model).flatMap((config): readonly Candidate[] => {
    const { expect: expected, file } = config;
    if (!('verdict' in expected) || expected.generated > generatedMax) return [];
    // A textbook version checks its own, and leaves the proof that it is refined to `verify`.
    if (file.includes('Textbook') && !model.name.endsWith('/textbook')) return [];
    const { config: asked } = parseConfig(readSource(locateConfig(`${specs}/${file}`)), file);
    const names = [...asked.invariants, ...asked.properties].map(({ name }) => name);
    return [{ config, names, cost: compilingCost + (expected.generated ?? 0) }];
  });
  const open = new Set(candidates.flatMap(({ names }) => names));
  const worth = ({ names, cost }: Candidate): number =>
    names.filter((name) => open.has(name)).length / cost;
  const chosen: ModelConfig[] = [];
  while (open.size > 0) {
    const best = candidates.reduce((one, other) => (worth(other) > worth(one) ? other : one));
    for (const name of best.names) open.delete(name);
    chosen.push(best.config);
  }
  return chosen;
}
