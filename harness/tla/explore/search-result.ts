/** What a search reports, while it runs and when it has ended. */
import type { EvaluationError } from '../diagnostic.ts';
import type { Parents } from './parents.ts';
import type { StateTable } from './state-table.ts';

/** The phase in which an evaluation error occurred. */
/** `outside`: checking an invariant on a state that the constraints exclude. */
export type Phase = 'initial' | 'step' | 'constraint' | 'invariant' | 'outside' | 'property';

export interface SearchProgress {
  readonly distinct: number;
  readonly generated: number;
  /** The level of the state that is being expanded. */
  readonly depth: number;
  /** The level under a prime, where that is not `depth`. */
  readonly nextDepth?: number;
  /** The level of the deepest state found, where that is not `depth`. */
  readonly diameter?: number;
  /** The number of initial states that were generated. */
  readonly initial?: number;
  readonly queue: number;
  readonly seconds: number;
}

export type SearchViolation =
  | { readonly kind: 'invariant' | 'initialProperty'; readonly name: string }
  | { readonly kind: 'actionProperty'; readonly name: string }
  | { readonly kind: 'deadlock' }
  | {
      readonly kind: 'evaluation';
      readonly error: EvaluationError;
      readonly phase: Phase;
      /** At the initial states; there is no state before `target`. */
      readonly atStart: boolean;
      readonly target: Int32Array;
    };

/** A violation with its trace: rows of codes from an initial state. */
export interface FoundViolation {
  readonly violation: SearchViolation;
  readonly trace: readonly Int32Array[];
}

export interface SearchResult {
  readonly distinct: number;
  readonly generated: number;
  readonly depth: number;
  /** Why the search ended before all states were seen; undefined if it did not. */
  readonly limit: string | undefined;
  /** The first violation, with rows of codes from an initial state to it. */
  readonly violation: SearchViolation | undefined;
  readonly trace: readonly Int32Array[];
  /** All violations, in order of discovery. */
  readonly violations: readonly FoundViolation[];
  readonly queue: number;
  /** TLC's queue lacks the state that was being expanded, and a successor that failed a check. */
  readonly tlcQueue?: number;
  /**
   * How many of the first rows contain all expanded states, where that is not `distinct - queue`.
   */
  readonly prefix?: number;
  readonly table: StateTable;
  /** Absent in a simulation. */
  readonly parents?: Parents;
  /** How many of the first rows are initial states. */
  readonly initialStates: number;
  /**
   * How often each label of the program was taken, by label; the last entry counts steps without a
   * name.
   */
  readonly taken: readonly number[];
  /** How many of those steps reached a new state. */
  readonly fresh: readonly number[];
  readonly bytes: number;
}
