/** Converts between verdicts and exit codes. */
import { type CheckResult, isAsExpected, type Verdict } from '../../harness/conformance/api.ts';
import { verdictOfExitCode } from '../../harness/tla/api.ts';
import { type ExitCode, exitCodes } from './exit-codes.ts';

/** The verdict that a model checker's exit code stands for. */
export function verdictOf(exitCode: number): Verdict | 'error' {
  if (exitCode === exitCodes.disagreement) return 'violation';
  return exitCode === exitCodes.vacuous ? 'vacuous' : verdictOfExitCode(exitCode);
}

/** The result as `check` and `tlc` report it. An error that a model expects stays its violation. */
export function reported<Result extends CheckResult>(
  result: Result,
): Omit<Result, 'verdict'> & { readonly verdict: Verdict | 'error' } {
  // TLC gives an assumption without a value the code of a false one, but names no violation.
  const hasNoValue = result.exitCode === exitCodes.assumption && result.violated === undefined;
  const isError = hasNoValue || verdictOf(result.exitCode) === 'error';
  return isError && !isAsExpected(result) ? { ...result, verdict: 'error' } : result;
}

/** The default exit code of a verdict. */
export function exitCodeOf(verdict: Verdict): ExitCode {
  switch (verdict) {
    case 'ok':
      return exitCodes.ok;
    case 'violation':
      return exitCodes.safety;
    case 'unknown':
      return exitCodes.unknown;
    case 'vacuous':
      return exitCodes.vacuous;
  }
}

/**
 * 0 for the expected result, the model checker's own code for an unexpected failure, and
 * `disagreement` for a result that differs from the recorded one without being worse.
 */
export function exitCodeOfCheck(result: CheckResult): number {
  if (isAsExpected(result)) return exitCodes.ok;
  const failureExpected = result.expected !== undefined && 'violation' in result.expected;
  if (result.verdict === 'ok') return exitCodes.disagreement;
  if (reported(result).verdict === 'violation' && failureExpected) return exitCodes.disagreement;
  return result.exitCode;
}
