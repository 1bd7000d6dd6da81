/**
 * `lockstep check` on what projects keep beside a specification: logs, CONFIG sections and Toolbox
 * models.
 */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { Repl } from '../../../scripts/repl.ts';
import { lockstep } from '../command.ts';
import { OwnFolder } from '../own-folder.ts';

let folder: OwnFolder;
beforeEach(() => {
  folder = new OwnFolder();
});
afterEach(() => folder.remove());

function write(name: string, text: string): void {
  mkdirSync(dirname(join(folder.path, name)), { recursive: true });
  writeFileSync(join(folder.path, name), text);
}

const moduleText = (name: string, body: string): string =>
  `---- MODULE ${name} ----\n${body}\n====\n`;

async function check(...args: string[]): Promise<Record<string, unknown>> {
  return JSON.parse((await folder.run('check', ...args, '--json')).stdout);
}

describe('logs', () => {
  it('a CSV log is read, so a wrong line is found', async () => {
    const body = String.raw`EXTENDS CSV, IOUtils, Integers
Log == CSVRead(<<"seq", "op">>, ",", "ops.csv")
ASSUME \A i \in DOMAIN Log : atoi(Log[i].seq) = i`;
    write('Ops.tla', moduleText('Ops', body));
    write('ops.csv', '1,put\r\n2,get\r\n');
    expect(await check('Ops.tla')).toMatchObject({ verdict: 'ok' });
    write('ops.csv', '1,put\n3,get\n');
    expect(await check('Ops.tla')).toMatchObject({ verdict: 'violation', exitCode: 10 });
  });

  it.each([
    ['{"a":1}\n\n{"peers":[1,null]}\n', /line 3 of ops.ndjson .*null.* at \.peers\[2\]/],
    ['{"a":1}\n{"a":\n', /line 2 of ops.ndjson/],
  ])('an unreadable line is an error that names it: %j', async (log, message) => {
    write(
      'Ops.tla',
      moduleText('Ops', 'EXTENDS Json\nASSUME ndJsonDeserialize("ops.ndjson") # <<>>'),
    );
    write('ops.ndjson', log);
    const violation = { message: expect.stringMatching(message) };
    expect(await check('Ops.tla')).toMatchObject({ verdict: 'error', exitCode: 10, violation });
  });

  it('a refused read has the exit code of an error, and not that of a false assumption', async () => {
    write('Far.tla', moduleText('Far', 'EXTENDS Json\nASSUME JsonDeserialize("../in.json") = 1'));
    expect(await check('Far.tla')).toMatchObject({ verdict: 'error', exitCode: 75 });
  });

  it('--allow-read and --allow-write widen what a specification may do', async () => {
    const body = 'EXTENDS Json\nASSUME JsonSerialize("copy.json", JsonDeserialize("../in.json"))';
    write('spec/Copy.tla', moduleText('Copy', body));
    write('in.json', '[4]');
    const copy = async (...flags: string[]): Promise<string> =>
      (await lockstep(['check', 'Copy.tla', ...flags], join(folder.path, 'spec'))).stdout;
    expect(await copy()).toMatch(/^\[error\].*add --allow-read \.\.\/in\.json/s);
    expect(await copy('--allow-read', '..')).toMatch(/^\[error\].*--allow-write/s);
    expect(await copy('--allow-read', '..', '--allow-write')).toMatch(/^\[ok\]/);
    expect(readFileSync(join(folder.path, 'spec/copy.json'), 'utf8')).toBe('[4]');
  });
});

const lot = moduleText(
  'Lot',
  String.raw`EXTENDS Naturals, FiniteSets
CONSTANTS Car, Spaces
VARIABLE parked
Fits(n) == TRUE
Init == parked = {}
Next == \E c \in Car \ parked : Fits(Cardinality(parked) + 1) /\ parked' = parked \cup {c}
Spec == Init /\ [][Next]_parked
Room == Cardinality(parked) <= Spaces`,
);
const lotConfig = 'CONSTANTS Car = {a, b} Spaces = 1\nSPECIFICATION Spec\n';

it('a model value that is declared by name gets no remark, and a value for an unknown name does', async () => {
  write('Lot.tla', lot);
  write('Lot.cfg', `${lotConfig}CONSTANTS a = a b = b Spcaes = 2`);
  expect((await check('Lot.tla')).remarks).toEqual([expect.stringContaining('Spcaes')]);
});

describe('a CONFIG section', () => {
  const section = (name: string, more = 'INVARIANT Room'): string =>
    `---- CONFIG ${name} ----\n${lotConfig}${more}\n====\n`;

  it.each([[lot + section('Lot')], [section('Lot') + lot]])(
    'is used, with or without -config',
    async (text) => {
      write('Lot.tla', text);
      expect(await check('Lot.tla')).toMatchObject({ exitCode: 12 });
      expect(await check('Lot.tla', '-config', 'Lot.tla')).toMatchObject({ exitCode: 12 });
      expect(await check('Lot.tla', '--const', 'Spaces=2', '-deadlock')).toMatchObject({
        exitCode: 0,
      });
    },
  );

  it('gives way to a .cfg file, with a remark', async () => {
    write('Lot.tla', lot + section('Lot'));
    write('Lot.cfg', `${lotConfig}CHECK_DEADLOCK FALSE`);
    const remarks = expect.arrayContaining([expect.stringContaining('CONFIG Lot is not used')]);
    expect(await check('Lot.tla')).toMatchObject({ exitCode: 0, remarks });
  });

  it('has its mistakes reported at their line of the file', async () => {
    write('Lot.tla', lot + section('Lot', 'INVARIANT Rooom'));
    expect(await check('Lot.tla')).toMatchObject({ violation: { location: 'Lot.tla:14:11' } });
  });

  it('with another name is pointed out', async () => {
    write('Lot.tla', lot + section('Garage'));
    expect((await folder.run('check', 'Lot.tla')).stderr).toContain('CONFIG Garage is not used');
    expect((await folder.run('check', 'Lot.tla', '-config', 'Lot.tla')).status).toBe(66);
  });
});

describe('a Toolbox model', () => {
  const path = 'Lot.toolbox/Lot___Small.launch';
  const launch = (attributes: Readonly<Record<string, string | string[]>> = {}): string => {
    const all = {
      specName: 'Lot',
      modelBehaviorSpecType: '1',
      modelBehaviorSpec: 'Spec',
      modelCorrectnessCheckDeadlock: 'false',
      modelParameterConstants: ['Car;;{a, b, c};1;0', 'Spaces;;1 + 1;0;0'],
      modelCorrectnessInvariants: ['0FALSE', '1Room'],
      ...attributes,
    };
    const tags = Object.entries(all).map(([key, value]) =>
      typeof value === 'string'
        ? `<stringAttribute key="${key}" value="${value}"/>`
        : `<listAttribute key="${key}">${value.map((entry) => `<listEntry value="${entry}"/>`).join('\n')}</listAttribute>`,
    );
    return `<?xml version="1.0"?>\n<launchConfiguration type="tlc">\n${tags.join('\n')}\n</launchConfiguration>\n`;
  };
  const unchecked = { modelCorrectnessInvariants: [] };
  beforeEach(() => write('Lot.tla', lot));

  it('is found beside the module, or named in its place or as its configuration', async () => {
    write(path, launch());
    write('Lot.toolbox/Lot___Small_SnapShot_17.launch', launch(unchecked));
    for (const args of [['Lot.tla'], [path], ['Lot.tla', '--config', path]])
      expect(await check(...args)).toMatchObject({ exitCode: 12, violation: { name: 'Room' } });
    expect(new Repl(join(folder.path, 'Lot.tla')).feed('<<Spaces, a>>')).toEqual(['<<2, a>>']);
  });

  it.each([
    [unchecked, { exitCode: 0, distinct: 8 }],
    [{ ...unchecked, modelCorrectnessCheckDeadlock: 'true' }, { exitCode: 11 }],
    [
      { modelParameterConstants: ['Car;;{a, b, c};1;1', 'Spaces;;3;0;0'] },
      { exitCode: 0, distinct: 4 },
    ],
    [
      {
        modelParameterDefinitions: ['Fits;k;k &lt;= Two;0;0'],
        modelParameterNewDefinitions: 'Two == 2',
      },
      { exitCode: 0, distinct: 7 },
    ],
    [
      { modelParameterContraint: '/\\ a \\notin parked&#13;&#10;/\\ b \\notin parked' },
      { exitCode: 0, distinct: 2 },
    ],
    [{ ...unchecked, modelCorrectnessProperties: ['1&lt;&gt;(parked = Car)'] }, { exitCode: 13 }],
    [
      { modelBehaviorSpecType: '2', modelBehaviorInit: 'parked = Car', modelBehaviorNext: 'Next' },
      { exitCode: 12, depth: 1 },
    ],
  ])('applies %j', async (attributes, expected) => {
    write(path, launch(attributes));
    expect(await check(path)).toMatchObject(expected);
  });

  it('takes flags', async () => {
    write(path, launch());
    expect(await check(path, '--const', 'Spaces=3')).toMatchObject({ exitCode: 0 });
    expect(await check(path, '--inv', 'b \\notin parked')).toMatchObject({
      violation: { name: 'CheckInv1' },
    });
  });

  it('is not chosen among several, which are named', async () => {
    write(path, launch());
    write('Lot.toolbox/Lot___Large.launch', launch());
    const { status, stderr } = await folder.run('check', 'Lot.tla');
    expect([status, stderr]).toEqual([
      66,
      expect.stringMatching(/Lot___Large.launch.*Lot___Small/),
    ]);
  });

  it('is pointed out where the generated MC.cfg lacks its setting for deadlocks', async () => {
    write(path, launch());
    write('Lot.toolbox/Small/MC.tla', moduleText('MC', 'EXTENDS Lot'));
    write('Lot.toolbox/Small/MC.cfg', lotConfig);
    const remarks = [expect.stringContaining('--no-deadlock')];
    expect(await check('Lot.toolbox/Small/MC.tla', '--library', '.')).toMatchObject({
      exitCode: 11,
      remarks,
    });
  });

  it.each([
    launch().slice(0, -60),
    launch().replace('<listEntry value="1Room"', '<item value="1Room"'),
    launch({ modelParameterConstants: ['Car'] }),
    launch({ modelCorrectnessInvariants: ['Room'] }),
  ])('is refused if it is malformed (%#)', async (text) => {
    write(path, text);
    const { status, stderr } = await folder.run('check', path);
    expect([status, stderr]).toEqual([64, expect.stringContaining('is not a Toolbox model')]);
  });
});

describe('a project that TLC accepts', () => {
  beforeEach(() => {
    const sum = 'RECURSIVE Sum(_)\nLOCAL Sum(n) == IF n = 0 THEN 0 ELSE n + Sum(n - 1)';
    write('Sums.tla', `---- MODULE Sums ----\nEXTENDS Naturals\n${sum}\n====`);
    write('Total.tla', '---- MODULE Total ----\nEXTENDS Sums\nASSUME Sum(3) = 6\n====');
    write('Total.cfg', '');
  });

  it('may use an operator that is declared RECURSIVE and defined LOCAL', async () => {
    expect(await check('Total.tla')).toMatchObject({ exitCode: 0 });
  });

  it("may pass Java's options for its garbage collector", async () => {
    expect(await check('Total.tla', '-XX:+UseParallelGC')).toMatchObject({ exitCode: 0 });
  });
});
