/** The work of one process that fuzzes a test of async code, and its outcome, as plain data. */
import type { Result } from '../../concurrent/concurrent.ts';
import type { Progress } from '../../harness/conformance/api.ts';
import type { StoredRuns } from './stored-runs.ts';

export interface TestJob {
  readonly seed: number;
  readonly seconds?: number | undefined;
  /** The limit on steps. */
  readonly events?: number | undefined;
  readonly shrinkSeconds: number;
  readonly jobs: number;
  /** This process's share of the corpus. */
  readonly stored: StoredRuns | undefined;
}

/** What a process reports from time to time. */
export interface TestProgress extends Progress {
  readonly outcome: TestOutcome;
}

export interface TestOutcome {
  readonly result: Result;
  /** What replaces that share, and how many of its runs were repeated. */
  readonly stored?: StoredRuns;
  readonly repeated?: number;
}
