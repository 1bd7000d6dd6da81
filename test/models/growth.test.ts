/** Each protocol's costs at a size n and at 8n. That takes too long for every commit. */
import { test } from 'vitest';
import { soakModel } from '../../harness/conformance/checks/soak.ts';
import { isNightly } from '../effort.ts';
import { expectNothingToReproduce, models } from './models.ts';

test.runIf(isNightly).for(models)(
  '$name: costs grow as the model says',
  { timeout: 600_000 },
  (model) => expectNothingToReproduce('soak', soakModel(model, { growth: true }), model.name),
);
