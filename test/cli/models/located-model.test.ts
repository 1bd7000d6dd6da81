import { expect, test } from 'vitest';
import { locateModel } from '../../../scripts/models/located-model.ts';

test('code that two protocols share belongs to the implementation of both', async () => {
  for (const name of ['snapshot-isolation', 'two-phase-locking']) {
    const { project } = await locateModel(name);
    expect(project.sources).toEqual(
      expect.arrayContaining([`impl/${name}/${name}.ts`, 'impl/lib/transactions']),
    );
  }
});
