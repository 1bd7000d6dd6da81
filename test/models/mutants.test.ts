import { join } from 'node:path';
import { expect, test } from 'vitest';
import { applyPatches, loadCompiler } from '../../harness/conformance/mutants/patch.ts';
import { readText, root } from '../../scripts/repository.ts';
import { runMutants } from '../../scripts/verify/parts.ts';
import { reproduceMutants } from '../../scripts/verify/reproduce.ts';
import { isWhole } from '../effort.ts';
import { expectNothingToReproduce, models } from './models.ts';

test.runIf(isWhole).each(models)('$name: every planted bug is noticed', async (model) => {
  const result = await runMutants(model, { sample: true });
  expectNothingToReproduce('mutants', result, reproduceMutants(model.name, result));
  expect(result.killed).toBe(result.total);
  expect(result.total).toBe(model.mutants.length);
});

test.each(models)('$name: there are bugs to plant, and they fit the code', async ({ mutants }) => {
  expect(mutants.length).toBeGreaterThanOrEqual(5);
  const compiler = await loadCompiler();
  const read = (file: string) => readText(join(root, file));
  for (const { code } of mutants)
    if (code !== undefined) expect(applyPatches(code, read, compiler).size).toBeGreaterThan(0);
});

test.each(models)('$name: the scenarios that hints name are there', ({ mutants, scenarios }) => {
  const names = scenarios?.map(({ name }) => name) ?? [];
  const hints = mutants.map(({ shownBy }) => shownBy).filter((hint) => typeof hint === 'string');
  for (const hint of hints) expect(['refine', 'soak', ...names]).toContain(hint);
});
