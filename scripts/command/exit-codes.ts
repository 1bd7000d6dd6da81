/**
 * The exit codes of all commands. Codes 10 to 153 are TLC's (tlc2.output.EC.ExitStatus of release
 * 1.7.4), so that scripts written for TLC keep working. 64 to 70 are BSD's sysexits, 130 is the
 * shell's, and 2 to 4 are Lockstep's own.
 */
import { undecidedExitCodes } from '../../harness/reasons.ts';

export const exitCodes = {
  ok: 0,
  /** A budget ran out before there was a verdict. */
  unknown: undecidedExitCodes.unknown,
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
  interrupted: undecidedExitCodes.interrupted,
  parse: 150,
  config: 151,
  stateSpaceTooLarge: 152,
  system: 153,
  /** TLC's code for a failure that has no more specific code. */
  tlcError: 255,
} as const;

export type ExitCode = (typeof exitCodes)[keyof typeof exitCodes];
