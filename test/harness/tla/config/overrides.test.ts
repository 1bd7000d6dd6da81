/**
 * Which definitions a line of the configuration replaces, in every way in which a module comes in.
 * The answers are TLC's.
 */
import { describe, expect, it } from 'vitest';
import { refusal, run } from '../run.ts';

const body = 'Size == 1\nTwice == Size + Size\nIn == {n \\in {1, 9} : n \\in Nat}';
const others = {
  Plain: `EXTENDS Naturals\n${body}`,
  Given: `EXTENDS Naturals\nCONSTANT K\n${body}`,
  Private: `LOCAL INSTANCE Naturals\n${body}`,
};

/** `<<Size, Twice, In>>`, as the root module sees them. */
function seen(bringIn: string, line: string, path = ''): string {
  const names = ['Size', 'Twice', 'In'].map((name) => path + name).join(', ');
  const root = `EXTENDS TLC\n${bringIn}\nFive == 5\nFew == {1}\nASSUME PrintT(<<${names}>>)`;
  const printed: string[] = [];
  run(root, `CONSTANT ${line}`, others, { host: { print: (text) => printed.push(text) } });
  return printed.join();
}

describe('a definition that is replaced by its name', () => {
  it.each([
    ['EXTENDS', 'INSTANCE Plain', '<<5, 10, {1, 9}>>'],
    ['a LOCAL INSTANCE', 'LOCAL INSTANCE Plain', '<<5, 2, {1, 9}>>'],
    ['an INSTANCE with substitutions', 'K == 0\nINSTANCE Given', '<<5, 2, {1, 9}>>'],
  ])('is replaced for itself and for its module as TLC does it: %s', (_, bringIn, expected) => {
    expect(seen(bringIn, 'Size <- Five')).toBe(expected);
    expect(seen(bringIn, 'Size = 5')).toBe(expected);
  });

  it('is one of a standard module wherever that is extended, and not where it is a LOCAL INSTANCE', () => {
    expect(seen('K == 0\nINSTANCE Given', 'Nat <- Few')).toBe('<<1, 2, {1}>>');
    expect(seen('INSTANCE Private\nINSTANCE Naturals', 'Nat <- Few')).toBe('<<1, 2, {1, 9}>>');
  });
});

describe('a definition that is replaced with its module', () => {
  it.each([
    ['INSTANCE Plain', 'Plain', ''],
    ['LOCAL INSTANCE Plain', 'Plain', ''],
    ['K == 0\nINSTANCE Given', 'Given', ''],
    ['K == 0\nI == INSTANCE Given', 'Given', 'I!'],
    ['I(K) == INSTANCE Given', 'Given', 'I(3)!'],
  ])('is replaced everywhere: %s', (bringIn, module, path) => {
    expect(seen(bringIn, `Size <- [${module}]Five`, path)).toBe('<<5, 10, {1, 9}>>');
    expect(seen(bringIn, `Nat <- [${module}]Few`, path)).toBe('<<1, 2, {1}>>');
  });

  it('may come from a LOCAL INSTANCE there', () => {
    expect(seen('INSTANCE Private', 'Nat <- [Private]Few')).toBe('<<1, 2, {1}>>');
  });

  it('keeps what its own name was given', () => {
    expect(seen('INSTANCE Plain', 'Size <- Five Size <- [Plain]Few')).toBe('<<5, 10, {1, 9}>>');
  });
});

describe('a definition that is replaced by one that is itself replaced', () => {
  const body = String.raw`EXTENDS Naturals
VARIABLE hour
Tick == hour' = (hour + 1) % 3
Spec == hour = 0 /\ [][Tick]_hour /\ WF_hour(Tick)
Goal == TRUE
Middle == TRUE
Prop == Goal`;
  const lines = 'CONSTANTS Goal <- [Test]Middle Middle <- Last';
  const exitOf = (last: string, section: string): number =>
    run(`${body}\nLast == ${last}`, `SPECIFICATION Spec ${section} Prop ${lines}`).exitCode;

  it('is the last of them, in a temporal property too', () => {
    expect([exitOf('hour < 3', 'INVARIANT'), exitOf('hour < 2', 'INVARIANT')]).toEqual([0, 12]);
    expect([exitOf('<>(hour = 2)', 'PROPERTY'), exitOf('<>(hour = 3)', 'PROPERTY')]).toEqual([
      0, 13,
    ]);
    expect([exitOf('[](hour < 3)', 'PROPERTY'), exitOf('[](hour < 2)', 'PROPERTY')]).toEqual([
      0, 12,
    ]);
  });
});

describe('a line without effect on an instantiated module', () => {
  const root = 'EXTENDS Naturals\nK == 0\nINSTANCE Given\nFive == 5\nASSUME Twice = 2';

  it('is said, with the line that has one', () => {
    expect(run(root, 'CONSTANT Size <- Five', others).remarks).toEqual([
      'Size <- Five has no effect on module Given, which uses its own Size: write Size <- [Given]Five',
    ]);
  });

  it('is not spoken of where the module has no use for the name, or has a line of its own', () => {
    expect(run(root, 'CONSTANT Twice = 2', others).remarks).toBeUndefined();
    const both = 'CONSTANTS Size <- Five Size <- [Given]One';
    const more = root.replace('Five ==', 'One == 1\nFive ==');
    expect(run(more, both, others)).toMatchObject({ verdict: 'ok' });
    expect(run(more, both, others).remarks).toBeUndefined();
  });
});

describe('an operator of a standard module behind a parametrised instance', () => {
  it('takes its own arguments alone', () => {
    const withSets = { Given: 'EXTENDS Sequences, FiniteSets\nCONSTANT K\nD == K' };
    const root = 'I(K) == INSTANCE Given\nASSUME I(3)!Cardinality({1, 2}) = 2 /\\ I(3)!D = 3';
    expect(run(root, '', withSets).verdict).toBe('ok');
  });
});

describe('a set whose elements do not compare', () => {
  it('is an error of the configuration, at its place, and the only one', () => {
    const found = refusal('CONSTANT Thing\nASSUME Thing = Thing', 'CONSTANT Thing = {1, "a"}');
    expect(found).toMatchObject([{ code: 'CFG208', exitCode: 255, span: { line: 1, column: 22 } }]);
  });
});

describe('a line that TLC refuses', () => {
  const root = 'CONSTANT Size\nVARIABLE x\nOne == 1\nTwo == 2\nThree == 3\nNow == x';
  const frame = `${root}\nInit == x = One /\\ Size = Size\nNext == x' = x`;
  const codes = (lines: string): string[] =>
    refusal(frame, `INIT Init NEXT Next CONSTANTS ${lines}`).map(({ code }) => code);

  it.each([
    'Size <- Two Two <- Three',
    'Two <- Three Size <- Two',
    'Size = 1 One <- Two Two <- One',
    'Size = 1 One <- One',
    'Size = 1 One <- [Test]Two Two <- [Test]Three',
  ])('replaces a definition by one that is replaced: %s', (lines) => {
    expect(new Set(codes(lines))).toEqual(new Set(['CFG209']));
  });

  it('gives a constant what changes with the state', () => {
    expect(codes('Size <- Now')).toEqual(['CFG210']);
  });

  it('is none that replaces a definition by one with a value', () => {
    const lines = 'CONSTANTS Size <- Two Two = 3';
    expect(run(frame, `INIT Init NEXT Next ${lines}`).exitCode).toBe(0);
  });
});
