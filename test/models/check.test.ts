import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { Model, ModelConfig } from '../../harness/conformance/model/model.ts';
import { locateConfig } from '../../harness/files.ts';
import { checkModel, checkOne, configsOf } from '../../harness/parts.ts';
import { parseConfig } from '../../harness/tla/config/config.ts';
import { locateModel } from '../../scripts/models/located-model.ts';
import { readText, root, specFolder } from '../../scripts/repository.ts';
import { isWhole } from '../effort.ts';
import { expectNothingToReproduce, models } from './models.ts';

test('every protocol has one name: of its folder, its model, its specification, its code', () => {
  expect(models.length).toBeGreaterThan(0);
  for (const { name } of models) {
    expect(specFolder(name), `specs/${name}`).toBeDefined();
    expect(existsSync(join(root, 'models', name, 'model.ts')), `models/${name}`).toBe(true);
    expect(existsSync(join(root, 'impl', name)), `impl/${name}`).toBe(true);
  }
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

    // The full suite checks all configurations in tlc.test.ts.
    test.skipIf(isWhole).each(fewestOf(model))(
      '$file gives the recorded result',
      async (config) => {
        const result = await checkOne(model.project, config);
        expectNothingToReproduce('check', [result], model.name);
      },
    );
  });

/** What takes longer than a second is left to `npm run verify`. */
const generatedMax = 110_000;

/** To read and compile a configuration takes as long as to generate so many states. */
const compiling = 15_000;

/** Configurations that must hold, with every property in one of them: first those that ask most for what they cost. */
function fewestOf(model: Model): readonly ModelConfig[] {
  const rest = configsOf(model).flatMap((config) => {
    const { expect: expected, file } = config;
    if (!('verdict' in expected) || expected.generated > generatedMax) return [];
    const { config: asked } = parseConfig(
      readText(locateConfig(join(specFolder(model.name) ?? '', file))),
      file,
    );
    const names = [...asked.invariants, ...asked.properties].map(({ name }) => name);
    return [{ config, names, cost: compiling + expected.generated }];
  });
  const open = new Set(rest.flatMap(({ names }) => names));
  const chosen: ModelConfig[] = [];
  while (open.size > 0) {
    const worth = ({ names, cost }: (typeof rest)[number]) =>
      names.filter((name) => open.has(name)).length / cost;
    const best = rest.reduce((one, other) => (worth(other) > worth(one) ? other : one));
    for (const name of best.names) open.delete(name);
    chosen.push(best.config);
  }
  return chosen;
}
