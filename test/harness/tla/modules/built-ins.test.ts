/** Every built-in operator has a test of its value, or is refused by name. None is a stand-in. */
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { apalacheChoices } from '../../../../harness/tla/modules/apalache.ts';
import { communityLibrary } from '../../../../harness/tla/modules/community-library.ts';
import { nativeModules } from '../../../../harness/tla/modules/standard.ts';
import { filesWith } from '../../../../scripts/engine/spec-files.ts';
import { type Run, run } from '../run.ts';
import { cases, givenFiles, helpers, refusedOperators } from './built-in-cases.ts';
import { communityDefinitions } from './definitions-community.ts';
import { sequenceDefinitions } from './definitions-sequences.ts';
import { standardDefinitions, withoutDefinition } from './definitions-standard.ts';

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'lockstep-built-ins-'));
  vi.spyOn(process, 'cwd').mockReturnValue(folder);
  for (const [name, text] of Object.entries(givenFiles)) writeFileSync(join(folder, name), text);
});
afterEach(() => {
  vi.restoreAllMocks();
  rmSync(folder, { recursive: true });
});

function assume(module: string, formula: string, { allowWrite = true, others = {} } = {}): Run {
  const body = `EXTENDS Integers, Sequences, FiniteSets, TLC, ${module}${helpers}\nASSUME\n      ${formula}`;
  const host = { ...filesWith({ allowWrite }), environment: () => ({ STAGE: 'test' }) };
  return run(body, '', others, { host });
}

const computed = Object.entries(cases).flatMap(([module, operators]) =>
  Object.entries(operators).map(([name, formula]) => [module, name, formula] as const),
);
const refused = Object.entries(refusedOperators).flatMap(([module, names]) =>
  names.split(' ').map((name) => [module, name] as const),
);

it('every built-in operator is listed exactly once', () => {
  const native = [...nativeModules].flatMap(([module, { operators }]) =>
    Object.keys(operators).map((name) => `${module}!${name}`),
  );
  const inText = [...communityLibrary].flatMap(([module, text]) =>
    [...text.matchAll(/^(?:x (\S+) e|(\w+)(?:\(.*\)|\[.*\])?) ==/gm)].map(
      ([, infix, name]) => `${module}!${infix ?? name}`,
    ),
  );
  const tables = {
    ...standardDefinitions,
    ...communityDefinitions,
    ...sequenceDefinitions,
    ...cases,
  };
  const listed = [
    ...Object.entries(tables).flatMap(([module, operators]) =>
      Object.keys(operators).map((name) => `${module}!${name}`),
    ),
    ...refused.map(([module, name]) => `${module}!${name}`),
    ...Object.keys(withoutDefinition),
    // Temporal formulas over the real numbers: they load, and no search can use them.
    'RealTime!RTBound',
    'RealTime!RTnow',
  ];
  expect(listed.sort()).toEqual([...native, ...inText].sort());
});

it.each(computed)('%s!%s has its value', (module, _, formula) => {
  const { report, verdict } = assume(module, formula);
  expect([report, verdict]).toEqual(['', 'ok']);
});

it.each(refused)('%s!%s is refused by name', (module, name) => {
  const { parameters = [] } = (nativeModules.get(module) ?? apalacheChoices).operators[name] ?? {};
  const args = parameters.map((arity) => (arity === 0 ? '1' : 'ToString'));
  const call = args.length === 0 ? name : `${name}(${args.join(', ')})`;
  expect(assume(module, `${call} = 1`).violation?.error?.message).toContain(
    `${name} is not supported`,
  );
});

it.each([
  ['CSV', 'CSVRead(<<"a">>, "|", "stock.csv")', 'CSVRead does not support the delimiter "|"'],
  ['CSV', 'CSVRead(<<"a", "b", "c">>, ";", "stock.csv")', 'line 1 of stock.csv has only 2 of 3'],
  ['CSV', 'CSVWrite("%d", <<1>>, "o")', 'CSVWrite does not support the format %d'],
  ['CSV', 'CSVWrite("%s %s", <<1>>, "o")', 'no value for %s'],
  ['IOUtils', 'Deserialize("o", [Txt EXCEPT !.format = "XML"])', 'does not support the format XML'],
  [
    'IOUtils',
    'Deserialize("o", [Txt EXCEPT !.charset = "UTF-16"])',
    'does not support the charset UTF-16',
  ],
  ['Apalache', 'FunAsSeq(<<7, 8, 9>>, 3, 2)', 'SubSeq'],
  ['Statistics', 'ChiSquare(<<1, 0>>, <<1, 1>>, "0.05")', 'first argument of ChiSquare'],
  ['Statistics', 'ChiSquare(<<1, 1>>, <<1, 1>>, "0.9")', 'third argument of ChiSquare'],
  ['TLCExt', 'PickSuccessor(FALSE)', 'PickSuccessor is not supported'],
])('%s: %s is an error', (module, call, message) => {
  expect(assume(module, `${call} = 1`).violation?.error?.message).toContain(message);
});

it.each([
  'LongestCommonPrefix({"node1", "node2"}) = "node"',
  'ReplaceAllSubSeqs("--", "/", "a/b/c") = "a--b--c"',
  'Prefixes("ab") = {"", "a", "ab"} /\\ Suffixes("ab") = {"", "b", "ab"}',
  '"bc" \\in SubSeqs("abcd") /\\ Remove("aba", "a") = "b"',
])('SequencesExt gives strings for strings: %s', (formula) => {
  expect(assume('SequencesExt', formula).report).toBe('');
});

// Statistics near the critical values of the chi-square table: 9.210 (2 degrees, 1%), 7.815 (3,
// 5%), 124.342 (100, 5%).
it.each([
  ['<<1, 1, 1>>', '<<121, 79, 100>>', '<<122, 78, 100>>', '0.01'],
  ['<<2, 2, 2, 2>>', '<<119, 81, 100, 100>>', '<<120, 80, 100, 100>>', '0.05'],
  [
    '[i \\in 1..101 |-> 1]',
    '<<178, 22>> \\o [i \\in 1..99 |-> 100]',
    '<<179, 21>> \\o [i \\in 1..99 |-> 100]',
    '0.05',
  ],
  ['<<1, 3>>', '<<1000, 3000>>', '<<1000000000, 0>>', '0.5'],
])('ChiSquare(%s) accepts %s and rejects %s', (expected, near, far, alpha) => {
  const test = (actual: string): string => `ChiSquare(${expected}, ${actual}, "${alpha}")`;
  expect(assume('Statistics', `${test(near)} /\\ ~${test(far)}`).report).toBe('');
});

describe("Apalache's nondeterministic operators", () => {
  const queue = `EXTENDS Sequences, Apalache
VARIABLE queue
Short(n) == <<>>
Init == queue = Gen(2)
Next == UNCHANGED queue`;

  it.each([{}, { Apalache: 'Gen(n) == {}' }])('Gen yields no state, with the files %o', (files) => {
    const { violation } = run(queue, 'INIT Init NEXT Next', files);
    expect(violation?.error?.message).toContain('Gen is not supported');
  });

  it('a configuration can replace Gen', () => {
    expect(run(queue, 'INIT Init NEXT Next CONSTANT Gen <- Short').verdict).toBe('ok');
  });

  it('a remark says that Guess left elements out', () => {
    expect(assume('Apalache', 'Guess({8}) = 8').remarks).toBeUndefined();
    expect(assume('Apalache', 'Guess({9, 8}) = 8').remarks).toEqual([
      expect.stringContaining('Guess took only the first element'),
    ]);
  });
});

describe('files', () => {
  const writers = computed.filter(([, name]) => /Write|Serialize/.test(name));

  it.each(writers)('%s!%s writes nothing without the permission', (module, name, formula) => {
    const { violation } = assume(module, formula, { allowWrite: false });
    expect(violation?.error?.message).toMatch(new RegExp(`^${name} would write .*--allow-write`));
    expect(readdirSync(folder).sort()).toEqual(Object.keys(givenFiles).sort());
  });

  it('a missing CSV file has no records, and a remark says so', () => {
    const { verdict, remarks } = assume('CSV', 'CSVRead(<<"a">>, "\\\\s+", "stok.csv") = <<>>');
    expect([verdict, remarks]).toEqual(['ok', [expect.stringContaining('no file stok.csv')]]);
  });

  it("a project's own copy of a module does not turn its operators into placeholders", () => {
    const others = { CSV: 'CSVRecords(file) == 0\nOwn == 5' };
    expect(assume('CSV', 'CSVRecords("stock.csv") = 2 /\\ Own = 5', { others }).report).toBe('');
  });

  it('explaining a counterexample does not write its steps again', () => {
    const body = `EXTENDS Naturals, CSV
VARIABLE n
Init == n = 0
Next == n' = n + 1 /\\ CSVWrite("%s", <<n>>, "o")
Low == CSVWrite("seen", <<>>, "o") /\\ n < 2`;
    const host = filesWith({ allowWrite: true });
    expect(run(body, 'INIT Init NEXT Next INVARIANT Low', {}, { host }).exitCode).toBe(12);
    expect(readFileSync(join(folder, 'o'), 'utf8')).toBe('seen\n0\nseen\n1\nseen\n');
  });
});
