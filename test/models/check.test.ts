/** What every bundled model must have, besides passing its checks. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { ModelConfig } from '../../harness/conformance/model/model.ts';
import { locateConfig } from '../../harness/files.ts';
import { sourceFilesOf, specSideOf } from '../../harness/mutant-files.ts';
import { checkModel, configsOf } from '../../harness/parts.ts';
import { locateModel } from '../../scripts/models/located-model.ts';
import { root, specFolder } from '../../scripts/repository.ts';
import { models, textbooks } from './models.ts';

test('every protocol has one name: of its folder, its model, its specification, its code', () => {
  expect(models.length).toBeGreaterThan(0);
  for (const { name } of models) {
    expect(specFolder(name), `specs/${name}`).toBeDefined();
    expect(existsSync(join(root, 'models', name, 'model.ts')), `models/${name}`).toBe(true);
    expect(existsSync(join(root, 'impl', name)), `impl/${name}`).toBe(true);
  }
});

test.each(textbooks)('$name is named after its file, and has a check of the clients', (model) => {
  expect(model.name).toBe(model.word);
  expect(model.object ?? model.condition).toBeDefined();
  expect(model.configs.some(({ expect: expected }) => 'verdict' in expected)).toBe(true);
});

test('a textbook version and the full protocol are mutated separately', async () => {
  const ownFiles = async (name: string): Promise<readonly string[]> => {
    const { project } = await locateModel(name);
    return [...specSideOf(project).modules.keys(), ...sourceFilesOf(project).files];
  };
  expect(await ownFiles('two-phase-commit/textbook')).toEqual([
    'specs/two-phase-commit/TextbookTwoPhaseCommit.tla',
    'impl/two-phase-commit/textbook.ts',
  ]);
  expect((await ownFiles('two-phase-commit')).join()).not.toMatch(/textbook/i);
});

test('verify checks a `thoroughOnly` configuration only with --thorough, and the full suite always does', async () => {
  const located = await locateModel('two-phase-commit');
  const [first] = located.configs as [ModelConfig];
  const model = { ...located, configs: [first, { ...first, thoroughOnly: true }] };
  expect(await checkModel(model, located.project)).toHaveLength(1);
  expect(await checkModel(model, located.project, { thorough: true })).toHaveLength(2);
  expect(configsOf(model)).toHaveLength(2);
});

for (const model of models)
  describe(model.name, () => {
    test('has a model that must hold, and its configurations are there', () => {
      expect(model.configs.some(({ expect: expected }) => 'verdict' in expected)).toBe(true);
      for (const { file } of configsOf(model, true)) {
        expect(existsSync(locateConfig(join(specFolder(model.name) ?? '', file))), file).toBe(true);
      }
    });
  });

test('every bundled model has a soak with all stress runs', () => {
  expect(
    models
      .filter(({ soak }) => !(soak?.stress?.build && soak.stress.extended))
      .map(({ name }) => name),
  ).toEqual([]);
});
