/** The result of checking a history, in the form that `judge` and `test-drive` print. */
import type { Verdict } from '../../harness/conformance/api.ts';
import { flagOf } from '../command/ignored-flags.ts';

export interface HistoryReport {
  readonly verdict: Verdict;
  /** The fields of `--json`, other than `verdict` and `exitCode`. */
  data(): object;
  /** The lines before the verdict. */
  explanation(): readonly string[];
  /** The text after the verdict, on its line. */
  readonly summary: string;
  /** The page that shows the violation, if it can be drawn. */
  page?(): string | undefined;
  /** The options of `judge` that repeat the check. */
  readonly flags: readonly string[];
}

/**
 * Missing operations can hide a violation, and a missing write can cause one, so either verdict
 * becomes `unknown`.
 */
export function withGaps<Report extends HistoryReport>(
  report: Report,
  gaps: readonly string[],
): Report {
  if (gaps.length === 0) return report;
  const reason = [...gaps, `The rest of the history gives the verdict ${report.verdict}.`].join(
    '\n',
  );
  return undecided(report, reason);
}

/** Adds what the verdict assumes. */
export function withRemarks<Report extends HistoryReport>(
  report: Report,
  remarks: readonly string[],
): Report {
  if (remarks.length === 0) return report;
  return {
    ...report,
    data: () => ({ ...report.data(), remarks }),
    explanation: () => [...report.explanation(), ...remarks],
  };
}

export function undecided<Report extends HistoryReport>(report: Report, reason: string): Report {
  return {
    ...report,
    verdict: 'unknown',
    data: () => ({ ...report.data(), strongest: null, weakestViolated: null, reason }),
    explanation: () => [...report.explanation(), reason],
  };
}

/** The named options that are set, as words of a command line. */
export function flagsOf<Options extends object>(
  options: Options,
  names: readonly (keyof Options & string)[],
): string[] {
  return names.flatMap((name) => {
    const value = options[name];
    if (value === undefined || value === false) return [];
    const flag = flagOf(name, value);
    return value === true ? [flag] : [flag, String(value)];
  });
}
