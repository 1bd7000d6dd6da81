/** Plants a named mutant on one side, and collects which side replay and refine blame. */

import { refine } from '../../../../harness/conformance/checks/refine.ts';
import { replay } from '../../../../harness/conformance/checks/replay.ts';
import { MappingError } from '../../../../harness/conformance/mapping/dictionary.ts';
import type { Model } from '../../../../harness/conformance/model/model.ts';
import type { Mutant } from '../../../../harness/conformance/model/mutant.ts';
import { createModuleGraph } from '../../../../harness/conformance/mutants/module-graph.ts';
import { applyPatches, loadCompiler } from '../../../../harness/conformance/mutants/patch.ts';
import type { BlamedParty } from '../../../../harness/conformance/result/blame.ts';
import type { Failure } from '../../../../harness/conformance/result/result.ts';
import { moduleHost } from '../../../../harness/files.ts';
import { loadFor } from '../../../../harness/project-paths.ts';
import { reportOptionsOf } from '../../../../harness/report-options.ts';
import { DiagnosticError } from '../../../../harness/tla/diagnostic.ts';
import { temporary, temporaryFolder } from '../../../command/evidence.ts';
import { removeOwned } from '../../../command/owned-path.ts';
import type { LocatedModel } from '../../../models/located-model.ts';
import { type Honest, refineAgain, walkHonest } from './baseline-walk.ts';
import { plantInSpec } from './planted-spec.ts';

export interface Report {
  readonly by: 'replay' | 'refine';
  readonly party: BlamedParty | undefined;
  readonly failure: Failure;
}

/**
 * `unfit`: why the bug cannot be planted. Without reports, neither replay nor refine detected it.
 */
export type Blamed = { readonly unfit: string } | { readonly reports: readonly Report[] };

/**
 * Random histories run only if neither the scenarios nor refine detect the bug, since most would
 * give the same report.
 */
const histories = 40;

function reportOf(by: Report['by'], failure: Failure | undefined): readonly Report[] {
  return failure === undefined ? [] : [{ by, party: failure.guilty?.party, failure }];
}

/**
 * `walks`: explorations of the unmutated code by refine configuration, shared by all mutants of a
 * model.
 */
export async function blamedForSpecBug(
  model: LocatedModel,
  config: string,
  walks: Map<string, Honest> = new Map(),
): Promise<Blamed> {
  const folder = temporaryFolder('blame');
  try {
    const broken = plantInSpec(model, config, folder);
    if (typeof broken === 'string') return { unfit: broken };
    const report = reportOptionsOf(broken.project);
    const spec = await loadFor(broken.project, model.replay.config);
    const told = reportOf('replay', replay(model, spec, { ...report, only: 0 }).failure);
    const refined: Report[] = [];
    for (const scope of [model.refine, ...(model.refineAlso ?? [])]) {
      if (refined.length > 0 || scope.config.endsWith('Large.cfg')) continue;
      const inScope = { ...model, refine: scope };
      const honest = walks.get(scope.config) ?? (await walkHonest(inScope));
      walks.set(scope.config, honest);
      const refineSpec = await loadFor(broken.project, scope.config);
      refined.push(...reportOf('refine', refineAgain(inScope, refineSpec, honest, report)));
    }
    if (told.length + refined.length > 0) return { reports: [...told, ...refined] };
    const random = replay({ ...model, scenarios: [] }, spec, { ...report, histories });
    return { reports: reportOf('replay', random.failure) };
  } catch (error) {
    // For example, a name is missing, or a definition is no longer an action.
    if (!(error instanceof DiagnosticError || error instanceof MappingError)) throw error;
    return { unfit: error.message.split('\n')[0] ?? '' };
  } finally {
    removeOwned(folder, temporary);
  }
}

/** The scenario that shows the bug comes first, then random histories, then refine. */
export async function blamedForCodeBug(
  model: LocatedModel,
  { code = [], shownBy }: Mutant,
): Promise<Blamed> {
  const { project } = model;
  const host = moduleHost(project.root ?? '.', project.load);
  const patched = applyPatches(code, (file) => host.read(file), await loadCompiler());
  const planted = await createModuleGraph(host).load(project.model as string, patched);
  const broken = planted.model as Model;
  const report = reportOptionsOf(project, patched);
  const spec = await loadFor(project, model.replay.config);
  // Keep all scenarios, because they also serve as evidence for the blame.
  const scenarios = [...(broken.scenarios ?? [])].sort(
    (a, b) => Number(b.name === shownBy) - Number(a.name === shownBy),
  );
  const told = replay({ ...broken, scenarios }, spec, { ...report, only: 0 });
  const replayed = told.failure || shownBy === 'refine' ? told : replay(broken, spec, report);
  if (replayed.failure !== undefined) return { reports: reportOf('replay', replayed.failure) };
  const refineSpec = await loadFor(project, model.refine.config);
  const refined = refine(broken, refineSpec, { ...report, failFast: true });
  return { reports: reportOf('refine', refined.failure) };
}
