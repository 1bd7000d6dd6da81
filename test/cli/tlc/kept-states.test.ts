/** `lockstep tlc` when it is interrupted, with a Java that only writes a checkpoint and waits. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { locateModel } from '../../../scripts/models/located-model.ts';
import { root } from '../../../scripts/repository.ts';
import { OwnFolder } from '../own-folder.ts';

const own = new OwnFolder();
afterAll(() => own.remove());
const java = `#!/bin/sh
case "$*" in *-version*) exit 0 ;; esac
echo "$*" > words
while [ "$1" != -metadir ]; do shift; done
mkdir -p "$2/25-01-31-23-59-59" && echo 1 > "$2/25-01-31-23-59-59/queue.chkpt"
kill -TERM $PPID
exec sleep 30
`;
writeFileSync(join(own.path, 'java'), java, { mode: 0o755 });
for (const name of ['M.tla', 'M.cfg', 'fake.jar']) writeFileSync(join(own.path, name), 'text');
mkdirSync(join(own.path, 'tmp'));
const words = ['tlc', 'M.tla', '--java', './java', '--jar', 'fake.jar'];

test.skipIf(process.platform === 'win32')(
  'SIGTERM keeps the checkpoint, and prints the command that continues',
  () => {
    const { status, stderr } = spawnSync(
      process.execPath,
      [join(root, 'bin', 'lockstep.js'), ...words, '-Xmx2g', '-Xss16m'],
      {
        cwd: own.path,
        env: { ...process.env, TMPDIR: join(own.path, 'tmp') },
        encoding: 'utf8',
        timeout: 60_000,
      },
    );
    const [, folder = ''] =
      /npx lockstep tlc M.tla .* -Xmx2g -Xss16m -recover (\S+)/.exec(stderr) ?? [];
    expect([status, readdirSync(resolve(own.path, folder))]).toEqual([130, ['queue.chkpt']]);
    expect(readFileSync(join(own.path, 'words'), 'utf8')).toMatch(
      /-Xmx2g -Xss16m -cp .* -fp 0 -config/,
    );
  },
);

test.skipIf(process.platform === 'win32')(
  'a resumed run of a protocol is as expected, although TLC counts fewer generated states',
  async () => {
    const config = 'MCTwoPhaseCommit.cfg';
    const { configs } = await locateModel('two-phase-commit');
    const { distinct, depth } = Object(configs.find(({ file }) => file === config)?.expect);
    const said = Object.entries({
      2193: 'Model checking completed. No error has been found.',
      2199: `${distinct} states generated, ${distinct} distinct states found, 0 states left on queue.`,
      2194: `The depth of the complete state graph search is ${depth}.`,
    }).map(([code, text]) => `@!@!@STARTMSG ${code}:0 @!@!@\n${text}\n@!@!@ENDMSG ${code} @!@!@`);
    const script = `#!/bin/sh\necho '${said.join('\n')}'\n`;
    writeFileSync(join(own.path, 'resumed'), script, { mode: 0o755 });
    const tools = ['--java', './resumed', '--jar', 'fake.jar', '--no-compare'];
    const line = ['tlc', 'two-phase-commit', '--config', config, ...tools];
    mkdirSync(join(own.path, '25-01-31-23-59-59'));
    expect((await own.run(...line, '-recover', '25-01-31-23-59-59')).status).toBe(0);
    expect((await own.run(...line)).stdout).toMatch(/generated [\d,]+, expected/);
  },
);
