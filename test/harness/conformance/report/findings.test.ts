import { expect, test } from 'vitest';
import { soakModel } from '../../../../harness/conformance/checks/soak.ts';
import { FuzzTally } from '../../../../harness/conformance/fuzz/tally.ts';
import { findingsOf } from '../../../../harness/conformance/report/findings.ts';
import { reasonOfProtocol } from '../../../../harness/conformance/report/reason-codes.ts';
import { checkingParts } from '../../../../harness/conformance/result/verify-result.ts';
import { junit, problemsOf, reportPage, sarif } from '../../../../harness/lockstep.ts';
import { protocolLines } from '../../../../scripts/verify/protocol-report.ts';
import { reproduce } from '../../../../scripts/verify/reproduce.ts';
import { lamp, passing } from '../../../cli/results.ts';
import { registerModel } from '../soak/register.ts';
import { tallyModel } from '../tally-model.ts';

const ok = { verdict: 'ok', shortfalls: [], failures: [] } as const;
const fuzz = { ...new FuzzTally().result(tallyModel(), 1), ...ok };
const all = { ...lamp, fuzz, soak: { ...soakModel(registerModel(), { runs: 1 }), ...ok } };
const cells = checkingParts.flatMap((part) =>
  (['violation', 'unknown', 'vacuous'] as const).map((verdict) => ({ part, verdict })),
);

test.for(cells)('every report shows that $part is $verdict', ({ part, verdict }) => {
  const check = verdict === 'vacuous' ? [] : [{ ...passing, verdict, differences: ['depth 8'] }];
  const one = { ...all, verdict, [part]: part === 'check' ? check : { ...all[part], verdict } };
  expect(findingsOf(one)).toMatchObject([{ part, verdict }]);
  const result = { verdict, protocols: [one] };
  const page = reportPage(result, { date: '', command: '', reproduce: new Map() });
  for (const text of [junit(result), sarif(result, '1'), page, problemsOf(one)]) {
    expect(text).toContain(findingsOf(one)[0]?.summary);
    // The terminal and `--json` have this code.
    expect(/Reason: ([\w-]+)\./.exec(text)?.[1]).toBe(reasonOfProtocol(one));
    expect(text.includes('Reason: ')).toBe(verdict !== 'violation');
  }
  expect(protocolLines(one, false)[1]).toContain(part);
  expect(reproduce(one)).toContain(`lockstep ${part} lamp`);
});

test('the shortfalls of any search are findings, and follow a violation', () => {
  const refine = { ...all.refine, verdict: 'vacuous', shortfalls: ['no crash'] } as const;
  const one = { ...all, refine, fuzz: { ...fuzz, verdict: 'violation' } } as const;
  expect(problemsOf(one)).toMatch(
    /^the verdict of fuzz is violation\n\nno crash\n\nReason: [^\n]+$/,
  );
  expect(protocolLines(one, false).join()).toContain('no crash');
  expect(reproduce(one)).toContain('lockstep fuzz');
});

test('each configuration has its own reason', () => {
  const undecided = {
    ...passing,
    verdict: 'unknown',
    exitCode: 2,
    differences: ['no verdict'],
  } as const;
  const check = [{ ...undecided, overBudget: true }, passing, undecided] as const;
  const codes = findingsOf({ check }).map(({ reasonCode }) => reasonCode);
  expect(codes).toEqual(['search-limit', 'undecided-spec']);
});
