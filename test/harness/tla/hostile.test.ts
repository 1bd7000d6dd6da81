import { afterEach, describe, expect, it } from 'vitest';
import {
  type Diagnostic,
  DiagnosticError,
  evaluationFailure,
} from '../../../harness/tla/diagnostic.ts';
import { refusal, run } from './run.ts';

const config = 'INIT Init\nNEXT Next\nINVARIANT Inv\nCHECK_DEADLOCK FALSE';
const witness = globalThis as { pwned?: boolean };

/** Some things are refused only when the specification is run. */
function refusalOfRun(body: string, cfg: string): readonly Diagnostic[] {
  try {
    run(body, cfg);
  } catch (error) {
    if (error instanceof DiagnosticError) return error.diagnostics;
    throw error;
  }
  return [];
}

afterEach(() => {
  delete witness.pwned;
});

describe('a hostile specification', () => {
  const escapes = [
    String.raw`\"); globalThis.pwned = true; (\"`,
    "'); globalThis.pwned = true; ('",
    // biome-ignore lint/suspicious/noTemplateCurlyInString: meant for the generated code, not for this file.
    '`${globalThis.pwned = true}`',
    String.raw`\\\"; globalThis.pwned = true; //`,
    String.raw`\n*/ globalThis.pwned = true; /*`,
    '</script><script>globalThis.pwned = true</script>',
    '\u2028globalThis.pwned = true\u2029',
  ];

  it.each(escapes)('cannot break out of a string: %s', (text) => {
    const body = `VARIABLE x\nInit == x = "${text}"\nNext == x' = x\nInv == x = "${text}" /\\ x # "other"`;
    const { verdict, distinct } = run(body, config);
    expect({ verdict, distinct, pwned: witness.pwned }).toEqual({
      verdict: 'ok',
      distinct: 1,
      pwned: undefined,
    });
  });

  const names = [
    'constructor',
    '__proto__',
    'prototype',
    'toString',
    'hasOwnProperty',
    'valueOf',
    'arguments',
    'eval',
    'this',
    'return',
    'process',
    'require',
    'K',
    'R',
    'S',
    'T',
    'Q',
    's0',
    'p0',
    'sn',
    'pn',
    'k0',
    'load',
    'equal',
    'intern',
    'undefined',
    'NaN',
    'FOUND',
    'globalThis',
    'function',
    'await',
  ];

  it.each(names)('may call anything %s', (name) => {
    const body = `
VARIABLES ${name}, y
Op(${name}_) == [${name} |-> ${name}_]
Init == ${name} = [${name} |-> 1] /\\ y = Op(2)
Next == ${name}.${name} < 3 /\\ ${name}' = [${name} EXCEPT !.${name} = @ + 1] /\\ UNCHANGED y
Inv == y.${name} = 2 /\\ DOMAIN y = {"${name}"} /\\ ${name}.${name} \\in 1..3`;
    const { verdict, distinct } = run(`EXTENDS Naturals\n${body}`, config);
    expect({ verdict, distinct }).toEqual({ verdict: 'ok', distinct: 3 });
  });

  it.each(names)(
    'may name an operator, a bound variable, a constant and a model value %s',
    (name) => {
      const body = `
EXTENDS Naturals
CONSTANT C
VARIABLE x
${name}(a) == \\E b \\in {a} : b = a
LetIt(${name}1) == LET ${name}2 == ${name}1 IN ${name}2
Init == x \\in C
Next == x' \\in {c \\in C : ${name}(c)}
Inv == LetIt(x) = x /\\ \\A ${name}3 \\in C : ${name}(${name}3)`;
      const { verdict, distinct } = run(body, `CONSTANT C = {${name}, other}\n${config}`);
      expect({ verdict, distinct }).toEqual({ verdict: 'ok', distinct: 2 });
    },
  );

  it.each([
    ['Init', { Init: 'x = Loop(0)' }, 75, 'evaluation'],
    ['Next', { Next: "x' = Loop(0)" }, 75, 'evaluation'],
    ['an assumption', { ASSUME: 'Loop(0) = 1' }, 10, 'assumption'],
  ])(
    'cannot hang the evaluator with an endless recursion in %s',
    (_, where: Readonly<Record<string, string>>, exitCode, kind) => {
      const { Init = 'x = 0', Next = 'UNCHANGED x', ASSUME = 'TRUE' } = where;
      const body = `
EXTENDS Naturals
VARIABLE x
RECURSIVE Loop(_)
Loop(n) == 1 + Loop(n + 1)
ASSUME ${ASSUME}
Init == ${Init}
Next == ${Next}
Inv == TRUE`;
      const { violation, ...outcome } = run(body, config);
      expect([outcome.exitCode, violation?.kind]).toEqual([exitCode, kind]);
      expect(violation?.message).toMatch(/nested too deeply/);
    },
  );

  // The errors are V8's own: growing a value so far in a specification takes seconds, and
  // gigabytes.
  it.each([
    ['a string', () => 'x'.padEnd(2 ** 30)],
    ['an array', () => new Array(2 ** 32)],
  ])('cannot crash with a value that is too large: %s', (_, grow) => {
    let thrown: unknown;
    try {
      grow();
    } catch (error) {
      thrown = error;
    }
    expect(evaluationFailure(thrown).message).toMatch(/too large/);
  });

  it.each([
    ['SUBSET (1..60)', {}],
    ['(SUBSET (1..60)) \\cup {0}', {}],
    ['[1..30 -> 1..30]', {}],
    ['SUBSET (1..60)', { mode: 'depthFirst' }],
    ['SUBSET (1..60)', { mode: 'simulate' }],
  ] as const)('cannot fill the memory with the successors of one state: %s %s', (set, mode) => {
    const body = `
EXTENDS Naturals
VARIABLE x
Init == x = 0
Next == x' \\in ${set}
Inv == TRUE`;
    const { verdict, limit } = run(body, config, {}, { ...mode, bytesMax: 2 ** 20 });
    expect([verdict, limit]).toEqual(['unknown', 'the limit of 1 MB of memory was reached']);
  });

  it('cannot fill the memory with a set that is listed', () => {
    const body = `
EXTENDS Naturals
VARIABLE x
Init == x = 0
Next == x' = {y + 1 : y \\in 1..2000000}
Inv == TRUE`;
    const { exitCode, violation } = run(body, config);
    expect(exitCode).toBe(75);
    expect(violation?.message).toMatch(/more than 1000000 elements/);
  });

  it('cannot overflow the stack while it is read', () => {
    const body = `EXTENDS Naturals\nVARIABLE x\nInit == x =\n${'  1 +\n'.repeat(6000)} 1\nNext == UNCHANGED x\nInv == TRUE`;
    const [diagnostic] = refusal(body, config);
    expect(diagnostic).toMatchObject({ code: 'TLA106', span: { file: 'Test.tla' } });
  });

  it('is read in a moment, however many operators are given to one another', () => {
    const names = Array.from({ length: 60 }, (_, i) => `n${i}`);
    const nested = names.reduceRight(
      (inner, name) => `Use(LAMBDA ${name} : ${inner}, x)`,
      names.join(' = 0 /\\ ').concat(' = 0'),
    );
    const body = `VARIABLE x\nUse(Op(_), v) == Op(v)\nInit == x = 0\nNext == x' = x\nInv == ${nested}`;
    expect(run(body, config).verdict).toBe('ok');
  });

  it('cannot instantiate itself for ever', () => {
    const [diagnostic] = refusal('VARIABLE x\nI == INSTANCE Test', config);
    expect(diagnostic).toMatchObject({ span: { file: 'Test.tla' } });
  });

  it.each([
    ['has no value', 'Head(<<>>)'],
    ['is no set', '3'],
    ['is infinite', 'Nat'],
  ])('cannot quantify a temporal formula over what %s', (_, set) => {
    const body = `EXTENDS Naturals, Sequences\nVARIABLE x\nInit == x = 0\nNext == UNCHANGED x\nInv == TRUE\nEver == \\A i \\in ${set} : <>(x = i)`;
    const [diagnostic] = refusalOfRun(body, `${config}\nPROPERTY Ever`);
    expect(diagnostic).toMatchObject({ code: 'TLA405', span: { file: 'Test.tla', line: 7 } });
  });

  it('cannot name a file that is not beside it', () => {
    const [diagnostic] = refusal('EXTENDS Naturals, Secrets\nVARIABLE x', config);
    expect(diagnostic).toMatchObject({ code: 'TLA205', span: { line: 2, column: 19 } });
  });
});
