import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { forwardedFlags, missingModule } from '../../../scripts/tlc/forwarded-flags.ts';
import type { Jar } from '../../../scripts/tlc/jar.ts';
import { readTlcFlags } from '../../../scripts/tlc/tlc-flags.ts';
import { lockstep } from '../command.ts';
import { recordedOutput, specs } from './recordings.ts';

const release: Jar = { path: 'tla2tools.jar', hash: '' };
const later: Jar = { ...release, warning: 'another one' };
const typed = (line: string, jar = release) =>
  forwardedFlags(readTlcFlags(line.split(' ')).flags, jar);

describe("TLC's flags on the way to TLC", () => {
  test('name their files from where they were typed', () => {
    const { words } = typed('-dump dot g -simulate num=2,file=tr -config N.cfg -metadir m');
    expect(words).toEqual([
      '-dump',
      'dot',
      resolve('g'),
      '-simulate',
      `num=2,file=${resolve('tr')}`,
      '-metadir',
      resolve('m'),
    ]);
  });

  test('say what the engine is compared in', () => {
    expect(typed('-deadlock -workers 3')).toMatchObject({ isDeadlockChecked: false, workers: 3 });
    expect(typed('-dfid 3').incomparable).toBe('-dfid');
    expect(typed('-dump x').incomparable).toBeUndefined();
  });

  test('take only whole minutes between checkpoints, as TLC does', () => {
    expect(typed('-checkpoint 5').words).toEqual(['-checkpoint', '5']);
    expect(() => typed('-checkpoint 0.5')).toThrow('whole number of minutes');
  });

  test('of later releases go to another jar, and what the release does anyway to none', () => {
    expect(typed('-noTE').words).toEqual([]);
    expect(typed('-noTE', later).words).toEqual(['-noTE']);
    expect(() => typed('-dumpTrace json t')).toThrow('TLC 1.7.4 has no -dumpTrace');
    expect(typed('-dumpTrace json t', later).words).toEqual(['-dumpTrace', 'json', resolve('t')]);
  });
});

describe('what TLC lacks is reported, and is not a disagreement', () => {
  let folder = '';
  beforeAll(() => {
    folder = mkdtempSync(join(tmpdir(), 'lockstep-typed-'));
    writeFileSync(join(folder, 'fake.jar'), 'not a jar');
  });
  afterAll(() => rmSync(folder, { recursive: true }));

  /** `tlc` with a Java that says this. */
  async function tlc(output: string, exitCode: number, module: string, ...flags: string[]) {
    const java = join(folder, 'java');
    const said = join(folder, 'said');
    writeFileSync(said, output);
    const script = `#!/bin/sh\n[ "$1" = -version ] && exit 0\necho "$@" > '${said}.words'\ncat '${said}'\nexit ${exitCode}\n`;
    writeFileSync(java, script, { mode: 0o755 });
    const tools = ['--java', java, '--jar', join(folder, 'fake.jar')];
    const run = await lockstep(['tlc', join(specs, module), ...tools, ...flags]);
    return { ...run, words: readFileSync(`${said}.words`, 'utf8') };
  }

  test('a module', async () => {
    const output = recordedOutput('unknown').replaceAll('Missing', 'FiniteSetsExt');
    const { status, stdout } = await tlc(output, 150, 'Unknown');
    expect(status).toBe(150);
    expect(stdout).toContain('TLC has no module FiniteSetsExt: name the folder or jar of the Comm');
    expect(stdout).not.toContain('engine');
    expect(missingModule('Cannot find source file for module Own')).toContain('that has it');
  });

  test('--library takes folders and jars, and refuses what is not there', async () => {
    const jar = join(folder, 'fake.jar');
    const { words } = await tlc(
      '',
      0,
      'Lamp',
      '-config',
      'LampOk',
      '--library',
      folder,
      '--library',
      jar,
    );
    expect(words).toMatch(new RegExp(`-DTLA-Library=${folder}[: ]`));
    expect(words).toMatch(new RegExp(`-cp ${jar}:${jar}[: ].*tlc2.TLC`));
    expect(
      (await lockstep(['tlc', join(specs, 'Lamp'), '-config', 'LampOk', '--library', 'no'])).status,
    ).toBe(66);
  });

  test("TLC's warnings, and the parser's, are passed on", async () => {
    const warnings =
      '!! WARNING: The algorithm has changed.\n@!@!@STARTMSG 2401:3 @!@!@\nLook here.\n@!@!@ENDMSG 2401 @!@!@\n';
    const output = warnings + recordedOutput('ok');
    const { status, stdout } = await tlc(output, 0, 'Lamp', '-config', 'LampOk');
    expect(status).toBe(0);
    expect(stdout).toContain('TLC warns: The algorithm has changed.\n');
    expect(stdout).toContain('TLC warns: Look here.\n');
    expect(stdout).toContain('the engine agrees');
  });
});
