/**
 * The rules for the configurations of a bundled protocol, whose specification a reader is meant to
 * edit. Only the properties decide the verdict, and an edit cannot make a search run for ever.
 */
import { differencesFrom, type Expected, isAsExpected } from './expectation.ts';
import type { CheckResult } from './result.ts';

/**
 * Turns the differences into `changedCounts` if the result is the expected one in all else. Marks
 * a search that has reached its `statesMax`.
 */
export function withCountsAsRemarks(result: CheckResult, statesMax = Infinity): CheckResult {
  if (result.overBudget && result.distinct > statesMax) return { ...result, outgrown: true };
  const { expected, differences = [] } = result;
  if (expected === undefined || differences.length === 0) return result;
  const hasExpectedVerdict =
    'violation' in expected
      ? result.violated !== undefined &&
        differencesFrom({ violation: expected.violation }, result).length === 0
      : result.verdict === 'ok';
  return hasExpectedVerdict ? { ...result, differences: [], changedCounts: differences } : result;
}

/** No counts are recorded for an expected violation. All but the large ones need fewer states. */
const violationStates = 25_000;

/**
 * The most states that the search of a configuration may find: several times what it needed before
 * the edit. `earlier` has the results of the protocol's other configurations. Once one of them has
 * failed, the search gets less room, because it can no longer make the verdict `ok`.
 */
export function statesMaxOf(
  config: string,
  expected: Expected | undefined,
  earlier: readonly CheckResult[],
): number | undefined {
  if (expected === undefined) return undefined;
  const hasFailed = !earlier.every(isAsExpected);
  if ('violation' in expected) {
    if (hasFailed) return violationStates;
    return config.endsWith('Large.cfg') ? undefined : 4 * violationStates;
  }
  // A new configuration has no counts until they are recorded.
  if (expected.distinct === undefined) return hasFailed ? violationStates : undefined;
  return hasFailed ? 2 * expected.distinct + 2_000 : 4 * expected.distinct + 20_000;
}
