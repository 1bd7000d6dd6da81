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

test.each([
  ['raft', 'impl/raft/node/', true],
  ['paxos', 'impl/paxos/single-decree/', true],
  ['tls', 'impl/tls/wire/', false],
])('a subfolder counts if the model runs it: %s, %s', async (name, folder, counts) => {
  const { project } = await locateModel(name);
  expect(project.sources?.some((path) => path.startsWith(folder))).toBe(counts);
});
