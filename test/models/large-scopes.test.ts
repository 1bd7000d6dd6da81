/**
 * The large scopes of refinement, which have three peers or more faults. They take too long for
 * every commit.
 */
import { expect, test } from 'vitest';
import { refineModel } from '../../harness/parts.ts';
import { isNightly } from '../effort.ts';
import { expectNothingToReproduce, models } from './models.ts';

const scopes = models.flatMap((model) =>
  (model.refineAlso ?? [])
    .filter(({ config }) => config.endsWith('Large.cfg'))
    .map((scope) => ({ model, scope, name: `${model.name}/${scope.config}` })),
);

test.runIf(isNightly).for(scopes)(
  '$name: code and specification agree',
  { timeout: 1_200_000 },
  async ({ model, scope }) => {
    const result = await refineModel({ ...model, refine: scope, refineAlso: [] }, model.project);
    expectNothingToReproduce('refine', result, model.name);
    expect(result.steps).toBeGreaterThan(0);
  },
);
