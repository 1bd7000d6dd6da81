/**
 * `lockstep tlc` with the real TLC: the paths of the tools, and verdicts that TLC's "No error" does
 * not justify.
 */
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { availableTlc } from '../../models/available-tlc.ts';
import { OwnFolder } from '../own-folder.ts';

const tools = await availableTlc();
const own = new OwnFolder();
afterAll(() => own.remove());

function write(name: string, body: string, config: string): string {
  writeFileSync(join(own.path, `models/${name}.tla`), `---- MODULE ${name} ----\n${body}\n====\n`);
  writeFileSync(join(own.path, `models/${name}.cfg`), config);
  return `models/${name}.tla`;
}

describe.skipIf(tools === undefined)('with Java and tla2tools.jar', () => {
  const relative = ['--jar', 'tools.jar', '--java', './jvm'];
  const bell = (): string =>
    write(
      'Bell',
      '(* --algorithm bell { variable rings = 0; { Ring: rings := 1 } } *)',
      'SPECIFICATION Spec',
    );
  beforeAll(() => {
    mkdirSync(join(own.path, 'models'));
    symlinkSync(tools!.jar, join(own.path, 'tools.jar'));
    writeFileSync(join(own.path, 'broken.jar'), 'not a jar');
    writeFileSync(
      join(own.path, 'jvm'),
      `#!/bin/sh\nexec '${tools!.java}' -XX:TieredStopAtLevel=1 "$@"\n`,
      { mode: 0o755 },
    );
  });

  test('relative paths work, and a stale translation passes only with --keep-translation', async () => {
    const file = bell();
    expect((await own.run('translate', file, ...relative)).status).toBe(0);
    own.change(file, 'rings := 1', 'rings := 2');
    const { status, stdout } = await own.run('tlc', file, ...relative);
    expect([status, stdout]).toEqual([
      2,
      expect.stringMatching(/^\[unknown].*differs.*in Ring.*the engine agrees/s),
    ]);
    expect(stdout).toContain(relative.join(' '));
    expect((await own.run('tlc', file, ...relative, '--keep-translation')).status).toBe(0);
  });

  test.each(['tlc', 'translate'])('%s exits with 69 if Java cannot start the jar', async (verb) => {
    const { status, stderr } = await own.run(verb, bell(), '--jar', 'broken.jar');
    expect([status, stderr]).toEqual([69, expect.stringContaining('Java could not start')]);
  });

  test('an empty Init is vacuous, and no disagreement', async () => {
    const file = write(
      'None',
      "VARIABLE x\nInit == x \\in {}\nNext == x' = x",
      'INIT Init NEXT Next',
    );
    expect((await own.run('tlc', file, ...relative)).status).toBe(3);
  });

  test('a property that the engine leaves undecided is unknown, and no disagreement', async () => {
    const body =
      "EXTENDS TLC\nVARIABLE x\nInit == x = 0\nNext == x' = RandomElement({0, 1})\nLive == <>(x = 0)";
    const file = write('Coin', body, 'INIT Init NEXT Next PROPERTY Live');
    expect((await own.run('tlc', file, ...relative)).status).toBe(2);
  });

  test('--dry-run prints a command whose output is for reading', async () => {
    expect((await own.run('tlc', bell(), '--dry-run')).stdout).toContain('tlc2.TLC -workers');
  });
});
