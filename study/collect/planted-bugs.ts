/** The named mutants of a model, each with its change, and with a run if one shows its harm. */
import { defineModel } from '../../harness/conformance/model/define-model.ts';
import type { Model } from '../../harness/conformance/model/model.ts';
import type { Mutant } from '../../harness/conformance/model/mutant.ts';
import { createModuleGraph } from '../../harness/conformance/mutants/module-graph.ts';
import {
  applyPatches,
  type Compiler,
  loadCompiler,
} from '../../harness/conformance/mutants/patch.ts';
import { transpile } from '../../harness/conformance/mutants/transpile.ts';
import { orThrown } from '../../harness/conformance/run/step-checker.ts';
import { moduleHost } from '../../harness/files.ts';
import { loadFor, type ProjectPaths } from '../../harness/project-paths.ts';
import type { Bug, ChangedFunction, Patch } from '../player/data.ts';
import { patchBetween } from '../player/patches.ts';
import { slugsOf } from '../player/words.ts';
import { compileModules } from './compiled-modules.ts';
import { demonstrated, type Runs, searched } from './harmful-runs.ts';

/** Random runs are searched only while the demonstrations show fewer bugs than this. */
const shownMin = 3;

export async function collectBugs(model: Model, project: ProjectPaths): Promise<readonly Bug[]> {
  if (model.mutants.length === 0) return [];
  const { root = '.', model: file = '' } = project;
  const host = moduleHost(root, project.load);
  const graph = createModuleGraph(host);
  const compiler = await loadCompiler();
  const modules = await compileModules(file, host.read, compiler);
  const spec = await loadFor(project, model.replay.config);
  const slugs = slugsOf(model.mutants.map(({ name }) => name));
  const read = (path: string): string => host.read(path) ?? '';
  const planted = model.mutants.map((mutant) => {
    const texts = applyPatches(mutant.code ?? [], host.read, compiler);
    return { mutant, texts, runs: {} as Runs };
  });
  for (const find of [demonstrated, searched]) {
    for (const each of planted.filter(({ texts, runs }) => texts.size > 0 && !runs.shortRun)) {
      if (find === searched && planted.filter(({ runs }) => runs.shortRun).length >= shownMin)
        break;
      const faulty = defineModel((await graph.load(file, each.texts)).model as Model);
      // Faulty code may fail to start, or reach a state in which its model throws. It then has no
      // run.
      orThrown(() => {
        Object.assign(each.runs, find(each.mutant, { faulty, correct: model, spec }, each.runs));
        return undefined;
      });
    }
  }
  const bugs = planted.map(async ({ mutant, texts, runs }, index): Promise<Bug> => {
    const patches: Patch[] = [];
    for (const [path, text] of texts) {
      const compiled = modules.get(path);
      if (compiled !== undefined)
        patches.push(patchBetween(path, compiled, await transpile(path, text)));
    }
    const functions = changedFunctions(mutant, texts, read, compiler);
    return {
      slug: slugs[index] ?? '',
      name: mutant.name,
      source: mutant.source,
      ...(mutant.spec && { spec: mutant.spec }),
      ...(mutant.code && { code: { patches, functions } }),
      ...runs,
      script: runs.script ?? runs.shortRun,
    };
  });
  return Promise.all(bugs);
}

function changedFunctions(
  { code = [] }: Mutant,
  patched: ReadonlyMap<string, string>,
  read: (path: string) => string,
  compiler: Compiler,
): readonly ChangedFunction[] {
  const names = new Set(code.map((patch) => `${patch.file}\n${patch.function}`));
  return [...names].map((key) => {
    const [file = '', path = ''] = key.split('\n');
    const before = functionText(file, read(file), path, compiler);
    const after = functionText(file, patched.get(file) ?? '', path, compiler);
    const name = path.split('.').at(-1) ?? path;
    return { name, file, line: before.line, before: before.lines, after: after.lines };
  });
}

/** Finds the function in the same way as `applyPatches`. */
function functionText(file: string, text: string, path: string, compiler: Compiler) {
  const source = compiler.createSourceFile(file, text, compiler.ScriptTarget.ES2022, true);
  const [name = ''] = path.split('.').slice(-1);
  let found: { start: number; end: number } | undefined;
  const visit = (
    node: { readonly name?: { getText(): string } } & import('ts-morph').ts.Node,
  ): void => {
    if (found !== undefined) return;
    const isNamed = node.name !== undefined && node.name.getText() === name;
    const holds =
      compiler.isFunctionDeclaration(node) ||
      compiler.isMethodDeclaration(node) ||
      compiler.isVariableDeclaration(node) ||
      compiler.isPropertyAssignment(node);
    if (isNamed && holds) found = { start: node.getStart(source), end: node.getEnd() };
    else compiler.forEachChild(node, visit as never);
  };
  visit(source as never);
  const { start, end } = found ?? { start: 0, end: 0 };
  const line = source.getLineAndCharacterOfPosition(start).line + 1;
  const from = text.lastIndexOf('\n', start) + 1;
  const indent = /^ */.exec(text.slice(from))?.[0].length ?? 0;
  const lines = text.slice(from, end).split('\n');
  return { line, lines: lines.map((each) => each.slice(Math.min(indent, each.search(/\S|$/)))) };
}
