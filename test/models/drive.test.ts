import { expect, test } from 'vitest';
import { driveModel } from '../../harness/parts.ts';
import { isWhole } from '../effort.ts';
import { expectNothingToReproduce, models } from './models.ts';

const stepsMin = 20;

// Three walks each, or more where they are short, since a connection may end at any time: that the
// code can be driven at all. The edge cover is for `verify --thorough` and `lockstep drive`.
test.runIf(isWhole).each(models)(
  '$name: the code performs behaviours that the specification chooses',
  async (model) => {
    const few = await driveModel(model, model.project, { walks: 3 });
    const result =
      few.walks.taken > stepsMin ? few : await driveModel(model, model.project, { walks: 9 });
    expectNothingToReproduce('drive', result, model.name);
    const { asked, taken, edges } = result.walks;
    expect(taken).toBeGreaterThan(stepsMin);
    expect(taken).toBeLessThanOrEqual(asked);
    expect(edges).toBeLessThanOrEqual(taken);
  },
);
