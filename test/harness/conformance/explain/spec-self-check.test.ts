/** Checks of a specification's small configurations, as evidence for blame. */
import { expect, it } from 'vitest';
import { findSpecProblem } from '../../../../harness/conformance/explain/spec-self-check.ts';
import type { ModelConfig } from '../../../../harness/conformance/model/model.ts';
import type { CheckResult } from '../../../../harness/conformance/result/result.ts';

const configs: readonly ModelConfig[] = [
  { file: 'MCLock.cfg', expect: { verdict: 'ok', distinct: 30, generated: 50, depth: 6 } },
  { file: 'MCLockSmall.cfg', expect: { verdict: 'ok', distinct: 10, generated: 20, depth: 4 } },
  { file: 'MCLockLarge.cfg', expect: { verdict: 'ok', distinct: 90, generated: 99, depth: 9 } },
  { file: 'MCLockBrokenNobody.cfg', expect: { violation: 'MutexInv', states: 3 } },
  { file: 'MCLockDebugWaits.cfg', expect: { violation: 'NobodyWaits', states: 3 } },
];

/** Each configuration gives its recorded result, unless it is overridden here. */
function faultWith(others: Readonly<Record<string, Partial<CheckResult>>>) {
  const asked: string[] = [];
  const fault = findSpecProblem(configs, (config) => {
    asked.push(config);
    const expected = configs.find(({ file }) => file === config)?.expect;
    const usual =
      expected === undefined || 'violation' in expected
        ? { verdict: 'violation' as const, distinct: 3, generated: 4, depth: 3 }
        : expected;
    const rest = { config, module: 'MCLock', exitCode: 0, seconds: 0, properties: [] };
    return { ...rest, ...usual, ...others[config] };
  });
  return { asked, fault };
}

it('finds nothing if all results are as recorded, and skips broken and large configurations', () => {
  const { asked, fault } = faultWith({});
  expect(fault).toBeUndefined();
  expect(asked).toEqual(['MCLockSmall.cfg', 'MCLock.cfg', 'MCLockDebugWaits.cfg']);
});

it('names the property that the specification alone violates', () => {
  const { fault } = faultWith({
    'MCLockSmall.cfg': { distinct: 11 },
    'MCLock.cfg': { verdict: 'violation', violated: 'MutexInv' },
  });
  expect(fault?.broken).toBe(true);
  expect(fault?.reason).toContain('violates MutexInv in MCLock.cfg');
});

it.each([
  ['has seen every state', { verdict: 'ok' as const }, true],
  ['has seen all runs that are as long', { verdict: 'unknown' as const, depth: 4 }, true],
  ['ended too soon', { verdict: 'unknown' as const, depth: 3 }, false],
])('reports an unreachable state or not, where the search %s', (_, result, broken) => {
  expect(faultWith({ 'MCLockDebugWaits.cfg': result }).fault?.broken ?? false).toBe(broken);
});

it('treats a different count as a change, not as a violation', () => {
  const { fault } = faultWith({ 'MCLockSmall.cfg': { distinct: 11 } });
  expect(fault?.broken).toBe(false);
  expect(fault?.reason).toContain('MCLockSmall.cfg: distinct 11, expected 10');
});
