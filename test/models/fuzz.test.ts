import { test } from 'vitest';
import { fuzzEvents, fuzzModel } from '../../harness/fuzz-part.ts';
import { reproduceFuzz } from '../../scripts/verify/reproduce.ts';
import { isWhole } from '../effort.ts';
import { expectNothingToReproduce, models } from './models.ts';

for (const model of models)
  test.runIf(isWhole)(`${model.name}: fuzzing finds no failure`, async () => {
    const result = await fuzzModel(model, model.project);
    const again = reproduceFuzz(model.name, result, { events: fuzzEvents, jobs: 1 });
    expectNothingToReproduce('fuzz', result, again);
  });
