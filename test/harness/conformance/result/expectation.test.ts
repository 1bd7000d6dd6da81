import { expect, test } from 'vitest';
import {
  differencesFrom,
  isAsExpected,
  verdictOfChecks,
  withExpectation,
} from '../../../../harness/conformance/result/expectation.ts';
import { exitCodeOfCheck } from '../../../../scripts/command/verdict-codes.ts';
import { failing, passing } from '../../../cli/results.ts';

const counts = { verdict: 'ok', distinct: 1234, generated: 5678, depth: 9 } as const;

test('each recorded count must match', () => {
  expect(differencesFrom(counts, passing)).toEqual([]);
  expect(differencesFrom(counts, { ...passing, distinct: 1, generated: 2, depth: 3 })).toEqual([
    'distinct 1, expected 1,234',
    'generated 2, expected 5,678',
    'depth 3, expected 9',
  ]);
});

test('an unexpected violation is a difference, and so is a missing verdict', () => {
  expect(differencesFrom(counts, failing)).toEqual([
    'violates LitInv, but no violation is expected',
  ]);
  expect(differencesFrom(counts, { ...passing, verdict: 'unknown' })).toEqual([
    'could not be checked, but no violation is expected',
  ]);
});

test('a broken model must violate the expected property, with a counterexample of the expected length', () => {
  const expected = { violation: 'LitInv', states: 3 };
  expect(differencesFrom(expected, failing)).toEqual([]);
  expect(differencesFrom(expected, passing)).toEqual([
    'no violation found, but a violation of LitInv is expected',
  ]);
  expect(differencesFrom(expected, { ...failing, violated: 'TypeOK', traceLength: 2 })).toEqual([
    'violates TypeOK, expected LitInv',
    'counterexample of 2 states, expected 3',
  ]);
});

test('a mutant of a specification may have a counterexample of any length', () => {
  expect(differencesFrom({ violation: 'LitInv' }, { ...failing, traceLength: 99 })).toEqual([]);
});

test('a configuration without an expectation must pass', () => {
  const { expected: _, differences: __, ...alone } = failing;
  expect(isAsExpected(withExpectation(alone, undefined))).toBe(false);
  expect(exitCodeOfCheck(alone)).toBe(12);
});

test('the exit code distinguishes a worse result from a merely different one', () => {
  const unreadable = { ...passing, verdict: 'unknown', exitCode: 150 } as const;
  const found = [
    passing,
    failing,
    { ...passing, depth: 8 },
    { ...failing, exitCode: 11 },
    unreadable,
  ];
  expect(found.map((each) => exitCodeOfCheck(withExpectation(each, counts)))).toEqual([
    0, 12, 4, 11, 150,
  ]);
  const broken = { violation: 'LitInv', states: 3 };
  expect(found.map((each) => exitCodeOfCheck(withExpectation(each, broken)))).toEqual([
    4, 0, 4, 0, 150,
  ]);
  expect(exitCodeOfCheck(withExpectation({ ...failing, traceLength: 2 }, broken))).toBe(4);
});

test('the verdict of several checks is the worst one, and vacuous if there are none', () => {
  const wrong = withExpectation({ ...passing, depth: 8 }, counts);
  const unknown = withExpectation({ ...passing, verdict: 'unknown' }, counts);
  expect(verdictOfChecks([passing, failing])).toBe('ok');
  expect(verdictOfChecks([passing, wrong])).toBe('violation');
  expect(verdictOfChecks([unknown, failing])).toBe('unknown');
  expect(verdictOfChecks([])).toBe('vacuous');
});
