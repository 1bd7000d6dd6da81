/** `lockstep tlc` when it is interrupted, with a Java that only writes a checkpoint and waits. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { afterAll, expect, test } from 'vitest';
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
