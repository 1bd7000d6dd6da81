/** The result of a soak, as plain JSON data. */
import type { Accounted } from './accounts.ts';
import type { Verdict } from './result.ts';

/** One bound of the model, and the figure that came closest to it. */
export interface SoakBoundResult {
  readonly name: string;
  /** `not measured`: the bound is stated, but no run had a phase in which it applies. */
  readonly status: 'met' | 'violated' | 'waived' | 'not stated' | 'not measured';
  readonly limit?: number;
  readonly measured?: number;
  /** Why the bound is waived. */
  readonly reason?: string;
}

/** One cost at a size n and at 8n. */
export interface SoakGrowth {
  readonly size: string;
  readonly cost: string;
  readonly small: number;
  readonly large: number;
  readonly factor: number;
  /** The largest factor that the exponent allows. */
  readonly limit: number;
}

/** The first violation of one bound or property. */
export interface SoakFailure {
  /**
   * The name of the bound, check or property; `linearizability`, `finalReads`, `growth` or
   * `exception`.
   */
  readonly name: string;
  readonly summary: string;
  /** The run that fails. `--run` repeats it. */
  readonly run: number;
  /** The drawn setting, if the soak has `draw`. */
  readonly setting?: unknown;
  /** The number of events up to the violation. */
  readonly events: number;
  /** The full explanation, in several lines. */
  readonly report: string;
}

/** The result of `soakModel`. */
export interface SoakResult extends Accounted {
  readonly verdict: Verdict;
  readonly seed: number;
  /** The factor on the length of the phases. */
  readonly scale: number;
  readonly runs: number;
  /** Set if only this run was made. */
  readonly run?: number;
  readonly events: number;
  readonly ticks: number;
  readonly operations: number;
  readonly successes: number;
  /**
   * How often each fault took effect under load. For a lasting fault, the number of runs in which
   * it did.
   */
  readonly faults: Readonly<Record<string, number>>;
  readonly bounds: readonly SoakBoundResult[];
  /** Set if growth was checked. */
  readonly growth?: readonly SoakGrowth[];
  /** The properties that were checked beside the bounds. */
  readonly checked: readonly string[];
  /** The model's properties and faults that the soak left out, each with the reason. */
  readonly notChecked: readonly string[];
  /** Why the verdict is `vacuous` or `unknown`. */
  readonly shortfalls: readonly string[];
  readonly failures: readonly SoakFailure[];
  readonly seconds: number;
}
