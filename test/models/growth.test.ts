/** Each protocol's costs at a size n and at 8n. That takes too long for every commit. */
import { test } from 'vitest';
import { soakModel } from '../../harness/conformance/checks/soak.ts';
import { isNightly } from '../effort.ts';
import { expectNothingToReproduce, models } from './models.ts';

const cases = models.flatMap((model) =>
  [0, 1, 2, 3].map((run) => [model.name, run, model] as const),
);

test.runIf(isNightly).for(cases)(
  '%s: costs grow as the model says, with the setting of run %i',
  { timeout: 600_000 },
  ([name, run, model]) =>
    expectNothingToReproduce('soak', soakModel(model, { growth: true, run }), name),
);
