/** A bundled mapping passes no stuttering step unchecked, unless a rule says `orStutter`. */
import { expect, test } from 'vitest';
import { models } from './models.ts';

test.each(models)('$name: every mapping is strict, and refine compares arguments', (model) => {
  const scopes = [model.refine, ...(model.refineAlso ?? [])];
  const mappings = [model, ...(model.mappings ?? []), ...scopes].flatMap(
    ({ mapping }) => mapping ?? [],
  );
  expect(mappings.filter(({ strict }) => strict !== true).map(({ at }) => at)).toEqual([]);
  expect(scopes.filter(({ comparesArguments }) => comparesArguments === false)).toEqual([]);
});
