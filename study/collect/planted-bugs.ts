/** The named mutants of a model, each with its change, a run that shows it, and what it ends in. */
import { summaryOf } from '../../harness/conformance/explain/finding.ts';
import { MappingError } from '../../harness/conformance/mapping/dictionary.ts';
import type { Model } from '../../harness/conformance/model.ts';
import { createModuleGraph } from '../../harness/conformance/mutants/module-graph.ts';
import type { Mutant } from '../../harness/conformance/mutants/mutant.ts';
import {
  applyPatches,
  type Compiler,
  loadCompiler,
} from '../../harness/conformance/mutants/patch.ts';
import { transpile } from '../../harness/conformance/mutants/transpile.ts';
import { soakModel } from '../../harness/conformance/soak/soak.ts';
import { moduleHost } from '../../harness/files.ts';
import { type Home, loadFor } from '../../harness/home.ts';
import { ProgramError } from '../../harness/simulation/program-error.ts';
import type { Spec } from '../../harness/tla/spec.ts';
import type { Bug, ChangedFunction, Ending, Patch } from '../player/data.ts';
import { namedSeverity, severityOf } from '../player/observe.ts';
import { patchBetween } from '../player/patches.ts';
import { slugsOf } from '../player/words.ts';
import { compileModules } from './compiled-modules.ts';
import { shownByHint, shownBySearch } from './failing-runs.ts';
import {
  clientsDiverge,
  differentOutcome,
  type Harmful,
  harmfulRun,
  type Versions,
} from './harmful-runs.ts';
import { withLineFeeds } from './sources.ts';

export async function collectBugs(model: Model, home: Home): Promise<readonly Bug[]> {
  if (model.mutants.length === 0) return [];
  const { root = '.', model: file = '' } = home;
  const host = moduleHost(root, home.load);
  const [graph, compiler] = [createModuleGraph(host), await loadCompiler()];
  const modules = await compileModules(file, host.read, compiler);
  const specs = new Map<string, Spec>();
  for (const { config } of [model.replay, model.refine])
    specs.set(config, await loadFor(home, config));
  const specOf = (config: string) => specs.get(config) as Spec;
  const slugs = slugsOf(model.mutants.map(({ name }) => name));
  const bugs: Bug[] = [];
  for (const [index, mutant] of model.mutants.entries()) {
    const { name, source, harm, spec, code } = mutant;
    const bug = {
      slug: slugs[index] ?? '',
      name,
      source,
      ...(harm && { harm }),
      ...(spec && { spec }),
    };
    if (code === undefined) {
      bugs.push({ ...bug, ...endingOf(mutant, undefined, () => undefined) });
      continue;
    }
    const texts = applyPatches(code, host.read, compiler);
    const patches: Patch[] = [];
    for (const [path, text] of texts) {
      const compiled = modules.get(path);
      if (compiled !== undefined)
        patches.push(patchBetween(path, compiled, await transpile(path, text)));
    }
    const edits = [...texts].map(([path, text]) =>
      patchBetween(path, withLineFeeds(host.read(path) ?? ''), withLineFeeds(text)),
    );
    const functions = changedFunctions(mutant, texts, (path) => host.read(path) ?? '', compiler);
    const faulty = (await graph.load(file, texts)).model as Model;
    const played = play(mutant, { faulty, correct: model, specOf });
    bugs.push({ ...bug, code: { patches, edits, functions }, ...played });
  }
  return bugs;
}

function play(
  mutant: Mutant & { readonly demonstration?: string },
  versions: Versions,
): Pick<Bug, 'script' | 'ending'> {
  const { faulty, specOf } = versions;
  const given = mutant.demonstration ?? mutant.shownBy;
  const bySoak = given === 'soak' ? soakEnding(faulty) : undefined;
  if (bySoak !== undefined) return { ending: bySoak };
  try {
    const hinted = shownByHint(faulty, given, specOf);
    const shown = hinted ?? shownBySearch(faulty, specOf);
    const harmful = shown && harmfulRun(versions, shown.script, mutant.spec === undefined);
    const script = harmful?.script ?? shown?.script;
    const { ending } = endingOf(mutant, harmful, () => {
      const summary = script && differentOutcome(versions, script);
      if (summary !== undefined) return { kind: 'outcome', name: '', summary };
      return soakEnding(faulty) ?? shown?.direct;
    });
    return {
      ...(ending && { ending }),
      ...(script && (harmful || clientsDiverge(versions, script)) && { script }),
    };
  } catch (error) {
    // The nodes fail to start, or start in a state that the mapping cannot read, so there is no run.
    if (!(error instanceof ProgramError || error instanceof MappingError)) throw error;
    return { ending: { kind: 'code', name: error.name, summary: error.message } };
  }
}

/** A run's harm is best. Next comes the model checker's, and then any other. */
function endingOf(
  { spec }: Mutant,
  harmful: Harmful | undefined,
  otherwise: () => Ending | undefined,
): Pick<Bug, 'ending'> {
  const { kind, found } = harmful?.worst ?? {};
  const ofRun = kind && found && { kind, name: found.name, summary: summaryOf(found) };
  if (ofRun && harmful && severityOf(harmful.worst) >= namedSeverity) return { ending: ofRun };
  const summary = `the model checker finds that the specification with this bug violates ${spec?.killedBy}`;
  const ending: Ending | undefined = spec
    ? { kind: 'model checker', name: spec.killedBy, summary }
    : (otherwise() ?? ofRun);
  return ending === undefined ? {} : { ending };
}

function soakEnding(faulty: Model): Ending | undefined {
  const [failure] = faulty.soak === undefined ? [] : soakModel(faulty, { failFast: true }).failures;
  return failure && { kind: 'soak', name: failure.name, summary: failure.summary };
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
