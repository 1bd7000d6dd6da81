/** The part of `verify --details` that shows what is not checked. It has no verdict. */

import type { Model } from './conformance/model/model.ts';
import { branchesTaken } from './conformance/mutants/branch-coverage.ts';
import type { UncheckedResult, Unobserved } from './conformance/result/unchecked-result.ts';
import { comparedModules } from './conformance/unchecked/compared-modules.ts';
import { unobservedIn } from './conformance/unchecked/unobserved.ts';
import { moduleOfFile } from './file-name.ts';
import { sourceFilesOf, specSideOf } from './mutant-files.ts';
import { loadFor, type ProjectPaths } from './project-paths.ts';
import { withStatedConfigs } from './stated-configs.ts';

/**
 * `soakBounds` is left to the caller, which has the result of the soak. Throws what `replayModel`
 * throws.
 */
export async function uncheckedOf(
  given: Model,
  project: ProjectPaths,
  seed: number | undefined,
): Promise<UncheckedResult> {
  const begun = performance.now();
  const model = withStatedConfigs(given, project);
  const modules = await uncomparedModules(model, project);
  const replaySpec = await loadFor(project, model.replay.config);
  const unobserved = unobservedIn(model, replaySpec, seed);
  const { histories } = model.replay;
  const asked = { ...sourceFilesOf(project), replaySpec, histories, seed, soaks: true };
  const branches =
    project.model === undefined
      ? {}
      : { branches: await branchesTaken({ ...asked, modelFile: project.model }) };
  return { ...unobserved, modules, ...branches, seconds: (performance.now() - begun) / 1000 };
}

async function uncomparedModules(model: Model, project: ProjectPaths): Promise<Unobserved> {
  const { replay, mappings = [], refine, refineAlso = [] } = model;
  const compared = new Set([model, ...mappings].map(({ mapping }) => mapping.module));
  for (const config of new Set(
    [replay, ...mappings, refine, ...refineAlso].map((each) => each.config),
  ))
    for (const module of comparedModules(await loadFor(project, config))) compared.add(module);
  const all = [...specSideOf(project).modules.keys()].map(moduleOfFile).sort();
  return { names: all.filter((module) => !compared.has(module)), of: all.length };
}
