/** Collects the data of one protocol's page (player/data.ts), except its bugs. */
import { bind } from '../../harness/conformance/mapping/session.ts';
import type { Model } from '../../harness/conformance/model/model.ts';
import { type Compiler, loadCompiler } from '../../harness/conformance/mutants/patch.ts';
import { filesBelow, moduleHost, pathFrom, textOf } from '../../harness/files.ts';
import { loadFor, type ProjectPaths } from '../../harness/project-paths.ts';
import type { ProtocolData, TaggedFunction } from '../player/data.ts';
import { compileModules } from './compiled-modules.ts';
import { propertyTexts } from './property-texts.ts';
import { actorsIn, phasesIn, scenariosOf } from './scenarios.ts';
import { sourcesOf } from './sources.ts';
import { readFunctions } from './tagged-functions.ts';
import { variableCategories } from './variable-categories.ts';

export async function collectProtocol(model: Model, project: ProjectPaths): Promise<ProtocolData> {
  const { root = '.', model: file = '' } = project;
  const sources = sourcesOf(model, project);
  const { texts, configs } = sources;
  const compiler = await loadCompiler();
  const modules = await compileModules(file, moduleHost(root).read, compiler);
  const session = bind(await loadFor(project, model.replay.config), model.mapping, model.replay);
  const scripted = scenariosOf(model, session);
  const runs = scripted.map(({ run }) => run);
  const worlds = runs.map(({ initial, steps }) => [initial, ...steps.map(({ after }) => after)]);
  return {
    name: model.name,
    properties: propertyTexts(sources),
    scenarios: scripted.map(({ scenarioData }) => scenarioData),
    functions: functionsOf(project, compiler),
    actors: actorsIn(runs),
    phases: phasesIn(session, runs, { texts: [...texts] }),
    variables: variableCategories(session, worlds),
    model: file,
    modules: [...modules],
    texts: [...texts],
    configs,
  };
}

function functionsOf(
  { sources = [], root = '.' }: ProjectPaths,
  compiler: Compiler,
): readonly TaggedFunction[] {
  const files = sources
    .flatMap((path) => filesBelow(path, '.ts'))
    .map((path) => ({ path: pathFrom(root, path), text: textOf(path) ?? '' }));
  return readFunctions(files, compiler);
}
