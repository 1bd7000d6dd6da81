/**
 * A few histories of each protocol, and then a part of the worlds that refine compares. It is one process, as a user's tests may
 * be: what replay remembers must not mislead refine.
 */
import { expect, it } from 'vitest';
import { refine } from '../../harness/conformance/refine/refine.ts';
import { replay } from '../../harness/conformance/replay/replay.ts';
import { loadSpecFile } from '../../scripts/engine/engine.ts';
import { rootModule, specFolder } from '../../scripts/repository.ts';
import { cases } from '../effort.ts';
import { models } from './models.ts';

it.each(models)('$name: every step of the code is explained', async (model) => {
  const specOf = (config: string) => {
    const path = `${specFolder(model.name)}/${config}`;
    return loadSpecFile(rootModule(path), path);
  };
  const histories = cases(Math.ceil(model.replay.histories / 8), 2);
  const brief = { ...model, scenarios: [] };
  const replayed = replay(brief, await specOf(model.replay.config), { histories });
  expect(replayed.failure?.story).toBeUndefined();
  const share = histories / model.replay.histories;
  expect(replayed.operations).toBeGreaterThan((model.evidence.operations * share) / 2);
  const refined = refine(model, await specOf(model.refine.config), { worldsMax: cases(300, 50) });
  expect(refined.failure?.story).toBeUndefined();
  expect(refined.steps).toBeGreaterThan(0);
  expect(refined.explained).toBe(refined.steps);
});
