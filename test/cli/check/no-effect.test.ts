/** `check` names text that the user wrote and that has no effect. */
import { mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { zipSync } from 'fflate';
import { afterAll, expect, test } from 'vitest';
import { OwnFolder } from '../own-folder.ts';

const own = new OwnFolder();
afterAll(() => own.remove());

const jobs = `---- MODULE Jobs ----
EXTENDS Naturals, Sequences
VARIABLE queue
Init == queue = {}
Take(j) == queue' = queue \\ {j}
Put(k) == queue' = queue \\cup {k}
Next == (\\E j \\in queue : Take(j)) \\/ \\E k \\in 1..2 : Put(k)
Swallowed == \\E j \\in queue : Take(j) \\/ \\E k \\in 1..2 : Put(k)
Never(j) == FALSE
Outer == (\\E k \\in 1..2 : Put(k)) \\/ (queue = {3} /\\ queue' = {})
Any == queue \\subseteq 1..2
Empty == queue = {}
Show == [first |-> Head(<<>>)]
Searched == LET T == INSTANCE TLC IN T!TLCGet("stats").diameter > 0
====
Late == TRUE
`;

async function report(config: string, module = jobs): Promise<string> {
  writeFileSync(join(own.path, 'Jobs.tla'), module);
  writeFileSync(join(own.path, 'Jobs.cfg'), `INIT Init CHECK_DEADLOCK FALSE\n${config}\n`);
  return (await own.run('check', 'Jobs.tla')).stdout;
}

test('a configuration whose every line has an effect gets no remark', async () => {
  expect(await report('NEXT Next INVARIANT Any')).toMatch(/^\[ok\].*\n$/);
});

test('an action that the configuration switches off gets no remark', async () => {
  expect(await report('NEXT Next INVARIANT Any CONSTANT Take <- Never')).toMatch(/^\[ok\].*\n$/);
  const { stdout } = await own.run('check', 'Jobs.tla', '--coverage');
  expect(stdout).toMatch(/^\[ok\]/);
  expect(stdout).not.toContain('never taken');
});

test.each([
  ['NEXT Swallowed INVARIANT Any', /^\[ok\].*\n {2}no step of the search takes Take, Put;/],
  [
    'NEXT Swallowed POSTCONDITION Searched',
    /^\[ok\].*\n {2}no step of the search takes Take, Put;/,
  ],
  ['NEXT Outer INVARIANT Any', /no step of the search takes an unnamed branch of Outer;/],
  ['NEXT Next INVARIANT PROPERTY Any', /INVARIANT in line 2 is followed by no name/],
  ['NEXT Next', /^\[ok\].*\n {2}no invariant and no property was checked\n$/],
  ['NEXT Next INVARIANT Empty ALIAS Show', /ALIAS Show is not shown where it has no value: .*Head/],
  ['NEXT Next INVARIANT Empty ALIAS Any', /ALIAS Any is not shown unless it is a record/],
  ['NEXT Next INVARIANT Late', /Jobs.tla:16 is below the ====/],
])('%s is pointed out', async (config, remark) => {
  expect(await report(config)).toMatch(remark);
});

test('a log need not have every action of its trace specification', async () => {
  const module = String.raw`---- MODULE Jobs ----
EXTENDS Naturals, Sequences, TLC
VARIABLE line
Log == <<"put", "put">>
Is(event) == line <= Len(Log) /\ Log[line] = event
Init == line = 1
Put == Is("put") /\ line' = line + 1
Take == Is("take") /\ line' = line + 1
Next == Put \/ Take
Accepted == TLCGet("stats").diameter = Len(Log) + 1
====`;
  expect(await report('NEXT Next POSTCONDITION Accepted', module)).toMatch(/^\[ok\].*\n$/);
});

test('a module that uses a definition below its end is told so', async () => {
  const module = jobs.replace('Empty == queue = {}', 'Empty == Late');
  expect(await report('NEXT Next', module)).toContain('Jobs.tla:16 is below the ====');
});

test('a module without a configuration is vacuous, unless an invariant is given', async () => {
  await report('NEXT Next');
  writeFileSync(join(own.path, 'Bare.tla'), jobs.replace('Jobs', 'Bare'));
  const { status, stdout } = await own.run('check', 'Bare.tla');
  expect([status, stdout]).toEqual([3, expect.stringMatching(/--inv \(Any, Empty\).*Jobs.cfg/)]);
  expect((await own.run('check', 'Bare.tla', '--inv', 'Any')).status).toBe(0);
});

test.each([
  ['nothing else', 0, '', false],
  ['a state predicate', 3, 'Small == x < 2', false],
  ['a configuration of another name', 3, '', true],
])('an algorithm with an assertion and %s exits with %d', async (_, code, more, has) => {
  const folder = mkdtempSync(join(own.path, 'alone-'));
  const module = `---- MODULE Step ----
EXTENDS Naturals, TLC, TLCExt
(* --algorithm Step {
  variable x = 0;
  define { IsIdle == x = 0 }
  { start: await IsIdle; x := 1; assert x = 1 }
} *)
${more}
====`;
  writeFileSync(join(folder, 'Step.tla'), module);
  if (has) writeFileSync(join(folder, 'Other.cfg'), 'SPECIFICATION Spec');
  expect((await own.run('check', join(folder, 'Step.tla'))).status).toBe(code);
});

test.each([
  [['Jobs.class'], 2],
  [['tlc2/overrides/TLCOverrides.class'], 2],
  [['tlc2/overrides/TLCOverrides.class', 'SequencesExt.tla'], 0],
  [['other/Jobs.class', 'OddJobs.class'], 0],
])('with a jar that has %j, the exit code is %d', async (names, exitCode) => {
  await report('NEXT Next INVARIANT Any');
  const entries = Object.fromEntries(names.map((name) => [name, new Uint8Array()]));
  writeFileSync(join(own.path, 'more.jar'), zipSync(entries));
  expect((await own.run('check', 'Jobs.tla', '--library', 'more.jar')).status).toBe(exitCode);
});
