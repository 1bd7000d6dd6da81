import { expect, test } from 'vitest';
import { exitCodes } from '../../../scripts/command/exit-codes.ts';
import { exitCodeOf, verdictOf } from '../../../scripts/command/verdict-codes.ts';

test('every exit code means one thing', () => {
  const codes = Object.values(exitCodes);
  expect(new Set(codes).size).toBe(codes.length);
  expect(codes.every((code) => code >= 0 && code <= 255)).toBe(true);
});

test("TLC's exit codes are verdicts", () => {
  expect(verdictOf(0)).toBe('ok');
  expect([10, 11, 12, 13].map(verdictOf)).toEqual(Array(4).fill('violation'));
  expect([14, 75, 76, 77, 150, 151, 255].map(verdictOf)).toEqual(Array(7).fill('error'));
  expect([152, 153].map(verdictOf)).toEqual(['unknown', 'unknown']);
});

test('no verdict but ok leaves with 0', () => {
  expect(exitCodeOf('ok')).toBe(0);
  expect((['violation', 'unknown', 'vacuous'] as const).map(exitCodeOf)).toEqual([12, 2, 3]);
});

test('an unknown exit code is not ok', () => {
  expect([1, 2, 9, 15, 74, 78, 137, -1].map(verdictOf)).toEqual(Array(8).fill('unknown'));
});
