/**
 * Where a system gives few addresses, as batch systems do, a command says so and calls it no bug of
 * its own.
 */
import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { root } from '../../scripts/repository.ts';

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
