/**
 * The result of `lockstep fuzz` and of that part of `verify`, as `--json` prints it: the rounds of
 * all processes together.
 */
import type { Accounted } from './accounts.ts';
import type { Failure, Verdict } from './result.ts';

export interface FuzzCounts {
  /** All runs, and those among them with every check of replay. */
  runs: number;
  checkedRuns: number;
  /** The further runs whose steps were compared with the specification, without settling. */
  comparedRuns: number;
  events: number;
  /** The client operations that have completed. */
  operations: number;
  /** The checked runs whose result is unknown, because a checker reached its limit. */
  unjudged: number;
  /** The walks that a cheap check found suspect, and whose checked run passed. */
  unconfirmed: number;
}

export function noCounts(): FuzzCounts {
  return {
    runs: 0,
    checkedRuns: 0,
    comparedRuns: 0,
    events: 0,
    operations: 0,
    unjudged: 0,
    unconfirmed: 0,
  };
}

export interface FuzzResult extends Readonly<FuzzCounts>, Accounted {
  readonly verdict: Verdict;
  readonly seed: number;
  /** The time of the longest search, without loading and shrinking. */
  readonly seconds: number;
  readonly specification: boolean;
  /** False if the fixed scope allows only the random histories of replay. */
  readonly guided: boolean;
  /**
   * The number of distinct abstract states, and the second at which the last of them was first
   * reached.
   */
  readonly states: number;
  readonly lastNewStateAt: number;
  /** The abstract states that were first reached in the second half of the events. */
  readonly lateStates: number;
  /** The reasons for the verdict `vacuous` or `unknown`. */
  readonly shortfalls: readonly string[];
  readonly failure?: Failure;
}
