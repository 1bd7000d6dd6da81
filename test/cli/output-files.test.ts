/** Every output flag replaces its own earlier output, and no file of the user's. */
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { clearRounds, clearSystemFolder } from '../../scripts/test-drive/drive-folder.ts';
import { writeReport } from '../../scripts/verify/report-files.ts';
import { OwnFolder } from './own-folder.ts';

const operation = (input: object, output: unknown, invoke: number): string =>
  `${JSON.stringify({ process: 'a', input, invoke, return: invoke + 1, outcome: 'ok', output })}\n`;
const history = operation({ type: 'write', value: 1 }, null, 1) + operation({ type: 'read' }, 2, 3);
const count = `---- MODULE Count ----
EXTENDS Integers, TLC
VARIABLE n
Init == n = 0 /\\ PrintT(<<"n: \\"a b\\"", -1, 1..2, [a |-> {TRUE}], 2 :> 3 @@ 4 :> 5>>)
Up == n < 3 /\\ n' = Print("up", n + 1)
Next == Up
Small == n < 2
====
`;
const inputs = {
  'h.ndjson': history,
  'Count.tla': count,
  'Count.cfg': 'INIT Init\nNEXT Next\nINVARIANT Small\n',
  'log.ndjson': '{"msg":"up"}\n',
};

const usersFiles = [
  ...Object.values(inputs),
  'Notes for tomorrow\n',
  '{\n  "name": "shop"\n}\n',
  '<!doctype html>\n<html lang="en"><head><title>Shop</title></head></html>\n',
  '<svg xmlns="http://www.w3.org/2000/svg"></svg>',
  'sequenceDiagram\n  participant a as Alice\n',
  'digraph states {\n  a -> b\n}\n',
  '{"trace":"lockstep","version":1,"module":"Count"}\n{"action":"Up"}\n',
];

let folder: OwnFolder;
const at = (file: string): string => join(folder.path, file);
const read = (file: string): string => readFileSync(at(file), 'utf8');
const run = (line: string) => folder.run(...line.split(' '));
function write(files: Readonly<Record<string, string>>): void {
  for (const [file, text] of Object.entries(files)) {
    mkdirSync(dirname(at(file)), { recursive: true });
    writeFileSync(at(file), text);
  }
}

beforeEach(() => {
  folder = new OwnFolder();
  write(inputs);
});
afterEach(() => folder.remove());

const emit = 'validate Count.tla log.ndjson --event up=Up --emit';

test.for([
  ['x.html', 'judge --object register h.ndjson --html x.html'],
  ['x.json', 'check Count.tla --dump-trace x.json'],
  ['x.itf.json', 'check Count.tla --dump-trace x.itf.json'],
  ['x.dot', 'check Count.tla --dump-graph x.dot'],
  ['x.jsonl', 'check Count.tla --dump-graph x.jsonl'],
  ['x.dump', 'check Count.tla -dump x'],
  ['x.dot', 'check Count.tla -dump dot x'],
  ['x.tla', 'check Count.tla -dumpTrace tla x.tla'],
  ['x.dot', 'check Count.tla -dumpTrace dot x.dot'],
  ['x.txt', 'check Count.tla -userFile x.txt'],
  ['x_0_0', 'check Count.tla -simulate file=x,num=1 -depth 1'],
  ['x.ndjson', 'replay two-phase-commit --token [] --record x.ndjson'],
  ['x.svg', 'replay two-phase-commit --token [] --diagram x.svg'],
  ['x.mmd', 'replay two-phase-commit --token [] --diagram x.mmd'],
  ['TraceCount.tla', `${emit} .`],
  ['TraceCount.cfg', `${emit} .`],
] as const)('%s of `%s`', async ([file, line]) => {
  for (const text of usersFiles) {
    write({ [file]: text });
    const { status, stderr } = await run(line);
    expect([status, stderr], text).toEqual([153, expect.stringContaining(`replace ${file}`)]);
    expect(read(file)).toBe(text);
  }
  write({ [file]: '' });
  const first = await run(line);
  const output = read(file);
  expect([first.stderr, output === '']).toEqual(['', false]);
  write({ [file]: `${output}\n` });
  expect(await run(line)).toMatchObject({ status: first.status, stderr: '' });
  expect(read(file)).toBe(output);
  expect(read('Count.tla')).toBe(count);
});

describe('--emit', () => {
  const changed = count.replace('n < 3', 'n < 4');

  test('replaces its copy of a module that has changed', async () => {
    await run(`${emit} tlc`);
    write({ 'Count.tla': changed });
    expect(await run(`${emit} tlc`)).toMatchObject({ status: 0 });
    expect(read('tlc/Count.tla')).toContain(changed);
  });

  test('keeps another module of the same name, even beside an earlier output', async () => {
    await run(`${emit} .`);
    write({ 'v2/Count.tla': changed, 'v2/Count.cfg': inputs['Count.cfg'] });
    expect(await run(`${emit.replace('Count', 'v2/Count')} .`)).toMatchObject({ status: 153 });
    expect(read('Count.tla')).toBe(count);
  });
});

test('`translate` keeps a file .old that is no earlier module, and changes nothing', async () => {
  const text = '---- MODULE A ----\n(* --algorithm a { { l: skip; } } *)\n====\n';
  write({ 'A.tla': text, 'A.old': 'Notes' });
  expect(await run('translate A.tla')).toMatchObject({ status: 153 });
  expect([read('A.tla'), read('A.old')]).toEqual([text, 'Notes']);
});

test("`study --out` writes nothing into a folder with the user's index.html", async () => {
  write({ 'www/index.html': '<!doctype html>\n<title>Shop</title>' });
  expect(await run('study two-phase-commit --out www')).toMatchObject({ status: 153 });
  expect(readdirSync(at('www'))).toEqual(['index.html']);
});

test("`verify` replaces its reports and diagrams, and keeps the user's files beside them", () => {
  const names = { named: new Map(), stages: new Map() };
  const report = (verdict: 'ok' | 'unknown') =>
    writeReport({ verdict, protocols: [] }, 'verify', names, at('latest'));
  report('ok');
  write({
    'latest/failures/old.svg': '<svg class="space-time" >',
    'latest/failures/mine.svg': '<svg>',
    'latest/junit.xml': '<testsuites name="vitest"/>',
  });
  expect(report('unknown')).toContain('report.html');
  expect(JSON.parse(read('latest/verify.json')).verdict).toBe('unknown');
  expect(readdirSync(at('latest/failures'))).toEqual(['mine.svg']);
  expect(read('latest/junit.xml')).toContain('vitest');
});

describe('a test drive', () => {
  const round = { 'd/round-1/history.ndjson': history, 'd/round-1/nodes/s1/records': 'data' };

  test("removes the previous rounds, but not the user's files among them", () => {
    write({ ...round, 'd/round-2/history.ndjson': history, 'd/round-1/notes': 'Notes' });
    clearRounds(at('d'));
    expect(readdirSync(at('d'), { recursive: true })).toEqual(['round-1', 'round-1/notes']);
  });

  test('keeps disks that a cluster has used since', () => {
    write({ ...round, 'd/round-1/cluster.json': '{}' });
    expect(() => clearRounds(at('d'))).toThrow(/nodes: it is not/);
    expect(Object.keys(round).filter((file) => !existsSync(at(file)))).toEqual([]);
  });

  test("removes the logs of a system's previous drive, and no others", () => {
    write({ 'd/db.log': 'Notes', 'd/mine.log': 'Notes' });
    clearSystemFolder(at('d'), ['db']);
    expect(read('d/db.log')).toBe('Notes');
    clearSystemFolder(at('d'), ['db']);
    expect(readdirSync(at('d'))).toEqual(['history.ndjson', 'mine.log']);
  });
});
