/**
 * Compares the result of a check with the model's expectation. A changed state count is a finding
 * even if no property is violated: the specification, the engine or the configuration has changed.
 */
import { verdictOfExitCode } from '../../tla/exit-verdict.ts';
import { type CheckResult, type Verdict, worst } from './result.ts';

/** The expected result of a check. */
export type Expected = NonNullable<CheckResult['expected']>;

/** Describes each difference between the result and the expectation. Empty if they match. */
export function differencesFrom(expected: Expected, result: CheckResult): readonly string[] {
  if ('violation' in expected) return differencesFromViolation(expected, result);
  if (result.verdict !== 'ok') {
    return [`${describeFinding(result)}, but no violation is expected`];
  }
  const wanted: Partial<Pick<CheckResult, 'distinct' | 'generated' | 'depth'>> = expected;
  return (['distinct', 'generated', 'depth'] as const)
    .filter((name) => name === 'distinct' || !('onlyDistinct' in expected))
    .filter((name) => result[name] !== wanted[name])
    .map((name) => `${name} ${count(result[name])}, ${recorded(wanted[name])}`);
}

function differencesFromViolation(
  expected: Extract<Expected, { violation: string }>,
  result: CheckResult,
): readonly string[] {
  const error = errorOf(result);
  if (result.verdict !== 'violation' || (error !== undefined && error !== expected.violation)) {
    return [`${describeFinding(result)}, but a violation of ${expected.violation} is expected`];
  }
  const differences: string[] = [];
  if (result.violated !== undefined && result.violated !== expected.violation) {
    differences.push(`violates ${result.violated}, expected ${expected.violation}`);
  }
  const { violated, properties } = result;
  if (
    violated === undefined &&
    !error &&
    properties.length > 0 &&
    !properties.includes(expected.violation)
  )
    differences.push(`violates one of ${properties.join(', ')}, expected ${expected.violation}`);
  if (expected.states !== undefined && result.traceLength !== expected.states) {
    const length = result.traceLength ?? 0;
    differences.push(`counterexample of ${length} states, expected ${expected.states}`);
  }
  return differences;
}

/** An error belongs to no property, so it meets only an expectation that has its own name. */
function errorOf({ verdict, violated, exitCode }: CheckResult): string | undefined {
  if (verdict !== 'violation' || violated !== undefined) return undefined;
  if (exitCode === assertionExitCode) return 'Assert';
  const isError = exitCode === assumptionExitCode || verdictOfExitCode(exitCode) === 'error';
  return isError ? 'Evaluation' : undefined;
}

/** TLC gives an assumption without a value the code of a false one, but names no violation. */
const assumptionExitCode = 10;
const assertionExitCode = 14;

/** `violates TypeOK`, `no violation found` or `could not be checked`. */
export function describeFinding(result: CheckResult): string {
  if (result.verdict === 'ok') return 'no violation found';
  const error = errorOf(result);
  if (error === 'Evaluation') return 'has an evaluation error';
  if (result.verdict === 'violation') return `violates ${result.violated ?? error ?? 'a property'}`;
  return 'could not be checked';
}

/** Adds the expectation, and the differences from it, to a result. */
export function withExpectation(result: CheckResult, expected: Expected | undefined): CheckResult {
  if (expected === undefined) return result;
  return { ...result, expected, differences: differencesFrom(expected, result) };
}

/** Whether the result matches its expectation. Without an expectation, the verdict must be `ok`. */
export function isAsExpected(result: CheckResult): boolean {
  return result.differences === undefined
    ? result.verdict === 'ok'
    : result.differences.length === 0;
}

/**
 * The results that are not as expected, the most telling first: a violation, then a search that
 * ended with another result, and last a search without a verdict.
 */
export function unexpectedResults(results: readonly CheckResult[]): readonly CheckResult[] {
  const rank = ({ verdict, expected }: CheckResult): number => {
    if (verdict === 'unknown') return 2;
    return verdict === 'violation' && !(expected && 'violation' in expected) ? 0 : 1;
  };
  return results.filter((result) => !isAsExpected(result)).sort((a, b) => rank(a) - rank(b));
}

/** A new model, or one that was not type-checked, may lack a count. */
function recorded(value: number | undefined): string {
  return value === undefined ? 'which the model does not record' : `expected ${count(value)}`;
}

/** Formats a number independently of the locale. */
function count(value: number): string {
  return value.toLocaleString('en-US');
}

/**
 * An expected violation is `ok`. An unexpected result is a `violation`, unless its own verdict is
 * `unknown` or `vacuous`.
 */
export function verdictOfChecks(results: readonly CheckResult[]): Verdict {
  return worst(
    results.map((result) => {
      if (isAsExpected(result)) return 'ok';
      return result.verdict === 'ok' ? 'violation' : result.verdict;
    }),
  );
}
