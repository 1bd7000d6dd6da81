/**
 * The large scopes of refinement, which have three peers or more faults. Together they take too long for every run, so a
 * scope runs only if its protocol has changed since it last passed. `UPDATE=1` records the scopes that pass.
 */
import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { RefineScope } from '../../harness/conformance/model.ts';
import { withImports } from '../../harness/conformance/mutants/imported-file.ts';
import { locateConfig, textOf } from '../../harness/files.ts';
import { root, rootModule } from '../../scripts/repository.ts';
import { runRefine } from '../../scripts/verify/parts.ts';
import { reproduceRefine } from '../../scripts/verify/reproduce.ts';
import { isWhole } from '../effort.ts';
import { expectNothingToReproduce, models } from './models.ts';
import { hashOf } from './tlc-records.ts';

const file = join(root, 'test', 'models', 'large-scopes.json');
const recorded = (): Record<string, string> => JSON.parse(readFileSync(file, 'utf8'));

/** The specification, the configuration, and the model with all that it imports but the harness. */
function hashOfScope(protocol: string, scope: RefineScope): string {
  const config = locateConfig(join(root, 'specs', protocol, scope.config));
  const hash = createHash('sha256').update(hashOf(rootModule(config), config));
  const sources = withImports([`models/${protocol}/model.ts`], (path) => textOf(join(root, path)));
  for (const [path, text] of sources)
    if (!/\/(mutants|equivalents|lesson|soak)\.ts$/.test(path)) hash.update(`${path} ${text}`);
  return hash.digest('hex').slice(0, 32);
}

const scopes = models.flatMap((model) =>
  (model.refineAlso ?? [])
    .filter(({ config }) => config.endsWith('Large.cfg'))
    .map((scope) => ({ model, scope, name: `${model.name}/${scope.config}` })),
);

test.runIf(isWhole).for(scopes)(
  '$name: code and specification agree',
  { timeout: 1_200_000 },
  async ({ model, scope, name }, { skip }) => {
    const hash = hashOfScope(model.name, scope);
    if (recorded()[name] === hash) return skip('unchanged since it passed');
    const result = await runRefine({ ...model, refine: scope, refineAlso: [] }, {});
    expectNothingToReproduce('refine', result, reproduceRefine(model.name, result));
    expect(result.steps).toBeGreaterThan(0);
    if (process.env.UPDATE !== '1') return;
    const entries = Object.entries({ ...recorded(), [name]: hash }).sort();
    writeFileSync(file, `${JSON.stringify(Object.fromEntries(entries), null, 2)}\n`);
  },
);

test('every recorded scope exists', () => {
  const names = scopes.map(({ name }) => name);
  const own = Object.keys(recorded()).filter((name) =>
    models.some((model) => name.startsWith(`${model.name}/`)),
  );
  expect(names).toEqual(expect.arrayContaining(own));
});
