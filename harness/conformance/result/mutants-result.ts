/** The results of mutation testing, as plain JSON data like those of result.ts. */

import type { Failure, Verdict } from './result.ts';
import type { Place } from './scene.ts';

/** The result for one named mutant: in the code, in the specification, or in both. */
export interface MutantResult {
  readonly name: string;
  readonly source: string;
  readonly code?: {
    readonly killed: boolean;
    /**
     * The check that killed it: `step ReceiveCommit`, `invariant Consistent`, `linearizability`,
     * `refine`.
     */
    readonly killedBy?: string;
    /** The search or the scenario that found it, as a hint for the next run. */
    readonly shownBy?: string | number;
    /** How many histories it took, the killing one included. */
    readonly histories: number;
    /** Length of the shortest event list found that shows it. */
    readonly events?: number;
    readonly seconds: number;
    /** Why it could not be checked, such as a patch that does not apply. */
    readonly error?: string;
    /** The patch no longer applies. Only `lockstep mutants` fails for that. */
    readonly outdated?: true;
    /** The mutant has survived because no check ever ran the patched code. */
    readonly unreached?: true;
  };
  readonly spec?: {
    readonly config: string;
    readonly killed: boolean;
    readonly killedBy?: string;
    readonly expected: string;
    readonly error?: string;
  };
}

/**
 * The result of mutation testing: whether the checks detect each of the model's deliberate bugs.
 */
export interface MutantsResult {
  /** `vacuous` if a mutant survives, because the checks would miss that bug. */
  readonly verdict: Verdict;
  readonly seconds: number;
  readonly killed: number;
  readonly total: number;
  readonly mutants: readonly MutantResult[];
  /** The automatically generated mutants: a sample, or all of them. */
  readonly automatic?: AutomaticResult;
  /** No mutant was tried, because another part found a violation. */
  readonly skipped?: true;
}

/**
 * The result for an automatic mutant.
 *
 * - `killed`: a check failed.
 * - `timed out`: a loop does not terminate, which also counts as detected.
 * - `stillborn`: it does not parse, type-check or compile, and is not counted.
 * - `equivalent`: the model explains why it is not a bug, or it changes only the duration of
 *   timers.
 * - `survived`: a gap in the checks, or an equivalent mutant that is not listed yet.
 */
export type AutomaticStatus = 'killed' | 'survived' | 'equivalent' | 'timed out' | 'stillborn';

/** One small change of the code or of the specification, made by an operator. */
export interface AutomaticMutant {
  /** Identifies the mutant independently of line numbers: `client.ts retry: a => b`. */
  readonly key: string;
  readonly side: 'code' | 'spec';
  readonly operator: string;
  readonly at: Place;
  readonly status: AutomaticStatus;
  readonly killedBy?: string;
  /** Length of the list of events that shows it; not shrunk. */
  readonly events?: number;
  /** The reason for the status `equivalent`, `stillborn` or `survived`. */
  readonly reason?: string;
  readonly seconds: number;
}

export interface AutomaticResult {
  /** `vacuous`: too few are killed. */
  readonly verdict: Verdict;
  /** The model's `mutationScore` is `reported`, so the score does not affect the verdict. */
  readonly onlyReported?: true;
  readonly seconds: number;
  readonly seed: number;
  /** The number of mutants generated for each side. `mutants` has those that were tried. */
  readonly generated: { readonly code: number; readonly spec: number };
  readonly mutants: readonly AutomaticMutant[];
  /** Entries of the model's `equivalents` that name no mutant, or a mutant that is killed. */
  readonly misjudged: readonly string[];
  /** How many of `mutants` an earlier run checked. `seconds` includes their time. */
  readonly cached?: number;
  /**
   * A history that was found with a mutant, and that the unmutated code fails too. It decides the
   * verdict.
   */
  readonly failure?: Failure;
}
