/**
 * What replay caches is compared with the plain computation, on seeded histories and scenarios of
 * every protocol.
 */
import { expect, test } from 'vitest';
import { replay } from '../../harness/conformance/checks/replay.ts';
import { loadFor } from '../../harness/project-paths.ts';
import { models } from './models.ts';

test.each(models)('$name: every step is the same without the caches', async (model) => {
  const spec = await loadFor(model.project, model.replay.config);
  const scenarios = model.scenarios?.slice(0, 2) ?? [];
  const result = replay({ ...model, scenarios }, spec, { seed: 3, histories: 2, twice: true });
  expect(result.failure?.story).toBeUndefined();
  expect(result.events).toBeGreaterThan(0);
});
