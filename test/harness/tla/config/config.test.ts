import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { parseConfig } from '../../../../harness/tla/config/config.ts';
import type { ConfigValue } from '../../../../harness/tla/config/entries.ts';
import { root } from '../../../../scripts/repository.ts';

/** A configuration without its places. */
function read(text: string): unknown {
  const { config, diagnostics } = parseConfig(text, 'M.cfg');
  expect(diagnostics).toEqual([]);
  const { file, ...rest } = config;
  const filled = Object.entries(rest).filter(
    ([, value]) => !(Array.isArray(value) && value.length === 0),
  );
  return JSON.parse(
    JSON.stringify(Object.fromEntries(filled), (key, value) =>
      key === 'span' ? undefined : value,
    ),
  );
}

function mistakes(text: string): string[] {
  return parseConfig(text, 'M.cfg').diagnostics.map(
    ({ code, span, message, hint }) =>
      `${code} ${span.line}:${span.column}-${span.endColumn} ${message}${hint === undefined ? '' : ` (${hint})`}`,
  );
}

function constantOf(text: string): ConfigValue | undefined {
  return parseConfig(`CONSTANT x = ${text}`, 'M.cfg').config.constants[0]?.value;
}

describe('a configuration', () => {
  it('names the behaviour and what is checked', () => {
    expect(
      read(`SPECIFICATION Spec
            INVARIANT TypeOK Safe
            INVARIANTS Other
            PROPERTY Live  PROPERTIES Refines M!Prop
            CONSTRAINT Small
            ACTION_CONSTRAINT Slow
            SYMMETRY Perms  VIEW View  ALIAS Alias  POSTCONDITION Done
            CHECK_DEADLOCK FALSE`),
    ).toEqual({
      specification: { name: 'Spec' },
      invariants: [{ name: 'TypeOK' }, { name: 'Safe' }, { name: 'Other' }],
      properties: [{ name: 'Live' }, { name: 'Refines' }, { name: 'M!Prop' }],
      constraints: [{ name: 'Small' }],
      actionConstraints: [{ name: 'Slow' }],
      symmetry: { name: 'Perms' },
      view: { name: 'View' },
      alias: { name: 'Alias' },
      postcondition: { name: 'Done' },
      checkDeadlock: { value: false },
    });
  });

  it('may have INIT and NEXT, or no behaviour at all', () => {
    expect(read('INIT Init\nNEXT Next')).toEqual({
      init: { name: 'Init' },
      next: { name: 'Next' },
    });
    expect(read('')).toEqual({});
  });

  it('gives values to constants', () => {
    expect(read('CONSTANTS N = 3 Server = {s1, s2}\n M = M')).toEqual({
      constants: [
        { name: { name: 'N' }, args: [], value: { kind: 'number', digits: '3' } },
        {
          name: { name: 'Server' },
          args: [],
          value: {
            kind: 'set',
            items: [
              { kind: 'modelValue', name: 's1' },
              { kind: 'modelValue', name: 's2' },
            ],
          },
        },
        { name: { name: 'M' }, args: [], value: { kind: 'modelValue', name: 'M' } },
      ],
    });
  });

  it.each([
    ['-3', { kind: 'number', digits: '-3' }],
    ['12345678901234567890', { kind: 'number', digits: '12345678901234567890' }],
    ['007', { kind: 'number', digits: '7' }],
    ['TRUE', { kind: 'boolean', value: true }],
    ['"a b"', { kind: 'string', value: 'a b' }],
    ['1st', { kind: 'modelValue', name: '1st' }],
    ['"\\"a\\""', { kind: 'string', value: '\\"a\\"' }],
    ['NEXT', { kind: 'modelValue', name: 'NEXT' }],
    ['{INIT, +}', { kind: 'set', items: [{ name: 'INIT' }, { name: '+' }] }],
    ['{}', { kind: 'set', items: [] }],
    [
      '{a, {1, 2}, "x"}',
      { kind: 'set', items: [{ name: 'a' }, { items: [{ digits: '1' }, {}] }, { value: 'x' }] },
    ],
  ])('reads the value %s', (text, expected) => {
    expect(constantOf(text)).toMatchObject(expected);
    expect(parseConfig(`CONSTANT x=${text}`, 'M.cfg').diagnostics).toEqual([]);
  });

  it('puts definitions in the place of others, everywhere or for one module', () => {
    expect(read('CONSTANT Op <- MCOp  + <- Plus  N <- [M] MCN  K = [M] 4  F(1, a) = 2')).toEqual({
      constants: [
        {
          name: { name: 'K' },
          args: [],
          value: { kind: 'number', digits: '4' },
          module: { name: 'M' },
        },
        {
          name: { name: 'F' },
          args: [
            { kind: 'number', digits: '1' },
            { kind: 'modelValue', name: 'a' },
          ],
          value: { kind: 'number', digits: '2' },
        },
      ],
      overrides: [
        { name: { name: 'Op' }, target: { name: 'MCOp' } },
        { name: { name: '+' }, target: { name: 'Plus' } },
        { name: { name: 'N' }, target: { name: 'MCN' }, module: { name: 'M' } },
      ],
    });
  });

  it('may name what is called as a section', () => {
    expect(read('INIT NEXT NEXT NEXT')).toEqual({ init: { name: 'NEXT' }, next: { name: 'NEXT' } });
  });

  it('goes on behind a semicolon, where TLC stops', () => {
    const { semicolon, ...rest } = read('INIT A;\nNEXT B;') as { semicolon: unknown };
    expect(rest).toEqual({ init: { name: 'A' }, next: { name: 'B' } });
    expect(parseConfig('INIT A;\nNEXT B;', 'M.cfg').config.semicolon?.column).toBe(7);
    expect(parseConfig('INIT A\nNEXT B;', 'M.cfg').config.semicolon).toBeUndefined();
  });

  it('may be commented', () => {
    expect(read('\\* INIT A\nINIT (* x (* y *) *) B \\* z\nNEXT C')).toEqual({
      init: { name: 'B' },
      next: { name: 'C' },
    });
  });

  it('keeps the place of every entry', () => {
    const { config } = parseConfig('CONSTANT\r\n  Server = {s1,\r\n    s2}', 'M.cfg');
    expect(config.constants[0]?.name.span).toEqual({
      file: 'M.cfg',
      line: 2,
      column: 3,
      endLine: 2,
      endColumn: 8,
    });
    expect(config.constants[0]?.value.span).toEqual({
      file: 'M.cfg',
      line: 2,
      column: 12,
      endLine: 3,
      endColumn: 7,
    });
  });
});

describe('a mistake in a configuration', () => {
  it.each([
    [
      'INVARAINT Inv',
      'CFG103 1:1-9 INVARAINT is not a configuration keyword (did you mean INVARIANT?)',
    ],
    ['x = 3', 'CFG103 1:1-1 x is not a configuration keyword'],
    ['CONSTANT N 3', 'CFG102 1:12-12 expected =, found 3'],
    ['CONSTANT N =', 'CFG102 1:12-12 expected a value, found the end of the file'],
    ['CONSTANT S = {a b}', 'CFG102 1:17-17 expected , or }, found b'],
    ['CONSTANT S = {a, }', 'CFG102 1:18-18 expected a value, found }'],
    [
      'CONSTANT N <- ',
      'CFG102 1:13-13 expected the name of a definition that replaces N, found the end of the file',
    ],
    ['CONSTANT N = M = 3', 'CFG102 1:14-14 expected a value, found M'],
    [
      'CONSTANT N = 1, M = 2',
      'CFG103 1:15-15 , is not a configuration keyword (separate entries with whitespace, not commas)',
    ],
    [
      'CONSTANT N = 1\ninit Init',
      'CFG102 2:6-9 expected =, found Init (keywords are written in capitals: INIT)',
    ],
    [
      'INIT Init # first',
      'CFG103 1:11-11 # is not a configuration keyword (a comment begins with \\*)',
    ],
    ['INIT\nNEXT N', 'CFG102 2:1-4 expected a name after INIT, found NEXT'],
    ['CHECK_DEADLOCK no', 'CFG102 1:16-17 expected TRUE or FALSE, found no'],
    [
      'CONSTANT s = "x',
      'CFG101 1:14-14 this string is not closed on its line (it ends with another ")',
    ],
    [
      'INIT A (* NEXT B',
      'CFG101 1:8-9 this comment is never closed (comments nest: each (* needs its *))',
    ],
    ['INIT A ? NEXT B', 'CFG101 1:8-8 ? is not allowed here (a comment begins with \\*)'],
    [
      'CONSTANT N = \u201ca\u201d',
      'CFG101 1:14-14 \u201c (U+201C) is not allowed here (type " in its place)',
    ],
    [
      'CONSTANT S = {Zoë}',
      'CFG101 1:17-17 ë (U+00EB) is not allowed here (names consist of the letters A to Z and a to z, digits and _)',
    ],
    ['INIT \u0410', 'CFG101 1:6-6 \u0410 (U+0410) is not allowed here (type A in its place)'],
    [
      'INIT A\n\u200bNEXT B',
      'CFG101 2:1-1 there is an invisible character here (U+200B) (delete it)',
    ],
    [
      'CONSTANT s = "M\ufffdller"',
      'CFG101 1:16-16 this byte is not UTF-8 (save the file as UTF-8)',
    ],
    [
      'SPECIFICATION A SPECIFICATION B',
      'CFG104 1:31-31 SPECIFICATION is given twice (the other one is at line 1, column 15)',
    ],
    [
      'SPECIFICATION A INIT B',
      'CFG105 1:22-22 INIT and NEXT cannot be used together with SPECIFICATION',
    ],
    ['INIT B', 'CFG105 1:6-6 there is INIT but no NEXT'],
    ['NEXT B', 'CFG105 1:6-6 there is NEXT but no INIT'],
  ])('in %j is: %s', (text, expected) => {
    expect(mistakes(text)).toContain(expected);
  });

  it.each([
    ['1..3', '1:15-16 expected another constant, found ..'],
    ['a-b', '1:15-15 expected another constant, found -'],
    ['<<1>>', '1:14-15 expected a value, found <<'],
    ['{1..3}', '1:16-17 expected , or }, found ..'],
    ['[a |-> 1]', '1:17-19 expected ], found |->'],
  ])('is an expression, %s, and the advice is to define it', (value, expected) => {
    expect(mistakes(`CONSTANT N = ${value}`)[0]).toBe(
      `CFG102 ${expected} (a value is a number, a string, TRUE, FALSE, a name or a set of values; define others in the module: N <- MyN)`,
    );
  });

  it('is told before the strange characters behind it, not after them', () => {
    expect(mistakes('# Zoë\nINIT A').map((told) => told.slice(0, 11))).toEqual([
      'CFG103 1:1-',
      'CFG101 1:5-',
    ]);
  });

  it('is to nest sets too deeply, or to be too long', () => {
    const nested = (depth: number) => `CONSTANT S = ${'{'.repeat(depth)}${'}'.repeat(depth)}`;
    expect(mistakes(nested(200))).toEqual([]);
    expect(mistakes(nested(5000))[0]).toBe(
      'CFG102 1:214-214 expected sets nested at most 200 deep, found {',
    );
    expect(mistakes(' '.repeat(4_000_001))).toEqual([
      'CFG101 1:1-1 configurations longer than 4000000 characters are not supported',
    ]);
  });

  it('is found among thousands of constants', () => {
    const lines = Array.from({ length: 20_000 }, (_, i) => `c${i} = ${i}`).join('\n');
    expect(parseConfig(`CONSTANTS\n${lines}\nc7 = 1`, 'M.cfg').config.constants).toHaveLength(
      20_000,
    );
  });

  it('does not hide the next one', () => {
    expect(mistakes('CONSTANT N 3\nINIT\nCHECK_DEADLOCK 1')).toHaveLength(3);
  });
});

describe('docs/differences-from-tlc.md', () => {
  const page = readFileSync(join(root, 'docs/differences-from-tlc.md'), 'utf8');
  const section = page.slice(page.indexOf('## Configurations'), page.indexOf('## Modules'));
  const cells = [...section.matchAll(/^\| (`[^|]*`) \|/gm)].map(([, cell = '']) => cell);
  const statements = cells.flatMap((cell) =>
    [...cell.matchAll(/`([^`]+)`/g)].map(([, text = '']) => text),
  );

  it.each(statements)('has %s, which is read', (statement) => {
    const isStatement = /^[A-Z_]+$/.test(statement.split(' ')[0] ?? '') && !statement.includes('=');
    const text = isStatement || /^CONSTANT/.test(statement) ? statement : `CONSTANT ${statement}`;
    const told = mistakes(text).filter((mistake) => !mistake.startsWith('CFG105'));
    expect(told).toEqual([]);
  });

  it('has an example, which is read', () => {
    const [, example = ''] = /```cfg\n(.*?)```/s.exec(section) ?? [];
    expect(read(example)).toMatchObject({ properties: [{ name: 'Live' }] });
  });
});
