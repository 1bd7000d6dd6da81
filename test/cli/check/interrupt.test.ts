/** Ctrl-C gives a result at each moment of `check`. A preloaded script chooses the moment. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { root } from '../../../scripts/repository.ts';

const cwd = mkdtempSync(join(tmpdir(), 'lockstep-interrupt-'));
afterAll(() => rmSync(cwd, { recursive: true }));
writeFileSync(
  join(cwd, 'Count.tla'),
  "---- MODULE Count ----\nEXTENDS Naturals\nVARIABLE x\nInit == x = 0\nNext == x' = x + 1\n====",
);

/**
 * Each slice of a search is one run of `vm`. The pause lets the signal arrive where it was sent.
 */
const preload = (hook: string) => `
  const vm = require('node:vm');
  const { runInContext } = vm;
  const interrupt = () => {
    process.kill(process.pid, 'SIGINT');
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 100);
  };
  vm.runInContext = (code, context, options) => {
    const run = () => runInContext(code, context, options);
    if (!options?.breakOnSigint) return run();
    ${hook}
  };
  require('node:module').syncBuiltinESMExports();`;

const moments = {
  'before the search': 'interrupt(); return run();',
  'between two slices': 'const result = run(); interrupt(); return result;',
  'twice, as under npx':
    'context.work = () => { interrupt(); for (;;); }; try { return run(); } finally { interrupt(); }',
};

function check(moment: keyof typeof moments, ...words: readonly string[]) {
  writeFileSync(join(cwd, 'preload.cjs'), preload(moments[moment]));
  const program = ['-r', './preload.cjs', join(root, 'bin', 'lockstep.js')];
  const { status, stdout } = spawnSync(
    process.execPath,
    [...program, 'check', ...words, '--json'],
    { cwd, encoding: 'utf8', timeout: 120_000 },
  );
  expect(status).toBe(130);
  return JSON.parse(stdout);
}

// Windows cannot send a signal to a process.
describe.skipIf(process.platform === 'win32')('Ctrl-C', () => {
  test.each(Object.keys(moments) as (keyof typeof moments)[])('%s gives a result', (moment) => {
    expect(check(moment, 'Count.tla', '--seconds', '30')).toMatchObject({
      verdict: 'unknown',
      limit: expect.stringContaining('interrupted'),
    });
  });

  test('between two configurations of a protocol keeps the result of the first', () => {
    const { results } = check('between two slices', 'calm-cart');
    expect(results.map(({ exitCode }: { exitCode: number }) => exitCode)).toEqual([0, 130]);
  });
});
