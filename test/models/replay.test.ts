import { expect, test } from 'vitest';
import { runReplay } from '../../scripts/verify/parts.ts';
import { reproduceReplay } from '../../scripts/verify/reproduce.ts';
import { isWhole } from '../effort.ts';
import { expectNothingToReproduce, models } from './models.ts';

test.runIf(isWhole).each(models)(
  '$name: random histories are behaviours of the specification, and of the object',
  async (model) => {
    const result = await runReplay(model, {});
    expectNothingToReproduce('replay', result, reproduceReplay(model.name, result));
    expect(result.histories - (result.depth?.varied ?? 0)).toBe(
      model.replay.histories * (result.rounds ?? 1),
    );
  },
);
