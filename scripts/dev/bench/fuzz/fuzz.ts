/**
 * `npm run bench -- fuzz [flaw, protocol or model file...]`: how many planted bugs the fuzzer finds
 * by what clients see, and how soon. The default is the flaws of flaws.ts; a bundled protocol
 * stands for its named mutants that harm a client. Times are the processor time of one search,
 * without shrinking.
 */
import { basename, dirname, join } from 'node:path';
import { Fuzzer } from '../../../../harness/conformance/fuzz/fuzzer.ts';
import type { Model, SettingScope } from '../../../../harness/conformance/model/model.ts';
import { noConfig, noMapping } from '../../../../harness/conformance/model/no-specification.ts';
import { createModuleGraph } from '../../../../harness/conformance/mutants/module-graph.ts';
import { applyPatches, loadCompiler } from '../../../../harness/conformance/mutants/patch.ts';
import { moduleHost } from '../../../../harness/files.ts';
import { loadFor } from '../../../../harness/project-paths.ts';
import { count, duration, fraction, print } from '../../../command/output.ts';
import { loadModel, loadShared } from '../../../models/load-model.ts';
import { protocolNames, root } from '../../../repository.ts';
import { median } from '../timed.ts';
import { correctModels, type Flaw, flaws } from './flaws.ts';

export interface FuzzBenchOptions {
  readonly seeds: readonly number[];
  /**
   * A search ends at the first of these limits. With events alone, the figures are deterministic.
   */
  readonly seconds: number;
  readonly events: number;
  /** False measures the random histories of replay alone. */
  readonly isGuided: boolean;
}

interface Search {
  readonly hasFound: boolean;
  readonly events: number;
  readonly seconds: number;
}

export async function benchFuzz(
  names: readonly string[],
  options: FuzzBenchOptions,
): Promise<void> {
  const protocols = names.filter((name) => protocolNames().includes(name));
  const named = [
    ...flaws.filter((flaw) => names.some((name) => flaw.name.includes(name))),
    ...names
      .filter((name) => name.endsWith('.ts'))
      .map((name) => ({ name, model: name, code: [] })),
    ...(await Promise.all(protocols.map(harmfulMutants))).flat(),
  ];
  print(`thousands of events until the failure, with the seeds ${options.seeds.join(', ')}`);
  const all: Search[] = [];
  for (const flaw of named.length > 0 ? named : flaws) {
    const model = await planted(flaw);
    const searches: Search[] = [];
    for (const seed of options.seeds) searches.push(await search(model, seed, options));
    const cells = searches.map(({ hasFound, events }) => (hasFound ? count(events / 1000) : '-'));
    print(`${cells.map((cell) => cell.padStart(5)).join(' ')}  ${flaw.name}`);
    all.push(...searches);
  }
  const found = all.filter(({ hasFound }) => hasFound).map(({ seconds }) => seconds);
  const middle = found.length === 0 ? '' : `, in a median of ${duration(median(found))}`;
  print(`found ${fraction(found.length, all.length)}${middle}; ${rateOf(all)}`);
  if (named.length > 0) return;
  for (const file of correctModels) {
    const model = await planted({ name: file, model: file, code: [] });
    const one = await search(model, options.seeds[0] as number, options);
    print(`${model.name}, correct: ${one.hasFound ? 'FAILS' : 'passes'}; ${rateOf([one])}`);
    if (one.hasFound) process.exitCode = 4;
  }
}

function rateOf(searches: readonly Search[]): string {
  const sum = (field: 'events' | 'seconds'): number =>
    searches.reduce((total, each) => total + each[field], 0);
  return `${count(sum('events') / sum('seconds'))} events/s`;
}

async function harmfulMutants(protocol: string): Promise<readonly Flaw[]> {
  const { mutants } = await loadModel(protocol);
  return mutants.flatMap(({ name, code, harm }) =>
    code && harm
      ? [{ name: `${protocol}: ${name}`, model: `models/${protocol}/model.ts`, code }]
      : [],
  );
}

async function planted({ model: file, code }: Flaw): Promise<Model> {
  const host = moduleHost(root, loadShared);
  const inFolder = code.map((each) =>
    basename(each.file) === each.file ? { ...each, file: join(dirname(file), each.file) } : each,
  );
  const patched = applyPatches(inFolder, host.read, await loadCompiler());
  return asSeenByClients((await createModuleGraph(host).load(file, patched)).model as Model);
}

/** The model without a specification, scenarios and properties of nodes, also in its settings. */
function asSeenByClients({ name, replay, refine, evidence, ...model }: Model): Model {
  const outer = <Scope extends SettingScope>(scope: Scope) => {
    const { constants, mapping, invariants, stepProperties, timed, ...rest } = scope;
    return rest;
  };
  const { settings } = replay;
  const varied = settings && {
    settings: { ...settings, scope: (one: unknown) => outer(settings.scope(one)) },
  };
  return {
    name,
    configs: [],
    mapping: noMapping,
    replay: { ...outer(replay), ...varied, config: noConfig },
    refine,
    evidence,
    mutants: [],
    ...(model.object && { object: model.object }),
    ...(model.condition && { condition: model.condition }),
    ...(model.compaction && { compaction: model.compaction }),
  };
}

async function search(model: Model, seed: number, limits: FuzzBenchOptions): Promise<Search> {
  const spec = await loadFor({ specs: '' }, noConfig);
  const fuzzer = new Fuzzer(model, spec, { seed, isGuided: limits.isGuided });
  const before = process.cpuUsage();
  let seconds = 0;
  const isOpen = (): boolean => fuzzer.counts.events < limits.events && !fuzzer.failing;
  while (seconds < limits.seconds && isOpen()) {
    // Reading the processor time after every run would take a tenth of it.
    for (let runs = 0; runs < 50 && isOpen(); runs++) fuzzer.next();
    const { user, system } = process.cpuUsage(before);
    seconds = (user + system) / 1e6;
  }
  return { hasFound: fuzzer.failing !== undefined, events: fuzzer.counts.events, seconds };
}
