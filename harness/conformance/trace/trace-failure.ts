/** The failure of a trace validation, as plain JSON data. It is part of `ValidateResult` (result.ts). */

/** Why one action cannot explain a rejected line of a trace, from one candidate state. */
export interface RefusedAction {
  /** `Handle(?)`: an argument that was not logged is a question mark. */
  readonly action: string;
  /** Whether this is the action that the line names. */
  readonly logged: boolean;
  /** The first false conjunct and its location. Absent if the action is enabled but leads to a different state. */
  readonly conjunct?: string;
  readonly at?: string;
  /** The two sides of the conjunct, or where the nearest step leads and what was logged: `total = 1, logged 2`. */
  readonly because: readonly string[];
}

/** Why a trace is not a behaviour of the specification. */
export interface TraceFailure {
  /** No behaviour explains this line; or all lines are explained but an invariant or property is false; or evaluation failed. */
  readonly kind: 'rejected' | 'invariant' | 'property' | 'evaluation';
  readonly summary: string;
  readonly story: string;
  /** The line of the trace file. For an invariant or property, the line after which it is false. */
  readonly line: number;
  /** The file of that line, if the trace was made from logs. */
  readonly file?: string;
  readonly name?: string;
  /** The candidate states before this line, closest first, each with the reason why every action fails. */
  readonly frontier?: readonly {
    readonly state: string;
    readonly actions: readonly RefusedAction[];
  }[];
}
