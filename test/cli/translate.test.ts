import { existsSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { readTranslatorFlags } from '../../scripts/tlc/translator-flags.ts';
import { lockstep } from './command.ts';

let folder = '';
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'lockstep-translate-'));
  writeFileSync(join(folder, 'fake.jar'), 'not a jar');
});
afterAll(() => rmSync(folder, { recursive: true }));

const purse = (body: string, end = '\n') =>
  ['---- MODULE Purse ----', `(* --algorithm purse ${body} *)`, '====', ''].join(end);

describe('what the official translator writes', () => {
  /** `translate` with a Java that runs this script in the translator's place. */
  async function translate(script: string, ...flags: string[]) {
    const java = join(folder, 'java');
    const lines = ['#!/bin/sh', '[ "$1" = -version ] && exit 0', 'echo "$@" > ../words', script];
    writeFileSync(java, `${lines.join('\n')}\n`, { mode: 0o755 });
    return lockstep(['translate', 'Purse', '--java', java, '--jar', 'fake.jar', ...flags], folder);
  }
  const read = (name: string) => readFileSync(join(folder, name), 'latin1');

  test('comes back with the line ends and the bytes of the file, which stays beside it', async () => {
    const before = purse('begin skip; \u00e9 end algorithm', '\r\n');
    writeFileSync(join(folder, 'Purse.tla'), before, { encoding: 'latin1', mode: 0o600 });
    const script =
      "tr -d '\\r' < Purse.tla > x; { cat x; echo more; } > Purse.tla; echo C > Purse.cfg";
    const { status, stdout } = await translate(script);
    expect([status, stdout]).toEqual([
      0,
      'written: Purse.tla, Purse.cfg\nbackup:  Purse.old\nnext:    npx lockstep check Purse.tla\n',
    ]);
    expect(read('Purse.tla')).toBe(`${before}more\r\n`);
    expect(read('Purse.old')).toBe(before);
    expect(statSync(join(folder, 'Purse.old')).mode & 0o777).toBe(0o600);
    expect(read('Purse.cfg')).toBe('C\n');
  });

  test('is thrown away when it fails: no file is changed', async () => {
    const before = [read('Purse.tla'), read('Purse.cfg'), read('Purse.old')];
    const failing = "echo 'half' > Purse.tla; echo 'Expected this at line 3'; exit 255";
    const { status, stderr } = await translate(failing);
    expect(status).toBe(150);
    expect(stderr).toContain('no file was changed:\nExpected this at line 3');
    expect([read('Purse.tla'), read('Purse.cfg'), read('Purse.old')]).toEqual(before);
  });

  test('changes nothing where it is the same', async () => {
    rmSync(join(folder, 'Purse.old'));
    const { stdout } = await translate('true', '--json');
    expect(JSON.parse(stdout)).toMatchObject({ verdict: 'ok', written: [] });
    expect(existsSync(join(folder, 'Purse.old'))).toBe(false);
  });
});

test("the translator's options are taken in any letter case, and only those of a translation", () => {
  const read = (line: string) => readTranslatorFlags(line.split(' '));
  expect(read('-WFNEXT Purse -labelroot Step -nocfg --json')).toEqual({
    words: ['Purse', '--json'],
    flags: ['-wfNext', '-labelRoot', 'Step', '-nocfg'],
  });
  expect(() => read('-writeAST Purse')).toThrow('-writeAST does not produce a translation');
});

test('without a module, or without Java, it says so', async () => {
  expect((await lockstep(['translate', 'Nowhere'], folder)).status).toBe(66);
  const none = await lockstep(['translate', 'Purse', '--java', 'no-java'], folder);
  expect([none.status, none.stderr]).toEqual([69, expect.stringContaining('Java was not found')]);
});

test('translate and check work together', async () => {
  writeFileSync(
    join(folder, 'Purse.tla'),
    purse('variable coins = 1; begin Pay: coins := 2; end algorithm'),
  );
  rmSync(join(folder, 'Purse.cfg'), { force: true });
  expect(await lockstep(['translate', 'Purse'], folder)).toMatchObject({ status: 0 });
  const { status, stdout } = await lockstep(['check', 'Purse'], folder);
  expect([status, stdout]).toEqual([0, expect.stringMatching(/^\[ok\] Purse\.cfg {2}2 distinct/)]);
  expect(stdout).not.toContain('PlusCal');
});

test('a module with a byte that is not UTF-8 is refused with its line, and stays as it is', async () => {
  const before = Buffer.from(purse('begin skip; (* \u00e9 *) end algorithm', '\n'), 'latin1');
  writeFileSync(join(folder, 'Purse.tla'), before);
  const { status, stderr } = await lockstep(['translate', 'Purse'], folder);
  expect([status, stderr]).toEqual([
    64,
    expect.stringMatching(/Purse.tla:\d+:\d+: this is not UTF-8/),
  ]);
  expect(readFileSync(join(folder, 'Purse.tla'))).toEqual(before);
});

test.each([
  ['utf8', '\ufeff'],
  ['utf16le', '\ufeff'],
] as const)(
  'a module in %s keeps its other bytes, and a second translation changes nothing',
  async (encoding, mark) => {
    const before = mark + purse('variable coins; (* \u00e9 *) begin skip; end algorithm', '\r\n');
    writeFileSync(join(folder, 'Purse.tla'), before, encoding);
    writeFileSync(join(folder, 'Purse.cfg'), 'SPECIFICATION Spec');
    await lockstep(['translate', 'Purse', '-termination'], folder);
    const after = readFileSync(join(folder, 'Purse.tla'), encoding);
    expect(after.split(/\\\* BEGIN.*WF_vars.*END TRANSLATION\r\n/s)).toEqual(
      before.split(/(?=====)/),
    );
    expect(readFileSync(join(folder, 'Purse.cfg'), 'utf8')).toBe(
      'SPECIFICATION Spec\nPROPERTY Termination\nCONSTANT defaultInitValue = defaultInitValue\n',
    );
    expect((await lockstep(['translate', 'Purse', '-termination'], folder)).stdout).toContain(
      'up to date',
    );
  },
);
