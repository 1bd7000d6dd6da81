import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { root } from '../../scripts/repository.ts';
import { OwnFolder } from '../cli/own-folder.ts';

const standIn = join(root, 'bin', 'java');
const folder = new OwnFolder();
afterAll(() => folder.remove());

const real = join(folder.path, 'real');
const library = join(folder.path, 'my modules');
for (const path of [real, library]) mkdirSync(path);
writeFileSync(join(real, 'java'), '#!/bin/sh\necho "real Java: $*"\nexit 7\n', { mode: 0o755 });
writeFileSync(join(library, 'Step.tla'), '---- MODULE Step ----\nStep == 1\n====\n');
writeFileSync(
  join(folder.path, 'Count.tla'),
  "---- MODULE Count ----\nEXTENDS Naturals, Step\nVARIABLE x\nInit == x = 0\nNext == x' = x + Step\nCycle == x' = 1 - x\nBit == x < 2\n====\n",
);
writeFileSync(join(folder.path, 'Endless.cfg'), 'INIT Init NEXT Next');
writeFileSync(join(folder.path, 'Cycle.cfg'), 'INIT Init NEXT Cycle INVARIANT Bit');

/** The command line of the TLA+ extension for VS Code. */
function modelCheck(config: string, flags: string[] = [], javaOptions: string[] = []): string[] {
  const java = `-cp /tools/tla2tools.jar -XX:+UseParallelGC -Dtlc2.TLC.ide=vscode`.split(' ');
  const tlc = `tlc2.TLC Count.tla -tool -modelcheck -config ${config} -fp 50 -dumptrace tlc t.tlc`;
  return [...java, `-DTLA-Library=${library}`, ...javaOptions, ...tlc.split(' '), ...flags];
}

/** The stand-in comes first in JAVA_HOME and on the PATH, and must not start itself. */
function run(words: readonly string[], path = real) {
  const env = { JAVA_HOME: root, PATH: [join(root, 'bin'), path].join(delimiter) };
  const options = { cwd: folder.path, env, encoding: 'utf8', timeout: 60_000 } as const;
  return spawnSync(process.execPath, [standIn, ...words], options);
}

test('model checking goes to Lockstep, without warnings about the added flags', () => {
  const { status, stdout } = run(modelCheck('Cycle.cfg', ['-coverage', '1']));
  expect(stdout).toContain('Model-Checking with Lockstep');
  expect(stdout).toContain('STARTMSG 2193:0');
  expect(stdout).not.toContain('no effect here');
  expect(status).toBe(0);
});

test.each([
  ['-version'],
  ['-cp', 'tla2tools.jar', 'tla2sany.SANY', 'Count.tla'],
  ['-cp', 'tla2tools.jar', 'tlc2.TLC', '-tool', '-modelcheck', 'Count.tla'],
  modelCheck('Cycle.cfg', ['-debugger', 'port=1']),
])('another command goes to the real Java unchanged (%#)', (...words) => {
  expect(run(words)).toMatchObject({ status: 7, stdout: `real Java: ${words.join(' ')}\n` });
});

test('a missing Java is named', () => {
  const { status, stderr } = run(['-cp', 'tla2tools.jar', 'tla2sany.SANY', 'Count.tla'], library);
  expect(stderr).toContain('Java was not found');
  expect(status).toBe(1);
});

test('without Java, the extension still gets the version that it asks for before a check', () => {
  const { status, stderr } = run(['-version'], library);
  expect(/version "(.+)"/.exec(stderr)?.[1]).toBe('11.0.0');
  expect(status).toBe(0);
});

test('only a usage error has an exit code below 10, for which the extension shows standard error', () => {
  const limited = run(modelCheck('Endless.cfg', [], ['-Dtlc2.TLC.stopAfter=1']));
  expect(limited.stdout).toContain('the limit of 1 seconds was reached');
  expect(limited.status).toBe(255);
  const mistyped = run(modelCheck('Cycle.cfg', ['-nonsense']));
  expect(mistyped.stderr).toContain('-nonsense');
  expect(mistyped.status).toBe(1);
});

test('progress arrives during the search, and SIGINT ends it without a final message', async () => {
  const child = spawn(standIn, modelCheck('Endless.cfg', ['--seconds', '30']), {
    cwd: folder.path,
  });
  let output = '';
  child.stdout.on('data', (chunk) => {
    output += chunk;
    if (output.includes('ENDMSG 2200') && !child.killed) child.kill('SIGINT');
  });
  const [status] = await once(child, 'close');
  expect(status).toBe(130);
  expect(output).toContain('The check is incomplete');
  expect(output).not.toMatch(/STARTMSG (2193|2186)/);
});
