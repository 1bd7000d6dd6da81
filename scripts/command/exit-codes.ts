/**
 * The exit codes of all commands. Codes 10 to 153 are TLC's (tlc2.output.EC.ExitStatus of release
 * 1.7.4), so that scripts written for TLC keep working. 64 to 70 are BSD's sysexits, 130 is the
 * shell's, and 2 to 4 are Lockstep's own. No other file defines an exit code.
 */
import { type CheckResult, isAsExpected, type Verdict } from '../../harness/conformance/api.ts';
import { verdictOfExitCode } from '../../harness/tla/api.ts';

export const exitCodes = {
  ok: 0,
  /** A budget ran out before there was a verdict. */
  unknown: 2,
  /** No violation was found, but too little was tested for that to be evidence. */
  vacuous: 3,
  /** Two results differ: TLC's and the engine's, or a result and the one recorded in the model. */
  disagreement: 4,
  assumption: 10,
  deadlock: 11,
  safety: 12,
  liveness: 13,
  assertion: 14,
  usage: 64,
  noInput: 66,
  /** Java or tla2tools.jar is not available, or a tested system did not start. */
  unavailable: 69,
  /** A bug in Lockstep. */
  internal: 70,
  evaluation: 75,
  invariantEvaluation: 76,
  livenessEvaluation: 77,
  /** Ctrl-C, by shell convention. */
  interrupted: 130,
  parse: 150,
  config: 151,
  stateSpaceTooLarge: 152,
  system: 153,
  /** TLC's code for a failure that has no more specific code. */
  tlcError: 255,
} as const;

export type ExitCode = (typeof exitCodes)[keyof typeof exitCodes];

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
  if (result.verdict === 'violation' && failureExpected) return exitCodes.disagreement;
  return result.exitCode;
}
