/** `lockstep tlc` interrupted after a checkpoint of the official TLC, and then resumed. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { root } from '../../../scripts/repository.ts';
import { isNightly } from '../../effort.ts';
import { availableTlc } from '../../models/available-tlc.ts';
import { OwnFolder } from '../own-folder.ts';

const found = isNightly && process.platform !== 'win32' ? await availableTlc() : undefined;

let own: OwnFolder;
beforeEach(() => {
  own = new OwnFolder();
});
afterEach(() => own.remove());

// TLC considers its first checkpoint after three seconds, so the search must last longer on any
// machine. `Late` spins until the search has run for that many seconds.
const grid = `---- MODULE Grid ----
EXTENDS Naturals, TLC
VARIABLES x, y
Late(seconds) == \\E i \\in 1 .. 2000000000 : TLCGet("duration") >= seconds
Init == x = 0 /\\ y = 0
Next == \\/ x < 99 /\\ x' = x + 1 /\\ y' = y /\\ Late(x \\div 12)
        \\/ y < 99 /\\ y' = y + 1 /\\ x' = x
Near == x + y < 150
====
`;
const bin = join(root, 'bin', 'lockstep.js');

/** Interrupts a run after its checkpoint, and returns the result of the command that it prints. */
async function resumed(config: string) {
  const temporary = join(own.path, 'tmp');
  mkdirSync(temporary);
  writeFileSync(join(own.path, 'Grid.tla'), grid);
  writeFileSync(join(own.path, 'Grid.cfg'), `INIT Init NEXT Next CHECK_DEADLOCK FALSE ${config}`);
  const place = { cwd: own.path, env: { ...process.env, TMPDIR: temporary } };
  // The flag -checkpoint takes whole minutes, and this property milliseconds.
  const env = { ...place.env, JAVA_TOOL_OPTIONS: '-Dtlc2.TLCGlobals.chkpt=1' };
  const first = spawn(process.execPath, [bin, 'tlc', 'Grid.tla'], { ...place, env });
  const closed = once(first, 'close');
  let stderr = '';
  first.stderr.setEncoding('utf8').on('data', (text: string) => {
    stderr += text;
  });
  const files = () => readdirSync(temporary, { recursive: true }).join('\n');
  // TLC commits this file of a checkpoint last.
  await vi
    .waitFor(() => expect(files()).toMatch(/vars\.chkpt$/m), { timeout: 60_000 })
    .finally(() => first.kill('SIGTERM'));
  expect(await closed).toEqual([130, null]);
  const [, words] = /npx lockstep (tlc .* -recover .*)/.exec(stderr) ?? [];
  const line = `"${process.execPath}" "${bin}" ${words} --json`;
  const second = spawnSync(line, { ...place, shell: true, encoding: 'utf8', timeout: 120_000 });
  return JSON.parse(second.stdout).results[0].tlc;
}

describe.skipIf(found === undefined)('the official TLC, resumed with the printed command', () => {
  test('finds all states', async () => {
    const result = await resumed('');
    expect(result).toMatchObject({ verdict: 'ok', distinct: 10_000, depth: 199 });
  });

  test('finds a counterexample that starts before the checkpoint', async () => {
    const result = await resumed('INVARIANT Near');
    expect(result).toMatchObject({ verdict: 'violation', violated: 'Near', traceLength: 151 });
  });
});
