/** A verdict that automatic mutants caused names its cause, and a command that shows it. */
import { expect, test } from 'vitest';
import type {
  AutomaticMutant,
  AutomaticResult,
} from '../../../harness/conformance/result/mutants-result.ts';
import { automaticLines } from '../../../scripts/mutants/automatic-report.ts';
import { reproducePart } from '../../../scripts/verify/reproduce.ts';

const mutant = (key: string, side: string, status: string) =>
  ({ key, side, status }) as AutomaticMutant;
const automatic: AutomaticResult = {
  verdict: 'vacuous',
  seconds: 1,
  seed: 7,
  generated: { code: 2, spec: 1 },
  mutants: [
    mutant('guard', 'spec', 'survived'),
    mutant('vote', 'code', 'killed'),
    mutant('retry', 'code', 'survived'),
  ],
  misjudged: [],
};
const misjudged = { ...automatic, misjudged: ['listed as equivalent, but killed: vote'] };

test('a low score is reported for the code alone', () => {
  const cause = 'too few mutants of the code were detected: 1 of 2';
  expect(automaticLines(automatic).join('\n')).toContain(cause);
  expect(automaticLines({ ...automatic, verdict: 'ok' }).join('\n')).not.toContain(cause);
  expect(automaticLines(misjudged).join('\n')).toContain('warning: listed as equivalent');
});

test('a failure of the unmutated code is reported in place of the score', () => {
  const failure = {
    kind: 'invariant',
    name: 'Inv',
    summary: 'Inv is violated',
    story: '',
    events: [],
  } as const;
  const text = automaticLines({ ...automatic, verdict: 'violation', failure }).join('\n');
  expect(text).toContain('the unmutated code fails: Inv is violated');
  expect(text).not.toContain('too few');
});

test.each([
  ['a survivor in the code', 3, automatic, '--automatic --seed 7 --only retry'],
  ['a named survivor', 2, automatic, '--seed 7'],
])('the command reproduces %s', (_, killed, automatic, flags) => {
  const result = {
    verdict: 'vacuous',
    seconds: 1,
    killed,
    total: 3,
    mutants: [],
    automatic,
  } as const;
  expect(reproducePart('mutants', 'saga', result, { seed: 7 })).toMatch(
    new RegExp(`lockstep mutants saga ${flags}$`),
  );
});
