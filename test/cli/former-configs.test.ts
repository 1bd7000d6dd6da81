/** Configurations that a release had under another name. */
import { existsSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, test } from 'vitest';
import { locateConfig } from '../../harness/files.ts';
import { protocolNames, root } from '../../scripts/repository.ts';
import { lockstep } from './command.ts';

type Names = Readonly<Record<string, string>>;

const tableOf = (protocol: string) => join(root, 'specs', protocol, 'configs/former-names.json');

test.each(protocolNames().filter((name) => existsSync(tableOf(name))))(
  '%s: every former name leads to a configuration that exists',
  (protocol) => {
    const table: Record<string, Names> = JSON.parse(readFileSync(tableOf(protocol), 'utf8'));
    const locate = (name: string) => locateConfig(join(root, 'specs', protocol, name));
    for (const [former, current] of Object.entries(table.renamed ?? {}))
      expect([basename(locate(former)), existsSync(locate(former))]).toEqual([current, true]);
    for (const [former, successor] of Object.entries(table.removed ?? {})) {
      expect(() => locate(former)).toThrow(`its successor is ${successor}`);
      expect(existsSync(locate(successor)), successor).toBe(true);
    }
  },
);

test.each([
  ['two-phase-commit', 'MCTwoPhaseCommitPatient.cfg'],
  [
    'specs/two-phase-commit/MCTwoPhaseCommit.tla',
    'specs/two-phase-commit/MCTwoPhaseCommitPatient.cfg',
  ],
])('check %s takes a former name', async (target, config) => {
  expect(await lockstep(['check', target, '--config', config])).toMatchObject({ status: 0 });
});

test('a removed configuration is refused with its successor', async () => {
  const { stderr } = await lockstep(['check', 'read-consistency', '--config', 'MCReadHistory.cfg']);
  expect(stderr).toContain('MCReadHistory.cfg was removed; its successor is MCReadIndex.cfg');
});
