/** A written translation is compared with its algorithm, and a stale one never passes. */
import { writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { checkConfig } from '../../../../harness/project-paths.ts';
import { check } from '../../../../harness/tla/check.ts';
import { loadSpec } from '../../../../harness/tla/engine.ts';
import { checkInductive } from '../../../../harness/tla/induction.ts';
import { translateModule } from '../../../../harness/tla/pluscal/translate.ts';
import {
  loadSpecification,
  type Specification,
  type SpecificationFiles,
} from '../../../../harness/tla/specification.ts';
import { inMemory } from '../../../../scripts/dev/fuzz/engine.ts';
import { OwnFolder } from '../../../cli/own-folder.ts';
import { run } from '../run.ts';

const ferry = String.raw`---- MODULE Ferry ----
EXTENDS Integers, TLC
(* --algorithm ferry { variables seats = 1, gone = 0;
fair process (car \in {1, 2}) {
  Board: if (seats > 0) { seats := seats - 1 };
  Leave: gone := gone + 1;
  Wave: assert gone > 0
} } *)
Fits == seats >= 0
Crosses == <>(gone = 2)
====`;

const translated = (text = ferry, ...flags: string[]): string =>
  translateModule(text, 'Ferry.tla', flags).text;
const filesOf = (spec: string, entries = 'INVARIANT Fits PROPERTY Crosses'): SpecificationFiles =>
  inMemory({ module: 'Ferry', spec, config: `SPECIFICATION Spec ${entries}` });
const load = (text: string, entries?: string): Specification =>
  loadSpecification(filesOf(text, entries));

function edited(before: string | RegExp, after: string): string {
  expect(translated()).toMatch(before);
  return translated().replace(before, after);
}

test.each([
  ['{ seats :=', '{ Sit: seats :=', 12],
  ['seats > 0', 'seats >= 0', 12],
  ['Leave:', 'Leave:-', 13],
  ['seats - 1 }', 'seats - 1; goto Done }', 13],
  ['gone := gone + 1;', 'either gone := gone + 1 or goto Done;', 13],
  ['fair process', 'process', 2],
  ['seats = 1,', 'seats = 2,', 2],
  ["gone' = gone + 1", "gone' = 2", 2],
])('after %j became %j, the exit code is %i', (before, after, exitCode) => {
  const text = edited(before, after);
  expect(check(load(text)).exitCode).toBe(exitCode);
  expect(check(loadSpecification({ ...filesOf(text), keepsTranslation: true })).verdict).toBe('ok');
});

test.each([
  ['(* --algorithm', '\\* An older --algorithm raft { is gone.\n\n(* --algorithm'],
  ['(* --algorithm', '\\* Do not edit below BEGIN TRANSLATION.\n(* --algorithm'],
  ['VARIABLES seats, gone, pc', 'VARIABLES pc, seats VARIABLE gone'],
  ['<< seats, gone, pc >>', '<<pc, seats, gone>>'],
  ["gone' = gone\n", 'UNCHANGED gone\n'],
  [
    /Terminating ==.*?(Next ==.*?)Terminating/s,
    '$1((\\A self \\in ProcSet: pc[self] = "Done") /\\ UNCHANGED vars)',
  ],
])('a translation stays current if %s becomes %j', (before, after) => {
  expect(check(load(edited(before, after))).verdict).toBe('ok');
});

test('options of the command line are recorded, and unrecorded fairness leaves only a lasso in doubt', () => {
  const text = translated(ferry.replace('fair ', ''), '-termination');
  expect(check(load(text)).verdict).toBe('ok');
  const older = text.replace(/.*Translated with.*\n/, '');
  expect(check(load(older))).toMatchObject({
    verdict: 'unknown',
    limit: expect.stringContaining('PlusCal options (wf)'),
  });
  expect(check(load(older, 'INVARIANT Fits')).verdict).toBe('ok');
});

test('an error in an edited algorithm is reported', () => {
  expect(() => load(edited('gone := gone', 'went := gone'))).toThrow('went is not a declared');
});

test('a stale translation passes neither in an extended module, nor in an induction, nor in a replay', () => {
  const text = edited('seats = 1,', 'seats = 0,');
  const Ferry = text.split('\n').slice(1, -1).join('\n');
  expect(run('EXTENDS Ferry', 'SPECIFICATION Spec', { Ferry }).verdict).toBe('unknown');
  const inductive = String.raw`Ind == /\ seats = 0 /\ pc \in [1..2 -> {"Board", "Leave", "Wave", "Done"}]
       /\ gone = LET n(c) == IF pc[c] \in {"Wave", "Done"} THEN 1 ELSE 0 IN n(1) + n(2)
====`;
  const spec = load(text.replace('====', inductive), 'INVARIANT Ind');
  expect(checkInductive(spec, { invariant: 'Ind', implied: [] }, {}).verdict).toBe('unknown');
  expect(() => loadSpec(filesOf(text))).toThrow('differs from its PlusCal algorithm in Init');
});

test('a mutant of a translation is checked as it is', async ({ onTestFinished }) => {
  const own = new OwnFolder();
  onTestFinished(() => own.remove());
  writeFileSync(`${own.path}/Ferry.tla`, translated());
  writeFileSync(`${own.path}/Ferry.cfg`, 'SPECIFICATION Spec INVARIANT Fits');
  const texts = new Map([[`${own.path}/Ferry.tla`, edited('IF seats > 0', 'IF TRUE')]]);
  expect((await checkConfig({ specs: own.path, texts }, 'Ferry.cfg')).violated).toBe('Fits');
});

test.each(['BEGIN', 'END'])('a translation that has lost its %s line is an error', (marker) => {
  const text = edited(new RegExp(`.*${marker} TRANSLATION.*\\n`), '');
  expect(() => load(text)).toThrow(`has no ${marker} TRANSLATION`);
});
