import { expect, test } from 'vitest';
import { refineModel } from '../../harness/parts.ts';
import { isWhole } from '../effort.ts';
import { expectNothingToReproduce, models } from './models.ts';

test.runIf(isWhole).each(models)(
  '$name: every step of the code is a step of the specification, and the other way round',
  async (model) => {
    const result = await refineModel(model, model.project);
    expectNothingToReproduce('refine', result, model.name);
    expect(result.explained).toBe(result.steps);
    expect(result.realised + result.excused).toBe(result.edges);
    expect(result.steps).toBeGreaterThan(0);
  },
);
