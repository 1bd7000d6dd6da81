/** The limits of a search on runs and time, and what an `ok` says if time has cut it short. */
import type { Test } from '../options.ts';
import { campaignKey } from './campaign.ts';

const defaultRuns = 2000;
const defaultSchedules = 200_000;
/** With shrinking and confirmation, a check on a database then ends within a minute. */
const databaseSeconds = 30;

interface Progress {
  readonly runs: number;
  readonly hasDatabase: boolean;
  /** The time that does not count towards `millisMax`. */
  readonly uncountedMillis: number;
}

export class Budget {
  /** Set if the default time for a database has ended the search. */
  defaultSeconds: number | undefined;
  readonly remarks: string[] = [];
  readonly #test: Test;
  readonly #start = performance.now();

  constructor(test: Test) {
    this.#test = test;
  }

  /** Whether the search may make another run. */
  allowsMore({ runs, hasDatabase, uncountedMillis }: Progress): boolean {
    const { millisMax, scenario, runs: given } = this.#test;
    const usualRuns = scenario === undefined ? defaultRuns : defaultSchedules;
    const runsMax = given ?? (millisMax === undefined ? usualRuns : Infinity);
    const usedMillis = performance.now() - this.#start;
    if (runs >= runsMax) return false;
    if (millisMax !== undefined) {
      if (usedMillis - uncountedMillis < millisMax) return true;
      this.#remarkOnFewRuns(runs);
      return false;
    }
    if (given !== undefined || !hasDatabase || usedMillis < 1000 * databaseSeconds) return true;
    this.defaultSeconds = databaseSeconds;
    this.remarks.push(
      `The search stopped after ${databaseSeconds} s, at ${runs} of ${runsMax} runs. Set runs or millisMax for more.`,
    );
    return false;
  }

  /** The user of `lockstep fuzz` chooses the time on the command line, and sees the runs there. */
  #remarkOnFewRuns(runs: number): void {
    if (runs >= defaultRuns || Reflect.has(this.#test, campaignKey)) return;
    this.remarks.push(
      `millisMax ended the search after only ${runs} ${runs === 1 ? 'run' : 'runs'}, and a race may need thousands. Raise millisMax, or set runs instead, which does not depend on the load of the machine.`,
    );
  }
}
