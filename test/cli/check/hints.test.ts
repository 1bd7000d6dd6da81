/** The hints and remarks on common mistakes, as a user meets them on the command line. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { OwnFolder } from '../own-folder.ts';

const folder = new OwnFolder();
afterAll(() => folder.remove());

function write(file: string, text: string): void {
  mkdirSync(dirname(join(folder.path, file)), { recursive: true });
  writeFileSync(join(folder.path, file), text);
}

function writeModule(path: string, body: string): void {
  write(`${path}.tla`, `---- MODULE ${path.split('/').at(-1)} ----\n${body}\n====\n`);
}

async function json(...words: string[]) {
  return JSON.parse((await folder.run(...words, '--json')).stdout);
}

writeModule(
  'Count',
  String.raw`EXTENDS Naturals
VARIABLE n
Init == n = 0
Next == n' = (n + 1) % 4
Spec == Init /\ [][Next]_n
Fair == Spec /\ WF_n(Next)
Small == n < 2
Three == <>(n = 3)
Five == <>(n = 5)`,
);

async function remarksWith(config: string): Promise<string[] | undefined> {
  write('Count.cfg', config);
  return (await json('check', 'Count.tla')).remarks;
}

test('a state predicate under PROPERTY gets advice, and a temporal formula does not', async () => {
  write('Count.cfg', 'SPECIFICATION Spec PROPERTY Small');
  expect((await json('check', 'Count.tla')).limit).toMatch(/initial states.*INVARIANT Small/);
  expect(await remarksWith('SPECIFICATION Fair PROPERTY Three Spec')).toBeUndefined();
});

test('a stuttering counterexample mentions fairness only if there is none', async () => {
  expect(await remarksWith('SPECIFICATION Spec PROPERTY Three')).toEqual([
    expect.stringContaining('WF_vars(Next)'),
  ]);
  expect(await remarksWith('SPECIFICATION Fair PROPERTY Five')).toBeUndefined();
});

test.each([
  [String.raw`Zero == [k \in {1, 2} -> 0]`, '|->'],
  ['One == 1\nSame(k) = k', 'written =='],
  ['LOCAL Same(F(_), k) = k', 'written =='],
])('%s gets a hint', async (body, hint) => {
  writeModule('Slip', body);
  expect((await json('check', 'Slip.tla')).diagnostics[0].hint).toContain(hint);
});

// The expected answers are those of SANY in TLC 1.7.4.
test.each([
  ['Value(a, b) == a\nINSTANCE Cell WITH Value <- 1', 150],
  ['Value(a, b) == a\nI == INSTANCE Cell WITH Value <- 1', 150],
  ['Value == INSTANCE Cell WITH Value <- 1\nI == INSTANCE Cell WITH Value <- 1', 150],
  ['I == INSTANCE Cell WITH Value <- 1\nValue(a, b) == a', 0],
  ['Value == 2\nI == INSTANCE Cell WITH Value <- 1', 0],
  ['I(Value(_)) == INSTANCE Cell WITH Value <- 1', 0],
  ['Value(a) == INSTANCE Cell WITH Value <- 1', 0],
  ['Value(a) == LET I == INSTANCE Cell WITH Value <- 1 IN I!Get', 0],
])('%j exits with %d', async (body, status) => {
  writeModule('Cell', 'CONSTANT Value\nGet == Value');
  writeModule('Outer', `${body}\nASSUME TRUE`);
  expect((await folder.run('check', 'Outer.tla')).status).toBe(status);
});

/** A specification that extends Digest, with an empty file that stands for Java code. */
function withJava(name: string, file: string): string {
  writeModule(`${name}/Digest`, 'Bucket(n) == n');
  writeModule(`${name}/Table`, "EXTENDS Digest\nVARIABLE k\nInit == k = 1\nNext == k' = Bucket(2)");
  write(`${name}/Table.cfg`, 'INIT Init NEXT Next');
  write(`${name}/${file}`, '');
  return `${name}/Table.tla`;
}

test.each([
  ['passes', 'Digest.class', []],
  ['fails', 'Digest.class', ['--inv', 'k = 1']],
  ['workers', 'Table.class', ['--workers', '2']],
  ['induction', 'Digest.class', ['--inductive', 'k \\in {1, 2}']],
  ['index', 'tlc2/overrides/TLCOverrides.class', []],
])('a Java override makes the verdict unknown: %s', async (name, file, flags) => {
  const { status, stdout } = await folder.run('check', withJava(name, file), ...flags);
  expect(stdout).toContain('[unknown]');
  expect(stdout).toContain(join(name, file));
  expect(stdout).toContain('lockstep tlc');
  expect(status).toBe(2);
});

test('Java source and the class of another module leave the verdict alone', async () => {
  expect(await json('check', withJava('source', 'Digest.java'))).toMatchObject({
    verdict: 'ok',
    remarks: expect.arrayContaining([expect.stringContaining('Digest.java is not compiled')]),
  });
  expect((await folder.run('check', withJava('other', 'Other.class'))).status).toBe(0);
});

test('validate refuses a specification with a Java override', async () => {
  write('step.log', 'moved\n');
  const spec = withJava('logs', 'Digest.class');
  const { status, stdout, stderr } = await folder.run(
    'validate',
    spec,
    'step.log',
    '--event',
    'moved=Next',
  );
  expect(stdout + stderr).toContain('Digest.class');
  expect(status).not.toBe(0);
});

test('tlc refuses a Toolbox model, and names the command that reads it', async () => {
  write('Model.launch', '<launchConfiguration/>');
  const { status, stderr } = await folder.run('tlc', 'Count.tla', '--config', 'Model.launch');
  expect(stderr).toContain('lockstep check Count.tla --config Model.launch');
  expect(status).toBe(64);
});

test('judge names every key that fails, and no other', async () => {
  const lines = Object.entries({ pear: 2, fig: 1, plum: 3 }).flatMap(([key, read]) =>
    [`invoke :f :write :value ["${key}" 1]`, `ok :f :write :value ["${key}" 1]`]
      .concat(`invoke :f :read :value ["${key}" nil]`, `ok :f :read :value ["${key}" ${read}]`)
      .map((rest) => `{:process 0 :type :${rest}}`),
  );
  write('keys.edn', lines.join('\n'));
  const words = ['judge', 'keys.edn', '--object', 'register'];
  expect((await folder.run(...words)).stdout).toContain('Failing partitions (2 of 3): pear, plum');
  expect((await json(...words)).partitions).toEqual({
    failing: ['pear', 'plum'],
    undecided: [],
    total: 3,
  });
});

test('validate suggests a skew only if the logs pass with it', async () => {
  writeModule(
    'Ping',
    String.raw`VARIABLE stage
Init == stage = "idle"
Send == stage = "idle" /\ stage' = "sent"
Receive == stage = "sent" /\ stage' = "idle"
Next == Send \/ Receive`,
  );
  const validate = (...flags: string[]) =>
    json(
      'validate',
      'Ping.tla',
      'a.log',
      'b.log',
      '--event',
      'sent=Send',
      '--event',
      'got=Receive',
      ...flags,
    );
  write('a.log', '2026-03-01 10:00:01.400 INFO sent\n');
  write('b.log', '2026-03-01 10:00:01.000 INFO got\n');
  expect(await validate('--skew', '0')).toMatchObject({
    verdict: 'violation',
    remarks: [expect.stringContaining('--skew 500')],
  });
  expect((await validate('--skew', '500')).verdict).toBe('ok');
  write('b.log', '2026-03-01 10:00:01.000 INFO got\n2026-03-01 10:00:01.100 INFO got\n');
  expect(await validate()).toMatchObject({ verdict: 'violation', remarks: [] });
});
