/**
 * `npm run bench -- reports [protocol...]`: the share of the textbook versions' named mutants whose
 * report names the action and the conjunct that the mutant breaks. Only a mutant that ends in a
 * refused step has such a report. expected.json has the model-labelled answers: for each mutant the
 * actions and the parts of conjuncts that count, of which the report must name one each.
 */
import { join } from 'node:path';
import { replay } from '../../../../harness/conformance/checks/replay.ts';
import type { Model } from '../../../../harness/conformance/model/model.ts';
import { createModuleGraph } from '../../../../harness/conformance/mutants/module-graph.ts';
import { applyPatches, loadCompiler } from '../../../../harness/conformance/mutants/patch.ts';
import type { Failure } from '../../../../harness/conformance/result/result.ts';
import { Investigation } from '../../../../harness/conformance/shrink/investigation.ts';
import { moduleHost } from '../../../../harness/files.ts';
import { loadFor } from '../../../../harness/project-paths.ts';
import { reportOptionsOf } from '../../../../harness/report-options.ts';
import { fraction, print } from '../../../command/output.ts';
import { locateModel } from '../../../models/located-model.ts';
import { readText, root, textbookOf } from '../../../repository.ts';

type Expected = readonly [actions: readonly string[], conjuncts: readonly string[]];

export async function measureReports(protocols: readonly string[]): Promise<void> {
  const file = join(root, 'scripts/dev/bench/reports/expected.json');
  const expected: Record<string, Record<string, Expected>> = JSON.parse(readText(file));
  const grades: boolean[] = [];
  for (const protocol of protocols) {
    for (const name of textbookOf(protocol)) {
      for await (const [mutant, failure] of refusalsIn(name)) {
        const [cause = ''] = failure.story.split('\n\n');
        const isRight = namesExpected(cause, expected[protocol]?.[mutant]);
        grades.push(isRight);
        print(`${isRight ? 'right' : 'WRONG'}  ${protocol}: ${mutant}`);
        if (!isRight) print(cause.replace(/^/gm, '       '));
      }
    }
  }
  const right = grades.filter(Boolean).length;
  print(`The report names the action and the conjunct for ${fraction(right, grades.length)}.`);
}

/** A mutant without a label counts as wrong. */
function namesExpected(cause: string, [actions, conjuncts]: Expected = [[], []]): boolean {
  const blamed = /^ +TLA\+ +(\w+)/m.exec(cause)?.[1] ?? '';
  return actions.includes(blamed) && conjuncts.some((text) => cause.includes(text));
}

/** The report of each mutant whose first failing run ends in a refused step. */
async function* refusalsIn(name: string): AsyncGenerator<readonly [string, Failure]> {
  const { project, ...model } = await locateModel(name);
  const spec = await loadFor(project, model.replay.config);
  const host = moduleHost(project.root ?? '.', project.load);
  const graph = createModuleGraph(host);
  const compiler = await loadCompiler();
  for (const { name: mutant, code } of model.mutants) {
    if (code === undefined) continue;
    const patched = applyPatches(code, host.read, compiler);
    const { model: mutated } = await graph.load(project.model as string, patched);
    // Shrinking and the search for the side at fault take long, and do not choose the conjunct.
    const options = {
      ...reportOptionsOf(project, patched),
      investigation: new Investigation({ seconds: 0 }),
    };
    const { failure } = replay(mutated as Model, spec, options);
    if (failure?.kind === 'step') yield [mutant, failure];
  }
}
