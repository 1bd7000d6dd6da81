import { join } from 'node:path';
import { expect, test } from 'vitest';
import { typeErrors } from '../../harness/conformance/mutants/automatic/type-check.ts';
import { withImports } from '../../harness/conformance/mutants/imported-file.ts';
import { applyPatches, loadCompiler } from '../../harness/conformance/mutants/patch.ts';
import { readText, root } from '../../scripts/repository.ts';
import { isWhole } from '../effort.ts';
import { models, textbooks } from './models.ts';

const read = (file: string) => readText(join(root, file));

const all = [...models, ...textbooks];

test.each(all)('$name: there are bugs to plant, and they fit the code', async (model) => {
  const { mutants } = model;
  expect(mutants.length).toBeGreaterThanOrEqual(textbooks.includes(model) ? 3 : 5);
  const compiler = await loadCompiler();
  for (const { code } of mutants)
    if (code !== undefined) expect(applyPatches(code, read, compiler).size).toBeGreaterThan(0);
});

// A patch that outlives a renaming is still killed, but not for the bug that it names. Other type
// errors are often intended.
test.runIf(isWhole).each(all)('$name: patches use only names that exist', async (model) => {
  const compiler = await loadCompiler();
  const mutants = model.mutants.flatMap(({ name, code = [] }) =>
    [...applyPatches(code, read, compiler)].map(([file, text]) => ({ key: name, file, text })),
  );
  const files = withImports(
    mutants.map(({ file }) => file),
    read,
  );
  const only = /^Cannot find name|^No value exists in scope|^Property .* does not exist/;
  expect([...(await typeErrors({ files, mutants, only }))]).toEqual([]);
});

test.each(models)('$name: the scenarios that hints name are there', ({ mutants, scenarios }) => {
  const names = scenarios?.map(({ name }) => name) ?? [];
  const hints = mutants.map(({ shownBy }) => shownBy).filter((hint) => typeof hint === 'string');
  for (const hint of hints) expect(['refine', 'soak', 'fuzz', ...names]).toContain(hint);
  expect(names).toEqual(expect.arrayContaining(mutants.flatMap((one) => one.demonstration ?? [])));
});
