/**
 * Where a system gives few addresses, as batch systems do, a command says so and calls it no bug of
 * its own.
 */
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { root } from '../../scripts/repository.ts';
import { OwnFolder } from './own-folder.ts';

test.runIf(process.platform === 'linux')('check says how to get its address space', () => {
  const command = 'ulimit -v 3000000 && exec node bin/lockstep.js check bench/tla/Ring.tla';
  const { status, stdout, stderr } = spawnSync('sh', ['-c', command], {
    cwd: root,
    encoding: 'utf8',
  });
  // Node 26 runs WebAssembly within this limit.
  const fits = Number.parseInt(process.versions.node, 10) >= 26;
  expect(status).toBe(fits ? 0 : 153);
  expect(stdout + stderr).toContain(fits ? '260,110 distinct' : 'ulimit -v unlimited');
  expect(stderr).not.toContain('internal error');
});

test.each(['1', '2'])('a full heap gives check a verdict, with --workers %s', (workers) => {
  const own = new OwnFolder();
  const body = `EXTENDS Naturals
VARIABLES n, block
Init == n = 1 /\\ block = <<>>
Next == \\E m \\in {2 * n, 2 * n + 1} : n' = m /\\ block' = [i \\in 1..200 |-> m + i]`;
  writeFileSync(join(own.path, 'Grow.tla'), `---- MODULE Grow ----\n${body}\n====\n`);
  // The second flag gives every Node the young generation of Node 24.
  const flags = ['--max-old-space-size=100', '--max-semi-space-size=64'];
  const words = [join(root, 'bin/lockstep.js'), 'check', 'Grow.tla', '--workers', workers];
  const options = { cwd: own.path, encoding: 'utf8' } as const;
  const { status, stdout } = spawnSync(process.execPath, [...flags, ...words], options);
  own.remove();
  expect([status, stdout]).toEqual([2, expect.stringContaining('the heap of 100 MB is full')]);
});
