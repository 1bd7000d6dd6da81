/** `check` and `tlc` on a folder of configurations that has no model.ts. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { findTargets } from '../../../scripts/engine/target.ts';
import { availableTlc } from '../../models/available-tlc.ts';
import { OwnFolder } from '../own-folder.ts';

const tools = await availableTlc();
let own: OwnFolder;
beforeEach(() => {
  own = new OwnFolder();
});
afterEach(() => own.remove());

function write(files: Readonly<Record<string, string>>): void {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(own.path, name)), { recursive: true });
    writeFileSync(join(own.path, name), text);
  }
}

const dial = `---- MODULE Dial ----
EXTENDS Naturals, TLC
VARIABLE x
Init == x = 0
Next == x' = (x + 1) % 4
Asserting == Next /\\ Assert(x < 2, "too far")
Bounded == x < 4
Small == x < 2
Wrong == <<1, 2>>[x + 1] > 0
====`;

const config = (comment: string, invariant = 'Bounded', next = 'Next'): string =>
  `${comment && `\\* EXPECT ${comment}`}\nINIT Init NEXT ${next} INVARIANT ${invariant}\n`;

const junit = (): string => readFileSync(join(own.path, 'out/check/junit.xml'), 'utf8');

test('a suite whose results are as expected passes, also if it is named like a protocol', async () => {
  write({
    'raft/Dial.tla': dial,
    'raft/Dial.cfg': config(''),
    'raft/DialCounted.cfg': config('ok with 4 states'),
    'raft/DialAssert.cfg': config('violation of Assert', 'Bounded', 'Asserting'),
    'raft/DialLater.cfg': config('ok, thorough only', 'Small'),
    'raft/broken/DialLarge.cfg': config('violation of Small in 3 states', 'Small'),
  });
  const { status, stdout } = await own.run('check', 'raft');
  expect(stdout).toMatch(/broken\/DialLarge.cfg +violates Small, as expected/);
  expect(stdout).toContain('4 of 4 configurations as expected');
  expect(stdout).toContain('Not checked without --thorough: DialLater.cfg');
  expect(junit()).toMatch(/tests="5" failures="0".*<skipped/s);
  expect(status).toBe(0);
  expect((await own.run('check', 'raft', '--thorough')).status).toBe(12);
});

test('every other result fails, and does not hide the rest', async () => {
  write({
    'Dial.tla': dial,
    'Error.cfg': config('violation of Wrong', 'Wrong'),
    'Gone.cfg': config('violation of Small'),
    'Other.cfg': config('violation of Bounded', 'Small'),
    'Shrunk.cfg': config('ok with 1,234 states'),
    'Typo.cfg': config('violation of Smal', 'Smal'),
    'Unexpected.cfg': config('', 'Small'),
  });
  const { status, stdout } = await own.run('check', '.', '--json');
  const { results } = JSON.parse(stdout) as { results: { differences?: string[] }[] };
  expect(results.map(({ differences }) => differences?.join())).toEqual([
    'has an evaluation error, but a violation of Wrong is expected',
    'no violation found, but a violation of Small is expected',
    'violates Small, expected Bounded',
    'distinct 4, expected 1,234',
    'could not be checked, but a violation of Smal is expected',
    undefined,
  ]);
  expect([status, junit()]).toEqual([12, expect.stringContaining('tests="6" failures="6"')]);
});

test('a module is found by the comment, by a prefix, or as the only one', async () => {
  write({
    'a/Dial.tla': '',
    'a/MC.tla': '',
    'a/cfg/DialTwo.cfg': config(''),
    'a/DialOne.cfg': config('ok, module MC'),
    'a/far.cfg': config('violation of Small, thorough only, module ../b/Only.tla'),
    'b/Only.tla': '',
    'b/small.cfg': '\\* Expected: OK\nINIT Init',
    'node_modules/Dial.cfg': config(''),
    'setup.cfg': '[metadata]',
  });
  const targets = await findTargets(own.path);
  expect(targets.map(({ name, spec }) => `${name} ${relative(own.path, spec)}`)).toEqual([
    'a/DialOne.cfg a/MC.tla',
    'a/cfg/DialTwo.cfg a/Dial.tla',
    'a/far.cfg b/Only.tla',
    'b/small.cfg b/Only.tla',
  ]);
  expect(await findTargets(own.path, { config: 'DialTwo' })).toHaveLength(1);
});

test('each configuration without a module or with a malformed comment is refused', async () => {
  write({
    'Dial.tla': '',
    'MC.tla': '',
    'DialA.cfg': config('ok, modul MC'),
    'DialB.cfg': '\\* Expect violation of Small\nINIT Init',
    'DialC.cfg': config('ok, module Clock'),
    'lost.cfg': config(''),
  });
  await expect(findTargets(own.path)).rejects.toThrow(
    /DialA.cfg may have.*DialB.cfg may have.*names the module Clock.*no module for .*lost.cfg/s,
  );
});

test('for a single file, a comment that does not come true is a remark', async () => {
  write({ 'Dial.tla': dial, 'Dial.cfg': config('violation of Small') });
  const { status, stdout } = await own.run('check', 'Dial.tla');
  expect([status, stdout]).toEqual([0, expect.stringContaining('EXPECT comment does not come')]);
});

test.skipIf(tools === undefined)('tlc takes the same folder', async () => {
  write({ 'Dial.tla': dial, 'Gone.cfg': config('violation of Small') });
  const { status, stdout } = await own.run('tlc', '.', '--jar', tools?.jar ?? '');
  expect([status, stdout]).toEqual([4, expect.stringContaining('violation of Small is expected')]);
});

test('a configuration does not pass if its PlusCal algorithm was not checked', async () => {
  const algorithm = '(* --algorithm a { variable x = 0; { l: assert x = 1; } } *)';
  write({ 'a/A.tla': `---- MODULE A ----\nEXTENDS TLC\n${algorithm}\n====`, 'a/A.cfg': '' });
  const alone = await own.run('check', 'a/A.tla', '--keep-translation');
  const inSuite = await own.run('check', 'a', '--keep-translation');
  expect([alone.status, inSuite.status]).toEqual([3, 3]);
  expect(inSuite.stdout).toContain('PlusCal');
});

test('a stale translation is named, even if the violation is the expected one', async () => {
  const algorithm = '(* --algorithm a { variable x = 0; { l: assert x = 1; } } *)';
  const stale = '\\* BEGIN TRANSLATION\nVARIABLE x\n\\* END TRANSLATION';
  write({
    'a/A.tla': `---- MODULE A ----\nEXTENDS TLC\n${algorithm}\n${stale}\n====`,
    'a/A.cfg': '\\* EXPECT violation of Assert',
  });
  const { status, stdout } = await own.run('check', 'a');
  expect([status, stdout]).toEqual([0, expect.stringContaining('differs from its PlusCal')]);
});
