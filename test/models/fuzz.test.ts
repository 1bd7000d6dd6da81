import { test } from 'vitest';
import { fuzzModel } from '../../harness/fuzz-part.ts';
import { isWhole } from '../effort.ts';
import { expectNothingToReproduce, models } from './models.ts';

for (const model of models)
  test.runIf(isWhole)(`${model.name}: fuzzing finds no failure`, async () => {
    const result = await fuzzModel(model, model.project);
    expectNothingToReproduce('fuzz', result, model.name);
  });
