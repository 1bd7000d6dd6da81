/**
 * `npm run bench -- quick [protocol...]`: how many named mutants of the code the quick check of
 * `npm test` detects, without their hints. The target is three quarters.
 */

import { quickCheck } from '../../../harness/conformance/checks/quick-check.ts';
import { MappingError } from '../../../harness/conformance/mapping/dictionary.ts';
import type { Model } from '../../../harness/conformance/model/model.ts';
import { createModuleGraph } from '../../../harness/conformance/mutants/module-graph.ts';
import { applyPatches, loadCompiler } from '../../../harness/conformance/mutants/patch.ts';
import { moduleHost } from '../../../harness/files.ts';
import { loadFor } from '../../../harness/project-paths.ts';
import { ProgramError } from '../../../harness/simulation/program-error.ts';
import { duration, fraction, print } from '../../command/output.ts';
import { locateModel } from '../../models/located-model.ts';

type Specs = Parameters<typeof quickCheck>[1];

export async function measureQuickCheck(protocols: readonly string[]): Promise<void> {
  const stages: (string | undefined)[] = [];
  for (const protocol of protocols) stages.push(...(await stagesIn(protocol)));
  const share = Math.floor((100 * stages.filter(Boolean).length) / Math.max(1, stages.length));
  print(`Detected ${summaryOf(stages)}: ${share} %, of at least 75 %.`);
}

/** For each mutant, the stage that detects it. Throws if the unmutated code fails. */
async function stagesIn(protocol: string): Promise<readonly (string | undefined)[]> {
  const { project, ...model } = await locateModel(protocol);
  const before = process.cpuUsage();
  const specs = {
    replay: await loadFor(project, model.replay.config),
    refine: await loadFor(project, model.refine.config),
  };
  const { failure } = quickCheck(model, specs, { explains: false });
  if (failure !== undefined) throw new Error(`the unmutated ${protocol} fails: ${failure.report}`);
  const { user, system } = process.cpuUsage(before);
  const host = moduleHost(project.root ?? '.', project.load);
  const graph = createModuleGraph(host);
  const compiler = await loadCompiler();
  const stages = new Map<string, string | undefined>();
  for (const { name, code } of model.mutants) {
    if (code === undefined) continue;
    const loaded = await graph.load(
      project.model as string,
      applyPatches(code, host.read, compiler),
    );
    stages.set(name, stageOf(loaded.model as Model, specs));
  }
  const cost = `the check takes ${duration((user + system) / 1e6)} of processor time`;
  print(`${protocol}  ${summaryOf([...stages.values()])}  ${cost}`);
  for (const [name, stage] of stages) if (stage === undefined) print(`  missed: ${name}`);
  return [...stages.values()];
}

function stageOf(mutated: Model, specs: Specs): string | undefined {
  try {
    return quickCheck(mutated, specs, { explains: false }).failure?.stage;
  } catch (error) {
    // Some mutants fail at startup, or produce a state that the mapping cannot read.
    if (error instanceof ProgramError || error instanceof MappingError) return 'exception';
    throw error;
  }
}

/** `9/10 (scenarios 6, histories 3)` */
function summaryOf(stages: readonly (string | undefined)[]): string {
  const found = stages.filter((stage) => stage !== undefined);
  const counts = [...new Set(found)].map(
    (stage) => `${stage} ${found.filter((each) => each === stage).length}`,
  );
  return `${fraction(found.length, stages.length)} (${counts.join(', ')})`;
}
