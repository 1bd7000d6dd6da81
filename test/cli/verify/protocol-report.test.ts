import { expect, test } from 'vitest';
import type { Failure } from '../../../harness/conformance/result/result.ts';
import { mutantTable, partLines, protocolLines } from '../../../scripts/verify/protocol-report.ts';
import { protocolTable } from '../../../scripts/verify/protocol-table.ts';
import { reproduce } from '../../../scripts/verify/reproduce.ts';
import { failing, lamp, passing } from '../results.ts';

test('each part is reported with its counts', () => {
  const { check, replay, refine, mutants } = lamp;
  expect([
    ...partLines('check', check),
    ...partLines('replay', replay),
    ...partLines('refine', refine),
    ...partLines('mutants', mutants),
  ]).toEqual([
    '  check    MCLamp        1,234 states  depth 9  0.50 s  TypeOK  LitInv',
    '           MCLampBroken  violates LitInv after 3 states, as expected  0.10 s',
    '  replay   2,000 histories  61,204 events  8,112 operations checked',
    '           312 spec edges  1.00 s',
    '           crash 1,204 (effective in 812)  loss 10 (effective in 1)',
    '  refine   9,310 system states  steps explained 41,877/41,877',
    '           spec edges covered 2,200/2,204, 4 waived  2.00 s',
    '  mutants  1/1 killed  3.00 s',
  ]);
});

test('a protocol is one line, under it what went wrong or is remarked, or all of it', () => {
  const told = (result: typeof lamp, isWhole = false) =>
    protocolLines(result, isWhole).flatMap((line) => /^ {2}(\w+)/.exec(line)?.[1] ?? []);
  expect(protocolLines(lamp, false)).toEqual(['[ok] lamp  7.10 s']);
  expect(told(lamp, true)).toEqual(['check', 'replay', 'refine', 'drive', 'soak', 'mutants']);
  const remarked = { ...lamp, refine: { ...lamp.refine, remarks: ['@spec Lamp!Lihgt'] } };
  expect(told(remarked)).toEqual(['refine']);
  const mutants = { ...lamp.mutants, verdict: 'vacuous' } as const;
  expect(told({ ...lamp, check: [], mutants, verdict: 'vacuous' })).toEqual(['check', 'mutants']);
});

test('the summary line names the cached parts and counts the cached mutants', () => {
  const kept = { check: '2030-01-02T03:04:05Z', replay: '2030-01-01T10:20:30Z' };
  const mutants = {
    ...lamp.mutants,
    automatic: { cached: 1_200, mutants: [], misjudged: [] },
  } as unknown as typeof lamp.mutants;
  expect(protocolLines({ ...lamp, kept, mutants }, false)).toEqual([
    '[ok] lamp  7.10 s  cached: check, replay (2030-01-01 10:20 UTC), 1,200 automatic mutants',
  ]);
});

test('a result other than the recorded one is reported with every difference and its trace', () => {
  const differences = ['depth 8, expected 9'];
  const text = partLines('check', [{ ...passing, differences, story: 'State 1\nState 2' }]);
  expect(text.slice(1)).toEqual([
    '             depth 8, expected 9',
    '             State 1',
    '             State 2',
  ]);
});

const failure: Failure = {
  kind: 'step',
  summary: 'Switch is not allowed',
  story: 'one\ntwo\u001b[2J',
  events: [{ type: 'heal' }],
};

test('a part shows the whole report of its failure, with control characters escaped', () => {
  const text = partLines('replay', { ...lamp.replay, verdict: 'violation', failure });
  expect(text.slice(-3)).toEqual(['', '           one', '           two\\x1b[2J']);
});

test('of failing configurations, the first is shown with the actions of its counterexample', () => {
  const flow = [{ text: 'Init' }, { text: 'Switch(l1)' }];
  const bad = { ...passing, differences: ['violates LitInv'], flow, story: 'State 1' };
  const check = [passing, bad, { ...bad, config: 'MCLampTwo.cfg' }];
  expect(protocolLines({ ...lamp, check }, false).slice(1)).toEqual([
    '  check    MCLamp.cfg: violates LitInv',
    '             Init  Switch(l1)',
    '           also failing:  MCLampTwo.cfg',
  ]);
});

test("a soak's violated property is reported before an exceeded bound, which gets one line", () => {
  const failed = (name: string) => ({ name, summary: name, report: name, run: 1, events: 9 });
  const soak = {
    verdict: 'violation',
    bounds: [{ name: 'errorRate', status: 'violated' }],
    failures: [failed('errorRate'), failed('linearizability')],
  } as unknown as NonNullable<typeof lamp.soak>;
  expect(protocolLines({ ...lamp, soak }, false).slice(1)).toEqual([
    'linearizability',
    'soak also fails: errorRate',
  ]);
});

test('gaps are reported: shortfalls, spec edges, mutants that survive', () => {
  const shortfalls = ['crash bit in 12 histories, 50 wanted'];
  const missing = [{ action: 'Burst', args: '(l1)', state: 'lit = TRUE' }];
  const [mutant] = lamp.mutants.mutants;
  const survivor = {
    ...mutant,
    name: 'never lights',
    code: { killed: false, histories: 500, seconds: 1 },
  };
  const text = [
    ...partLines('replay', { ...lamp.replay, shortfalls }),
    ...partLines('refine', { ...lamp.refine, missing }),
    ...partLines('mutants', {
      ...lamp.mutants,
      mutants: [survivor as (typeof lamp.mutants.mutants)[number]],
    }),
    ...partLines('check', []),
  ].join('\n');
  expect(text).toContain('crash bit in 12 histories, 50 wanted');
  expect(text).toMatch(/no step of the code implements Burst\(l1\) in\n +lit = TRUE/);
  expect(text).toContain('survives: never lights (code)');
  expect(text).toContain('nothing was checked');
});

test('the table of mutants says by what each was killed, after how many histories', () => {
  expect(mutantTable(lamp.mutants.mutants).split('\n')).toEqual([
    'mutant          code killed by  histories  events  spec killed by',
    'switches twice  step Switch             3       4  LitInv',
  ]);
});

test('the command that reproduces is of the first part that is not as it must be', () => {
  const differences = ['depth 8, expected 9'];
  expect(reproduce(lamp)).toBe(undefined);
  const checked = { ...lamp, check: [passing, { ...failing, differences }] };
  expect(reproduce(checked)).toBe('npx lockstep check lamp --config MCLampBroken.cfg');
  expect(reproduce({ ...lamp, check: [] })).toBe('npx lockstep check lamp');
  const vacuous = { ...lamp, replay: { ...lamp.replay, verdict: 'vacuous' as const } };
  expect(reproduce(vacuous)).toBe('npx lockstep replay lamp --seed 4711 --histories 2000');
  const replayed = {
    ...lamp,
    replay: { ...lamp.replay, verdict: 'violation' as const, failure },
  };
  expect(reproduce(replayed)).toMatch(
    /^npx lockstep replay lamp --file out\/failures\/lamp-[0-9a-f]{8}\.json$/,
  );
  const refined = { ...lamp, refine: { ...lamp.refine, verdict: 'violation' as const } };
  expect(reproduce(refined)).toBe('npx lockstep refine lamp');
  const survived = { ...lamp, mutants: { ...lamp.mutants, verdict: 'vacuous' as const } };
  expect(reproduce(survived)).toBe('npx lockstep mutants lamp --seed 4711');
});

test('tables fit 80 columns: a text goes on in the next line, and no number is cut', () => {
  const number = 123_456;
  const [mutant] = lamp.mutants.mutants as [(typeof lamp.mutants.mutants)[number]];
  const name = 'answers with what a deposed leader wrote while nobody was listening to it';
  const code = { killed: true, killedBy: 'invariant AnsweredOnceInv', seconds: 1 };
  const mutants = [{ ...mutant, name, code: { ...code, histories: number, events: number } }];
  const refine = { ...lamp.refine, steps: number, explained: number - 1, edges: number };
  const tables = [
    protocolTable([{ ...lamp, name: 'snapshot-isolation', verdict: 'violation', refine }]),
    mutantTable(mutants),
  ];
  for (const text of tables) {
    expect(Math.max(...text.split('\n').map((line) => line.length))).toBeLessThanOrEqual(80);
  }
  expect(tables[0]).toMatch(/ 99\.9 % /);
  expect(tables[1]).toContain(' 123,456  123,456 ');
  expect(tables[1]?.replace(/\s+/g, ' ')).toContain('nobody');
});
