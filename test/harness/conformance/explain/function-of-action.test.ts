import { expect, it } from 'vitest';
import { functionFinder } from '../../../../harness/conformance/explain/function-of-action.ts';
import { bind } from '../../../../harness/conformance/mapping/session.ts';
import { loadFor, sourcesOf } from '../../../../harness/project-paths.ts';
import { locateModel } from '../../../../scripts/models/located-model.ts';

it('of several functions with one tag, the one that the node runs is named', async () => {
  const { project, mapping, replay } = await locateModel('two-phase-commit');
  const session = bind(await loadFor(project, replay.config), mapping, replay);
  const functionOf = functionFinder(() => sourcesOf(project), session);
  const fileOf = (node: string) => functionOf('Recover', node)?.file.replace(/^.*\//, '');
  expect(['rm1', 'rm4', 'tm', 'client'].map(fileOf)).toEqual([
    'participant.ts',
    'participant.ts',
    'coordinator.ts',
    'client.ts',
  ]);
});
