/** The limits of a search on runs and time, and whether time has left it too few runs. */
import { type Doubt, unknown } from '../finding.ts';
import type { Test } from '../options.ts';
import { campaignKey } from './campaign.ts';

const defaultRuns = 2000;
const defaultSchedules = 200_000;
/** With shrinking and confirmation, a check on a database then ends within a minute. */
const databaseSeconds = 30;
/** Fewer runs than this miss even an ordinary race too often to count as a search. */
const runsMin = 50;

interface Progress {
  readonly runs: number;
  readonly hasDatabase: boolean;
  /** The time that does not count towards `millisMax`. */
  readonly uncountedMillis: number;
}

export class Budget {
  /** Set if the default time for a database has ended the search. */
  defaultSeconds: number | undefined;
  #hasRunOutOfTime = false;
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
    if (millisMax !== undefined) this.#hasRunOutOfTime = usedMillis - uncountedMillis >= millisMax;
    else if (given === undefined && hasDatabase && usedMillis >= 1000 * databaseSeconds) {
      this.defaultSeconds = databaseSeconds;
      this.#hasRunOutOfTime = true;
    }
    return !this.#hasRunOutOfTime;
  }

  /** The user of `lockstep fuzz` chooses the time on the command line, and sees the runs there. */
  doubtAfter(runs: number): Doubt | undefined {
    if (!this.#hasRunOutOfTime || runs >= runsMin || Reflect.has(this.#test, campaignKey))
      return undefined;
    const limit = this.defaultSeconds ? `The limit of ${this.defaultSeconds} s` : 'millisMax';
    const text = `${limit} ended the search after only ${runs} ${runs === 1 ? 'run' : 'runs'}. To make enough runs however long they take, replace the limit with the option\nruns: ${runsMin}`;
    return unknown('limit', 'few-runs', text);
  }
}
