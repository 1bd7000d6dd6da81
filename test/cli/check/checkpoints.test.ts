import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { seededRandom } from '../../../harness/lib/random.ts';
import { root } from '../../../scripts/repository.ts';
import { cases, isNightly } from '../../effort.ts';

const program = join(root, 'bin', 'lockstep.js');
const cube = `---- MODULE Cube ----
EXTENDS Naturals
CONSTANT N
VARIABLES x, y, z
Init == x = 0 /\\ y = 0 /\\ z = <<0>>
Next == \\/ x' = (x + 1) % N /\\ UNCHANGED <<y, z>>
        \\/ y' = (y + 1) % N /\\ UNCHANGED <<x, z>>
        \\/ z' = <<(z[1] + 1) % N>> /\\ UNCHANGED <<x, y>>
====
`;
const countsOf = (n: number) => ({ distinct: n ** 3, generated: 3 * n ** 3 + 1, depth: 3 * n - 2 });
const wordsOf = (n: number, flags: string) => [
  program,
  'check',
  'Cube.tla',
  '--const',
  `N=${n}`,
  ...flags.split(' '),
];

let cwd = '';
beforeEach(() => {
  cwd = mkdtempSync(join(tmpdir(), 'checkpoints-'));
  writeFileSync(join(cwd, 'Cube.tla'), cube);
  writeFileSync(join(cwd, 'Cube.cfg'), 'INIT Init NEXT Next\n');
});
afterEach(() => rmSync(cwd, { recursive: true }));

function check(n: number, flags: string) {
  return spawnSync(process.execPath, wordsOf(n, flags), { cwd, encoding: 'utf8', timeout: 60_000 });
}

function checkpointText(): string {
  const [name = ''] = existsSync(join(cwd, 'meta')) ? readdirSync(join(cwd, 'meta')) : [];
  const path = join(cwd, 'meta', name, 'checkpoint.json');
  return existsSync(path) ? readFileSync(path, 'utf8') : '';
}

test('a short search writes nothing without -metadir', () => {
  expect(check(20, '--states 3000').status).toBe(2);
  expect(readdirSync(cwd)).toEqual(['Cube.cfg', 'Cube.tla']);
});

test('a limit prints the command that continues, which removes the checkpoint at the end', () => {
  const { stdout } = check(20, '--states 3000 -metadir meta');
  const [, flags = ''] =
    /npx lockstep check Cube.tla --const N=20 (-recover .*)/.exec(stdout) ?? [];
  const resumed = JSON.parse(check(20, `${flags} --json`).stdout);
  expect(resumed).toMatchObject({ verdict: 'ok', ...countsOf(20) });
  expect(resumed.remarks.join()).toMatch(/resumed with 3,00\d distinct states/);
  expect(readdirSync(join(cwd, 'meta'))).toEqual([]);
});

test('a changed input or a damaged file is refused by name, and the checkpoint is kept', () => {
  const { folder } = JSON.parse(check(20, '--states 3000 -metadir meta --json').stdout).checkpoint;
  const refusal = (file: string, edit: (text: string) => string): string => {
    const before = readFileSync(join(cwd, file), 'latin1');
    writeFileSync(join(cwd, file), edit(before), 'latin1');
    const { status, stderr } = check(20, `-recover ${folder}`);
    writeFileSync(join(cwd, file), before, 'latin1');
    expect(status).toBe(64);
    return stderr;
  };
  const header = join(folder, 'checkpoint.json');
  expect(check(21, `-recover ${folder}`).stderr).toContain('the configuration');
  expect(refusal('Cube.tla', (text) => text.replace('x + 1', 'x + 2'))).toContain(': Cube.tla');
  expect(refusal(join(folder, 'states'), (text) => `${text.slice(0, -1)}x`)).toContain(
    'states is damaged',
  );
  expect(refusal(join(folder, 'parents'), (text) => text.slice(0, -4))).toContain('too short');
  expect(refusal(header, (text) => text.replace('"depth":', '"depth":1'))).toContain(
    'json is damaged',
  );
  expect(refusal(header, (text) => text.replace('"version":', '"version":9'))).toContain(
    'version 9',
  );
  expect(check(20, '-recover meta').status).toBe(0);
}, 60_000);

test.skipIf(process.platform === 'win32')(
  'real signals at random moments change no count',
  async () => {
    const random = seededRandom(1);
    const signals = ['SIGKILL', 'SIGTERM', 'SIGINT'] as const;
    const n = 170;
    for (let round = 0; round < cases(9, 3); round++) {
      const signal = signals[round % 3];
      const before = checkpointText();
      const flags = `${round === 0 ? '-metadir' : '-recover'} meta -checkpoint 0.0003 --json`;
      const child = spawn(process.execPath, wordsOf(n, flags), { cwd, timeout: 60_000 });
      const closed = once(child, 'close');
      const output = child.stdout.toArray();
      while (checkpointText() === before && child.exitCode === null) await setTimeout(2);
      await setTimeout(random() * 20);
      child.kill(signal);
      await closed;
      if (signal === 'SIGTERM')
        expect(JSON.parse((await output).join(''))).toMatchObject({
          exitCode: 130,
          checkpoint: {},
        });
    }
    const { stdout } = check(n, '-recover meta --json');
    expect(JSON.parse(stdout)).toMatchObject({ verdict: 'ok', ...countsOf(n) });
  },
  120_000,
);

test.runIf(isNightly && process.platform === 'linux')(
  'a full disk is unknown, and the search resumes',
  () => {
    const flags = '--memory 250 -checkpoint 0.001 --json';
    const words = ['-c', 'ulimit -f 64000; exec "$@"', 'bash', process.execPath];
    const full = spawnSync('bash', [...words, ...wordsOf(180, `${flags} -metadir meta`)], {
      cwd,
      encoding: 'utf8',
      timeout: 60_000,
    });
    const limit = expect.stringContaining('the disk is full');
    expect(JSON.parse(full.stdout)).toMatchObject({ verdict: 'unknown', limit, checkpoint: {} });
    const resumed = JSON.parse(check(180, '-recover meta --json').stdout);
    expect(resumed).toMatchObject({ verdict: 'ok', ...countsOf(180) });
    expect(resumed.remarks.join()).toContain('64-bit fingerprints');
  },
  120_000,
);
