/** The verdict that each of TLC's exit codes stands for. The engine uses the same codes. */

/** `error`: the specification could not be read or evaluated, so no property was decided. */
export type ExitVerdict = 'ok' | 'violation' | 'error' | 'unknown';

const codes: Readonly<Record<Exclude<ExitVerdict, 'unknown'>, readonly number[]>> = {
  ok: [0],
  violation: [10, 11, 12, 13],
  error: [14, 75, 76, 77, 150, 151, 255],
};

/** Any other code, such as that of a full memory, is `unknown`. */
export function verdictOfExitCode(exitCode: number): ExitVerdict {
  const verdicts = ['ok', 'violation', 'error'] as const;
  return verdicts.find((verdict) => codes[verdict].includes(exitCode)) ?? 'unknown';
}
