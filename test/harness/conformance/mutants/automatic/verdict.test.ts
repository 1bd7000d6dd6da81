import { expect, test } from 'vitest';
import { combineAutomatic } from '../../../../../harness/conformance/mutants/automatic/verdict.ts';
import type { AutomaticResult } from '../../../../../harness/conformance/result/mutants-result.ts';

const share = (verdict: string, killed: number, survived: number, more = {}) =>
  ({
    verdict,
    seconds: 2,
    seed: 7,
    generated: { code: 40, spec: 0 },
    mutants: [...Array(killed).fill('killed'), ...Array(survived).fill('survived')].map(
      (status) => ({ side: 'code', status }),
    ),
    misjudged: [],
    ...more,
  }) as unknown as AutomaticResult;

test('the score of all mutants decides, and not that of a share', () => {
  const low = share('vacuous', 18, 2);
  expect(combineAutomatic([low, share('ok', 20, 0)])).toMatchObject({ verdict: 'ok', seconds: 4 });
  expect(combineAutomatic([low, share('ok', 19, 1)]).verdict).toBe('vacuous');
});

test('a score that is only reported does not decide', () => {
  const low = share('ok', 1, 19, { onlyReported: true });
  expect(combineAutomatic([low, low])).toMatchObject({ verdict: 'ok', onlyReported: true });
});

test('a wrong entry of equivalents that every share reports is listed once', () => {
  const wrong = share('ok', 20, 0, { misjudged: ['no such mutant'] });
  expect(combineAutomatic([wrong, wrong])).toMatchObject({
    verdict: 'ok',
    misjudged: ['no such mutant'],
  });
});

test('the cached mutants of all shares are counted', () => {
  const fresh = share('ok', 20, 0);
  const resumed = share('ok', 20, 0, { cached: 3 });
  expect(combineAutomatic([resumed, fresh, resumed]).cached).toBe(6);
  expect(combineAutomatic([fresh, fresh])).not.toHaveProperty('cached');
});

test('the shortest failure of the unmutated code decides the verdict', () => {
  const failing = (length: number) =>
    share('violation', 20, 0, { failure: { kind: 'invariant', events: Array(length).fill(0) } });
  const { verdict, failure } = combineAutomatic([share('ok', 20, 0), failing(3), failing(2)]);
  expect([verdict, failure?.events.length]).toEqual(['violation', 2]);
});
