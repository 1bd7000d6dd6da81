import { expect, test } from 'vitest';
import { replayModel } from '../../harness/parts.ts';
import { isWhole } from '../effort.ts';
import { expectNothingToReproduce, models } from './models.ts';

test.runIf(isWhole).each(models)(
  '$name: random histories are behaviours of the specification, and of the object',
  async (model) => {
    const result = await replayModel(model, model.project);
    expectNothingToReproduce('replay', result, model.name);
    expect(result.histories - (result.depth?.varied ?? 0)).toBe(
      model.replay.histories * (result.rounds ?? 1),
    );
  },
);
