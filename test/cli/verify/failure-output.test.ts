/**
 * A failure on the command line: one screen, reported once, and available before shrinking ends.
 */
import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { root } from '../../../scripts/repository.ts';
import { OwnFolder } from '../own-folder.ts';

const own = new OwnFolder();
const bug = ['tally.ts', 'id !== total + 1', 'id > total + 1'] as const;
beforeAll(() => own.create('tally', [...bug]));
afterAll(() => own.remove());

test('verify reports a failure once, on one screen, and its page has the same order', async () => {
  const { status, stdout, stderr } = await own.run('verify', 'tally', '--jobs', '1');
  const lines = `${stderr}${stdout}`.trimEnd().split('\n');
  expect([status, lines[0]]).toEqual([12, expect.stringContaining('tally fails in replay: ')]);
  expect(lines.length).toBeLessThanOrEqual(25);
  expect(lines.filter(({ length }) => length > 100)).toEqual([]);
  expect(stdout.match(/NOT ALLOWED/g)).toHaveLength(1);
  expect(stdout).toMatch(
    /does not allow.*NOT ALLOWED.*Likely at fault.*refine finds the same failure.*npx/s,
  );
  const page = readFileSync(join(own.path, 'out/latest/report.html'), 'utf8');
  expect(page).toMatch(
    /does not allow.*?<svg.*?Likely at fault.*?Reproduce with.*?The whole report/s,
  );
});

test('--details adds the rest of the report, and --no-shrink skips the blame', async () => {
  const { status, stdout } = await own.run('replay', 'tally', '--details', '--no-shrink');
  expect([status, stdout]).toEqual([12, expect.stringContaining('What changed')]);
  expect(stdout).not.toContain('Likely at fault');
});

test('Ctrl-C prints the best failure so far, with a command that repeats it', async () => {
  await own.create('slow', ['slow.ts', bug[1], bug[2]]);
  // Each repetition of the bug is slow, so that shrinking is still going on when the signal
  // arrives.
  const wait = 'Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 200)';
  own.change('slow/slow.ts', bug[2], `(id <= total && ${wait}, ${bug[2]})`);
  const child = spawn(process.execPath, [join(root, 'bin/lockstep.js'), 'replay', 'slow'], {
    cwd: own.path,
  });
  let stdout = '';
  child.stdout.on('data', (text) => {
    stdout += text;
  });
  child.stderr.once('data', () => child.kill('SIGINT'));
  expect(await new Promise((resolve) => child.once('close', resolve))).toBe(130);
  expect(stdout).toMatch(/NOT ALLOWED.*the best so far/s);
  const [, , ...again] = stdout.trimEnd().split('\n').at(-1)?.split(' ') ?? [];
  expect((await own.run(...again, '--no-shrink')).status).toBe(12);
});
