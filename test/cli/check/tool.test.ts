import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { codes, messageReader, type TlcMessage } from '../../../scripts/tlc/messages.ts';
import { availableTlc } from '../../models/available-tlc.ts';
import { OwnFolder } from '../own-folder.ts';

const tlc = await availableTlc();
const folder = new OwnFolder();
afterAll(() => folder.remove());

function write(name: string, ...lines: string[]): void {
  const text = [`---- MODULE ${name} ----`, ...lines, '===='].join('\n');
  writeFileSync(join(folder.path, `${name}.tla`), text);
}

write('Floors', 'EXTENDS Naturals', 'CONSTANT Top', 'ASSUME Top > 1');
write(
  'Lift',
  'EXTENDS Floors, Sequences, TLC',
  'VARIABLES floor, way',
  'Init == floor = 0 /\\ way = "up"',
  'Up(n) == floor < Top /\\ floor\' = floor + n /\\ way\' = "up"',
  'Down == floor = Top /\\ floor\' = 1 /\\ way\' = "down"',
  'Rise == \\E n \\in {1} : Up(n)',
  'Next == Rise \\/ Down',
  'Spec == Init /\\ [][Next]_<<floor, way>>',
  'Fair == Spec /\\ WF_floor(Next)',
  'Low == floor < Top',
  'Started == floor > 0',
  "Rises == [][floor' > floor]_floor",
  'Arrives == <>(floor = Top)',
  'Stays == <>[](floor = Top)',
  "Broken == Rise \\/ (floor = Top /\\ floor' = Head(<<>>) /\\ way' = way)",
  'Asserts == Rise \\/ (Assert(Low, "top") /\\ UNCHANGED <<floor, way>>)',
  'Undefined == floor = Top => way.name',
  'Prints == floor = 0 => PrintT("@!@!@ENDMSG 2193 @!@!@")',
  'Shown == [height |-> 3 * floor]',
  "Unfair == Spec /\\ WF_floor(floor' = 9 /\\ way' = way)",
  "Partial == floor' = 1",
  'Inside == floor <= Top',
);

function read(output: string) {
  const messages: TlcMessage[] = [];
  const lines: string[] = [];
  const reader = messageReader({
    onMessage: (message) => messages.push(message),
    onLine: (line) => lines.push(line),
  });
  reader.push(output);
  reader.end();
  const texts = (...wanted: number[]) =>
    messages.filter(({ code }) => wanted.includes(code)).map(({ text }) => text);
  const errors = messages.filter(({ severity }) => severity === 'error');
  const states = texts(codes.state, codes.stuttering, codes.backToState);
  return { messages, lines, texts, errors, states };
}

async function check(config: string, ...words: string[]) {
  const constant = config.includes('Top') ? '' : 'CONSTANT Top = 2';
  writeFileSync(join(folder.path, 'Lift.cfg'), `${constant} ${config}`);
  const { status, stdout } = await folder.run('check', 'Lift.tla', '--tool', ...words);
  return { status, ...read(stdout) };
}

test('a successful check has the phases, coverage and counts', async () => {
  const { status, messages, lines, texts } = await check(
    'SPECIFICATION Spec INVARIANT Inside',
    '-coverage',
    '1',
  );
  expect(status).toBe(0);
  expect(messages.map(({ code }) => code).filter((code) => code !== 2221)).toEqual([
    2262, 2187, 2220, 2219, 2185, 2189, 2190, 2193, 2201, 2779, 2779, 2773, 2772, 2772, 2774, 2202,
    2200, 2199, 2194, 2186,
  ]);
  expect(lines).toContain(`Parsing file ${join(folder.path, 'Floors.tla')}`);
  expect(texts(2773, 2772)).toEqual([
    '<Init line 4, col 1 to line 4, col 4 of module Lift>: 1:1',
    '<Up line 5, col 1 to line 5, col 5 of module Lift>: 2:3',
    '<Down line 6, col 1 to line 6, col 4 of module Lift>: 1:1',
  ]);
  expect(texts(2200)[0]).toMatch(
    /^Progress\(4\) at \d{4}-\d\d-\d\d \d\d:\d\d:\d\d: 5 states generated, 4 distinct states found, 0 states left on queue\.$/,
  );
  expect(texts(2186)[0]).toMatch(/^Finished in \d+ms at \(\d{4}-\d\d-\d\d \d\d:\d\d:\d\d\)$/);
});

test('an incomplete successor does not count as an initial state', async () => {
  const { texts } = await check('INIT Init NEXT Partial', '-coverage', '1');
  expect(texts(2773)[0]).toMatch(/: 1:1$/);
});

test('a violation has its states, and an explanation with a location', async () => {
  const { errors, states } = await check('SPECIFICATION Spec INVARIANT Low');
  expect(errors[0]?.text).toMatch(
    /^Invariant Low is violated\.\n {2}false: floor < Top\n +at +line 11, column 8 to line 11, column 18 in Lift/,
  );
  expect(states).toHaveLength(3);
  expect(states[2]).toMatch(/^3: <Up\(1\) line 5, col 10 to line 5, col 57 of module Lift>\n/);
  expect(states[2]).toContain('/\\ floor = 2');
});

test('a lasso ends in the step that closes it, or in stuttering', async () => {
  const lasso = await check('SPECIFICATION Fair PROPERTY Stays');
  expect(lasso.states.at(-1)).toBe(
    '3: Back to state: <Up(1) line 5, col 10 to line 5, col 57 of module Lift>',
  );
  const { states } = await check('SPECIFICATION Spec PROPERTY Arrives');
  expect(states.at(-1)).toBe(`${states.length}: Stuttering`);
});

test('an ALIAS replaces the variables, and -continue gives every violation', async () => {
  const { states } = await check('SPECIFICATION Spec INVARIANT Low ALIAS Shown');
  expect(states[2]).toMatch(/>\nheight = 6$/);
  const { texts } = await check('SPECIFICATION Spec INVARIANT Low PROPERTY Rises', '-continue');
  expect(texts(codes.invariantViolated, codes.actionPropertyViolated)).toHaveLength(2);
});

test.each([
  ['SPECIFICATION Spec', '--states 1', 2, 'incomplete, and has no verdict: the limit of 1 states'],
  ['SPECIFICATION Spec', '-dfid 2', 2, 'incomplete, and has no verdict: the depth limit'],
  ['SPECIFICATION Spec', '-simulate num=3', 2, 'incomplete, and has no verdict: 3 random'],
  ['SPECIFICATION Unfair PROPERTY Arrives', '-coverage 1', 3, 'The check is vacuous'],
  ['SPECIFICATION Spec INVARIANT Nope', '-cleanup', 151, 'no definition named Nope'],
  ['SPECIFICATION Spec', '-config Missing.cfg', 66, 'there is no file Missing.cfg'],
  ['SPECIFICATION Spec', '--inv floor+', 150, 'error[TLA'],
  ['INIT Init NEXT Broken', '-nowarning', 255, 'line 16, column 44 to line 16, column 53 in Lift'],
  ['SPECIFICATION Spec', '-dump Lift.tla/x', 153, 'Lift.tla/x.dump: ENOTDIR'],
])('%s with %s is an error, not a success', async (config, words, exitCode, reason) => {
  const { status, errors, texts, messages } = await check(config, ...words.split(' '));
  expect(status).toBe(exitCode);
  expect(texts(codes.success)).toEqual([]);
  expect(errors[0]?.text).toContain(reason);
  expect(messages.at(-1)?.code).toBe(2186);
});

test('without --tool too, -coverage does not hide that no behaviour is fair', async () => {
  await check('SPECIFICATION Unfair PROPERTY Arrives');
  expect((await folder.run('check', 'Lift.tla', '-coverage', '1')).status).toBe(3);
});

test('an error in a module is listed under its file', async () => {
  write('Base', 'VARIABLE x', 'Init == x = nothing');
  write('Root', 'EXTENDS Base');
  const { status, stdout } = await folder.run('check', 'Root.tla', '-tool');
  const { lines, errors } = read(stdout);
  expect(status).toBe(150);
  expect(lines.filter((line) => line !== '')).toEqual([
    `Parsing file ${join(folder.path, 'Root.tla')}`,
    `Parsing file ${join(folder.path, 'Base.tla')}`,
    'Semantic processing of module Root',
    'Semantic processing of module Base',
    'Semantic errors:',
    '*** Errors: 1',
    'line 3, col 13 to line 3, col 19 of module Base',
    'the name nothing is not defined',
  ]);
  expect(errors.map(({ code }) => code)).toEqual([codes.parsingFailed]);
});

test('printed values stand between messages, and cannot contain a marker', async () => {
  const { lines } = await check('SPECIFICATION Spec INVARIANT Prints');
  expect(lines.at(-1)).toBe('"@!@!\\x40ENDMSG 2193 @!@!\\x40"');
});

test('--json takes precedence, and a remark says so', async () => {
  const { lines } = await check('SPECIFICATION Spec', '--json');
  expect(JSON.parse(lines.join('')).remarks).toContain('-tool has no effect here');
});

describe.each([
  ['SPECIFICATION Spec INVARIANT Low', 2110],
  ['SPECIFICATION Spec INVARIANT Started', 2107],
  ['SPECIFICATION Spec PROPERTY Started', 2108],
  ['SPECIFICATION Spec PROPERTY Rises', 2112],
  ['SPECIFICATION Fair PROPERTY Stays', 2116],
  ['SPECIFICATION Spec INVARIANT Undefined', 2111],
  ['SPECIFICATION Spec CONSTANT Top = 1', 2104],
  ['INIT Init NEXT Rise', 2114],
  ['INIT Init NEXT Asserts', 2132],
])('%s', (config, code) => {
  test(`is reported as message ${code}`, async () => {
    const { errors, texts } = await check(config);
    expect(errors[0]?.code).toBe(code);
    expect(texts(codes.success)).toEqual([]);
  });

  // Each run of TLC takes more than a second, so the four kinds of counterexample stand for all.
  if (![2110, 2112, 2114, 2116].includes(code)) return;
  test.skipIf(tlc === undefined)('has the same message and states in TLC', async () => {
    const ours = await check(config);
    const { java, jar } = tlc as NonNullable<typeof tlc>;
    const words = ['-XX:+UseParallelGC', '-cp', jar, 'tlc2.TLC', 'Lift.tla', '-tool', '-cleanup'];
    const { status, stdout } = spawnSync(java, words, { cwd: folder.path, encoding: 'utf8' });
    const theirs = read(stdout);
    // TLC 1.7.4 does not name a temporal property.
    const unnamed = (line = '') => line.replace('property Stays was', 'properties were');
    const headlines = (errors: readonly TlcMessage[]) =>
      errors.map(({ code, text }) => [code, unnamed(text.split('\n')[0])]);
    expect(ours.status).toBe(status);
    expect(headlines(ours.errors)).toEqual(headlines(theirs.errors));
    // TLC 1.7.4 omits the arguments of an action.
    expect(ours.states.map((state) => state.replace('Up(1)', 'Up'))).toEqual(theirs.states);
  });
});
