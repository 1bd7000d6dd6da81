/** The result of a trace validation, as plain JSON data. */

import type { Verdict } from '../../conformance/result/result.ts';
import type { UnknownCode } from '../../reasons.ts';

/** Why one action cannot explain a rejected line of a trace, from one candidate state. */
export interface RefusedAction {
  /** `Handle(?)`: an argument that was not logged is a question mark. */
  readonly action: string;
  /** Whether this is the action that the line names. */
  readonly logged: boolean;
  /**
   * The first false conjunct and its location. Absent if the action is enabled but leads to a
   * different state.
   */
  readonly conjunct?: string;
  readonly at?: string;
  /**
   * The two sides of the conjunct, or where the nearest step leads and what was logged:
   * `total = 1, logged 2`.
   */
  readonly because: readonly string[];
}

/** Why a trace is not a behaviour of the specification. */
export interface TraceFailure {
  /**
   * No behaviour explains this line; or all lines are explained but an invariant or property is
   * false; or evaluation failed.
   */
  readonly kind: 'rejected' | 'invariant' | 'property' | 'evaluation';
  readonly summary: string;
  readonly story: string;
  /** The line of the trace file. For an invariant or property, the line after which it is false. */
  readonly line: number;
  /** The file of that line, if the trace was made from logs. */
  readonly file?: string;
  readonly name?: string;
  /**
   * The candidate states before this line, closest first, each with the reason why every action
   * fails.
   */
  readonly frontier?: readonly {
    readonly state: string;
    readonly actions: readonly RefusedAction[];
  }[];
}

/** The result of validating a recorded trace against a specification. */
export interface ValidateResult {
  /**
   * `vacuous`: no line constrains anything. `unknown`: a limit was reached, or an unread line could
   * matter.
   */
  readonly verdict: Verdict;
  /** For `unknown`, unless the trace itself is in doubt: the code of the reason. */
  readonly reasonCode?: UnknownCode;
  readonly seconds: number;
  readonly module: string;
  readonly events: number;
  /** The longest prefix, in events, that is a behaviour of the specification. */
  readonly explained: number;
  /** The number of (position, state) pairs explored, and the largest number at one position. */
  readonly states: number;
  readonly widest: number;
  /**
   * The number of pairs on the behaviours found to explain the whole trace. Beyond 50,000 pairs it
   * may include dead ends that showed late.
   */
  readonly surviving: number;
  /** The number of unlogged steps in the first behaviour found. */
  readonly unlogged: number;
  readonly invariants: readonly string[];
  /** The properties whose conditions on initial states and steps were checked. */
  readonly properties: readonly string[];
  /** What the configuration requires and the verdict does not cover, such as `PROPERTY Live`. */
  readonly unchecked: readonly string[];
  /** How often each action is taken in that behaviour. */
  readonly actions: Readonly<Record<string, number>>;
  /**
   * What may bear on the verdict: skipped lines, time that runs backwards, another order that
   * fails.
   */
  readonly remarks?: readonly string[];
  readonly error?: string;
  readonly failure?: TraceFailure;
  /** With `unknown`: where the search got stuck, which may or may not be a violation. */
  readonly suspect?: TraceFailure;
}
