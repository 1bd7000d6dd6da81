/**
 * The last line of a failure is a command. It is pasted into a shell here, and must show the same
 * failure again.
 */
import { spawnSync } from 'node:child_process';
import { copyFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { root } from '../../scripts/repository.ts';
import { isWhole } from '../effort.ts';
import { OwnFolder } from './own-folder.ts';

let own: OwnFolder;
beforeEach(() => {
  own = new OwnFolder();
});
afterEach(() => own.remove());

/** The exit codes of a command and of its last line. */
async function twice(...words: string[]): Promise<{ codes: readonly unknown[]; line: string }> {
  const { status, stdout } = await own.run(...words);
  const line = stdout.trimEnd().split('\n').at(-1) ?? '';
  expect(line).toMatch(/^npx lockstep /);
  const program = join(root, 'bin', 'lockstep.js');
  const pasted = line.replace('npx lockstep', `'${process.execPath}' '${program}'`);
  const again = spawnSync('sh', ['-c', pasted], { cwd: own.path });
  return { codes: [status, again.status], line };
}

const bug = ['tally.ts', 'id !== total + 1', 'id > total + 1'] as const;

test.runIf(isWhole)('so few histories are no evidence the second time either', async () => {
  await own.create('tally');
  expect((await twice('replay', 'tally', '--histories', '5')).codes).toEqual([3, 3]);
});

test.runIf(isWhole)('a trace is validated with the same configuration', async () => {
  await own.create('tally');
  await own.run('replay', 'tally', '--record', 'my run.ndjson');
  copyFileSync(join(own.path, 'tally/Tally.cfg'), join(own.path, 'tally/TallySmall.cfg'));
  own.change('tally/TallySmall.cfg', 'Max = 3', 'Max = 1');
  const small = ['--config', 'TallySmall.cfg'];
  expect((await twice('validate', 'tally', 'my run.ndjson', ...small)).codes).toEqual([12, 12]);
});

test.runIf(isWhole)(
  'where no file can be written it has the events in it, whatever the folder is called',
  async () => {
    await own.create('tally', [...bug]);
    renameSync(join(own.path, 'tally'), join(own.path, "it's mine"));
    writeFileSync(join(own.path, 'out'), 'a file, and no folder');
    const { codes, line } = await twice('replay', "it's mine", '--histories', '50');
    expect([codes, line]).toEqual([[12, 12], expect.stringContaining(' --token ')]);
  },
);
