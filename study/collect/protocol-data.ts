/** Collects all data for one protocol's page (player/data.ts) from the protocol's sources. */
import { bind } from '../../harness/conformance/mapping/session.ts';
import type { Model } from '../../harness/conformance/model.ts';
import { createModuleGraph } from '../../harness/conformance/mutants/module-graph.ts';
import { loadCompiler } from '../../harness/conformance/mutants/patch.ts';
import { filesBelow, moduleHost, pathFrom, textOf } from '../../harness/files.ts';
import { type Home, loadFor } from '../../harness/home.ts';
import type { Bug, ProtocolData } from '../player/data.ts';
import { compileModules } from './compiled-modules.ts';
import { type PlantingContext, plant } from './planted-bugs.ts';
import { readmeParts } from './readme-parts.ts';
import { actorsIn, phasesIn, scenariosOf } from './scenarios.ts';
import { specificationTexts } from './specification-texts.ts';
import { readFunctions } from './tagged-functions.ts';
import { variableCategories } from './variable-categories.ts';

/** `former`: the data of the previous site, if any. */
export async function collectProtocol(
  model: Model,
  home: Home,
  former?: ProtocolData,
): Promise<ProtocolData> {
  const context = { ...(await plantingContextOf(model, home)), former: former?.bugs ?? [] };
  const { specs, modules, compilation, file } = context;
  const bugs: Bug[] = [];
  for (const mutant of model.mutants) bugs.push(await plant(mutant, context));
  const broken = bugs.flatMap(({ spec }) => spec?.config ?? []);
  const further = (model.mappings ?? []).map(({ config }) => config);
  const configs = [model.replay.config, model.refine.config, ...further, ...broken];
  const texts = specificationTexts(home, configs);
  const session = bind(specs.replay, model.mapping, model.replay);
  const scripted = scenariosOf(model, session);
  const runs = scripted.map(({ run }) => run);
  const worlds = runs.map(({ initial, steps }) => [initial, ...steps.map(({ after }) => after)]);
  return {
    name: model.name,
    ...readmeParts(textOf(`${home.specs}/README.md`), model.name),
    ...(model.topic === undefined ? {} : { topic: model.topic }),
    book: model.book ?? [],
    states: statesSearched(model),
    stories: scripted.map(({ story }) => story),
    bugs,
    functions: compilation.functions,
    actors: actorsIn(runs),
    phases: phasesIn(session, runs, texts),
    variables: variableCategories(session, worlds),
    model: file,
    modules: [...modules],
    ...texts,
  };
}

async function plantingContextOf(
  model: Model,
  home: Home,
): Promise<Omit<PlantingContext, 'former'>> {
  const { root = '.', model: file = '' } = home;
  const host = moduleHost(root, home.load);
  const compiler = await loadCompiler();
  const compilation = { compiler, functions: readFunctions(sourcesIn(home, root), compiler) };
  return {
    host,
    graph: createModuleGraph(host),
    file,
    modules: compileModules(file, (path) => host.read(path), compilation),
    specs: {
      replay: await loadFor(home, model.replay.config),
      refine: await loadFor(home, model.refine.config),
    },
    compilation,
  };
}

/** The distinct states of the passing configurations, without the large ones. */
function statesSearched({ configs }: Model): number {
  const daily = configs.filter(({ file }) => !file.endsWith('Large.cfg'));
  return daily.reduce((sum, { expect }) => sum + ('distinct' in expect ? expect.distinct : 0), 0);
}

function sourcesIn({ sources = [] }: Home, root: string) {
  return sources
    .flatMap((path) => filesBelow(path, '.ts'))
    .map((path) => ({ path: pathFrom(root, path), text: textOf(path) ?? '' }));
}
