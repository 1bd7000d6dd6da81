/** The file access that mutation testing and branch coverage need, built from a protocol's project paths. */

import type { Model } from './conformance/model.ts';
import type { SpecSide } from './conformance/mutants/automatic/check-spec-mutant.ts';
import {
  type UsedDefinitions,
  usedDefinitions,
} from './conformance/mutants/automatic/used-definitions.ts';
import { filesBelow, moduleHost, modulesIn, pathFrom, textOf } from './files.ts';
import { checkConfig, filesOf, type Home, loadFor } from './home.ts';
import { HomeError } from './home-error.ts';

/** The implementation's files, with the paths that patches use, and the host that reads them. */
export function sourceFilesOf({ root = '.', sources = [], load }: Home) {
  const paths = sources.flatMap((path) => filesBelow(path, '.ts'));
  return { host: moduleHost(root, load), files: paths.map((path) => pathFrom(root, path)) };
}

/** Modules with bounds (`MC...`) are not mutated. Nor are those in other folders, which no configuration loads. */
export function specSideOf(home: Home): SpecSide {
  const paths = modulesIn(home.specs).filter((path) => !/\/MC[^/]*$/.test(path));
  const used = new Map<string, UsedDefinitions>();
  return {
    modules: new Map(paths.map((path) => [path, textOf(path) ?? ''])),
    usedBy(config) {
      const found = used.get(config) ?? usedDefinitions(filesOf(home, config));
      used.set(config, found);
      return found;
    },
    load: (config, texts) => loadFor({ ...home, texts }, config),
    check: (config, texts, statesMax) =>
      checkConfig({ ...home, texts }, config, { statesMax, explains: false }),
  };
}

export function modelFileOf(model: Model, home: Home): string {
  if (home.model !== undefined) return home.model;
  if (model.mutants.every(({ code }) => code === undefined)) return '';
  throw new HomeError('code mutants need `home.model`, the file that exports `model`');
}

/** A missing configuration fails only its own mutant. */
export async function checkMutant(
  home: Home,
  config: string,
): Promise<{ readonly violated?: string; readonly error?: string }> {
  try {
    const { violated, error } = await checkConfig(home, config, { explains: false });
    return {
      ...(violated === undefined ? {} : { violated }),
      ...(error === undefined ? {} : { error }),
    };
  } catch (error) {
    if (error instanceof HomeError) return { error: error.message };
    throw error;
  }
}
