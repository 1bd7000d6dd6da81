import type { Log } from 'sarif';
import { expect, it } from 'vitest';
import { sarifOf } from '../../../../harness/conformance/report/sarif.ts';

it('SARIF keeps the end of a run that is too long for GitHub', () => {
  const at = { file: 'a.ts', line: 1 };
  const flow = Array.from({ length: 10_500 }, (_, step) => ({ text: `${step}`, places: [at] }));
  const findings = [{ summary: '', report: '', at, flow }];
  const text = sarifOf('1', { id: 'a', claim: '' }, findings, (path) => ({ path, lines: [] }));
  const { codeFlows } = (JSON.parse(text) as Log).runs[0]!.results![0]!;
  const { locations } = codeFlows![0]!.threadFlows[0]!;
  expect(locations).toHaveLength(1000);
  expect(locations.at(-1)!.location!.message!.text).toBe('10499');
});
