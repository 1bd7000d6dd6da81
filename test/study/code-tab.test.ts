/** Check in the Code tab, with edits of the textbook versions, without a browser. */
import { describe, expect, test } from 'vitest';
import { defineModel } from '../../harness/conformance/model/define-model.ts';
import type { Model } from '../../harness/conformance/model/model.ts';
import type { CodePatch } from '../../harness/conformance/model/mutant.ts';
import { createModuleGraph } from '../../harness/conformance/mutants/module-graph.ts';
import { applyPatches, loadCompiler } from '../../harness/conformance/mutants/patch.ts';
import { transpile } from '../../harness/conformance/mutants/transpile.ts';
import { causeOf } from '../../harness/conformance/report/brief.ts';
import { blameSentence } from '../../harness/conformance/result/blame.ts';
import { moduleHost } from '../../harness/files.ts';
import { replayModel } from '../../harness/parts.ts';
import { locateModel } from '../../scripts/models/located-model.ts';
import { textbookOf } from '../../scripts/repository.ts';
import { collectProtocol } from '../../study/collect/protocol-data.ts';
import { type CheckResult, runChecks } from '../../study/player/check-edits.ts';
import { type CodePlan, searchAtRandom } from '../../study/player/code-searches.ts';
import type { ProtocolData } from '../../study/player/data.ts';
import { patchBetween } from '../../study/player/patches.ts';
import { createPlayer } from '../../study/player/player.ts';
import { isNightly } from '../effort.ts';
import { selectedProtocols } from '../selected-protocols.ts';
import { modelAdvice } from './lab-grade.ts';

type Project = Parameters<typeof replayModel>[1];

const commit = 'two-phase-commit/textbook';
const commitFile = 'impl/two-phase-commit/textbook.ts';
/** The start of the guided search, which a page continues for several minutes. */
const events = 100_000;

async function pageOf(name: string) {
  const model = await locateModel(name);
  return { model, data: await collectProtocol(model, model.project) };
}

async function editedTexts({ texts }: ProtocolData, edits: readonly CodePatch[]) {
  const originals = new Map(texts);
  return applyPatches(edits, (file) => originals.get(file), await loadCompiler());
}

/** The model that the terminal loads after these edits. */
async function editedModel(project: Project, data: ProtocolData, edits: readonly CodePatch[]) {
  const graph = createModuleGraph(moduleHost(project.root ?? '.', project.load));
  const loaded = await graph.load(data.model, await editedTexts(data, edits));
  return defineModel(loaded.model as Model);
}

/** Everything that Check reports after these edits, in order. */
async function check(
  data: ProtocolData,
  edits: readonly CodePatch[],
  plan: CodePlan,
  configs: readonly string[] = [],
) {
  const modules = new Map(data.modules);
  const edited = await editedTexts(data, edits);
  const patches = await Promise.all(
    [...edited].map(async ([file, text]) =>
      patchBetween(file, modules.get(file)!, await transpile(file, text)),
    ),
  );
  const texts = [...new Map([...data.texts, ...edited])];
  const player = createPlayer({ ...data, texts }, () => import('../../harness/model-api.ts'));
  const results: CheckResult[] = [];
  const code = { change: { patches, functions: [] }, ...plan };
  await runChecks(player, { configs, code }, (result) => results.push(result));
  return results;
}

const ended = (results: readonly CheckResult[]) =>
  results.filter(({ verdict }) => verdict !== 'running');

describe.each(isNightly ? selectedProtocols.flatMap(textbookOf) : [commit])('%s', (name) => {
  test('Check finds every named mutant', async () => {
    const { model, data } = await pageOf(name);
    for (const { name: bug, code, spec } of model.mutants) {
      // A mutant of the specification alone is a configuration, which the reader can choose.
      const configs = code === undefined && spec !== undefined ? [spec.config] : [];
      const results = await check(data, code ?? [], { events, shrinkSeconds: 0 }, configs);
      expect.soft(results.at(-1)?.verdict, bug).toBe('violation');
    }
  });

  test.runIf(isNightly)('Check passes the unchanged code', async () => {
    const { data } = await pageOf(name);
    for (const { verdict, words } of ended(await check(data, [], { events: 2_000 })))
      expect.soft(verdict, words).toBe('ok');
  });
});

test('a failure has the summary, the cause and the events of `lockstep replay`', async () => {
  const { model, data } = await pageOf(commit);
  const { code = [] } = model.mutants.find(({ name }) => /before it has logged/.test(name))!;
  const { project } = model;
  const { failure } = await replayModel(await editedModel(project, data, code), project);
  const shown = (await check(data, code, { shrinkSeconds: Number.POSITIVE_INFINITY })).at(-1)!;
  expect(shown.words.toLowerCase()).toContain(failure!.summary.toLowerCase());
  expect(shown.words).toContain(blameSentence(failure!.guilty!));
  expect(shown.detail).toBe(causeOf(failure!).join('\n'));
  expect(shown.script?.events).toEqual(failure!.events);
  expect(shown.recording).toBeDefined();
});

test("an omitted action has the terminal's reasons, without the advice on the model", async () => {
  const { model, data } = await pageOf(commit);
  const { project } = model;
  const edits = [
    {
      file: commitFile,
      function: 'decideCommit',
      find: "state.decision !== 'none'",
      replace: 'true',
    },
  ];
  const whole = await editedModel(project, data, edits);
  // A scenario would fail first.
  const edited = { ...whole, replay: { ...whole.replay, histories: 10 }, scenarios: [] };
  const player = createPlayer(data, () => import('../../harness/model-api.ts'));
  const { verdict, shortfalls } = await replayModel(edited, project);
  const shown = await searchAtRandom({ player, model: edited }, () => {});
  expect(shortfalls.join()).toMatch(modelAdvice);
  expect(JSON.stringify(shown)).not.toMatch(modelAdvice);
  for (const [reason] of shortfalls.map((each) => each.split('. ')))
    expect(shown).toEqual({ verdict, words: expect.stringContaining(reason!) });
});

test('an exception has its line in the edited file', async () => {
  const { data } = await pageOf(commit);
  const edit = { file: commitFile, function: 'decideCommit', find: 'votes.size' };
  const edits = [{ ...edit, replace: 'vots.size' }];
  const text = (await editedTexts(data, edits)).get(commitFile)!;
  const line = text.split('\n').findIndex((each) => each.includes('vots.size')) + 1;
  const { words } = (await check(data, edits, { shrinkSeconds: 0 })).at(-1)!;
  expect(words).toContain(` at ${commitFile}:${line}:`);
});

test('correct code gets the histories of `lockstep replay`, and then two more searches', async () => {
  const { model, data } = await pageOf(commit);
  const { histories } = await replayModel(model, model.project);
  const results = await check(data, [], { events: 500 });
  expect(ended(results)).toMatchObject([
    { verdict: 'ok', words: expect.stringContaining(`No violation in ${histories} histories`) },
    { verdict: 'ok', subject: 'Exhaustive search' },
    { verdict: 'ok', subject: 'Guided search' },
  ]);
  expect(results[1]).toMatchObject({ verdict: 'running', words: '1 history so far' });
});
