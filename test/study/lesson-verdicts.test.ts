/** What a lesson says about a violation is true of the specification and the run on screen. */
import { expect, test } from 'vitest';
import { locateModel } from '../../scripts/models/located-model.ts';
import { collectBugs } from '../../study/collect/planted-bugs.ts';
import { collectProtocol } from '../../study/collect/protocol-data.ts';
import { modelCheck } from '../../study/player/check-edits.ts';
import { createPlayer } from '../../study/player/player.ts';

async function pageOf(name: string) {
  const model = await locateModel(name);
  const data = await collectProtocol({ ...model, scenarios: [] }, model.project);
  return { model, player: createPlayer(data, () => import('../../harness/model-api.ts')) };
}

test('a textbook invariant does not get the words of its namesake in the full version', async () => {
  const { player } = await pageOf('primary-backup');
  const wordsOf = (config: string) => modelCheck(player, config, {}).words;
  expect(wordsOf('MCTextbookPrimaryBackupBrokenAsynchronous.cfg')).toContain('“A promoted primary');
  expect(wordsOf('MCTextbookPrimaryBackupBrokenUnfenced.cfg')).toContain('“All answers');
});

test('a violated action property is explained by its action, and not by UNCHANGED', async () => {
  const { player } = await pageOf('config-distribution');
  const { detail } = modelCheck(player, 'MCConfigDistributionBrokenOlder.cfg', {});
  expect(detail).toContain("false: lkg'[p].version >= lkg[p].version");
});

test('the mapping of newsql can read a transaction that begins on a timeout', async () => {
  const { model, player } = await pageOf('newsql');
  const mutant = model.mutants.find(({ name }) => name.startsWith('a client executes'))!;
  // Naming the scenario saves a search of random histories.
  const mutants = [{ ...mutant, shownBy: mutant.demonstration }];
  const [bug] = await collectBugs({ ...model, mutants }, model.project);
  const { findings } = await player.play(bug!.script!, bug!.code);
  expect(findings.map(({ kind }) => kind)).toEqual(['clients']);
});
