import { expect, test } from 'vitest';
import { soakModel } from '../../harness/conformance/checks/soak.ts';
import { isWhole } from '../effort.ts';
import { expectNothingToReproduce, models } from './models.ts';

for (const model of models)
  test.runIf(isWhole && model.soak !== undefined)(
    `${model.name}: the soak meets its bounds`,
    () => {
      const result = soakModel(model);
      expectNothingToReproduce('soak', result, model.name);
    },
  );

test('every bundled model has a soak with all stress runs', () => {
  expect(
    models
      .filter(({ soak }) => !(soak?.stress?.build && soak.stress.extended))
      .map(({ name }) => name),
  ).toEqual([]);
});
