/** Builds the outcome of a check: from the result of its search, or from a reason not to search. */

import type { SearchPlan } from './explore/breadth-first.ts';
import { constantlyFalse, constantView, hasNoInstance } from './explore/constant-formula.ts';
import type { Coverage } from './explore/coverage.ts';
import type { SearchResult } from './explore/search-result.ts';
import type { SimulationStatistics } from './explore/simulation.ts';
import { untakenActions } from './explore/untaken-actions.ts';
import { exitCodeOf, explainViolation, type Violation } from './explore/violation.ts';
import { withoutWrites } from './modules/host.ts';
import type { CheckObserver } from './observer.ts';
import type { WorkerStatistics } from './parallel/threads.ts';
import type { Expr } from './semantics/ir.ts';
import type { Specification } from './specification.ts';
import { brokenAssumption, firstBroken } from './stateless-formulas.ts';
import type { CutOffAction } from './temporal/cut-off.ts';
import { labelTrace, type TraceState, unlabelled } from './trace/label.ts';

export interface Counterexample {
  readonly violation: Violation;
  readonly trace: readonly TraceState[];
  /**
   * For a liveness counterexample: the index of the state that follows the last one, which closes
   * the lasso.
   */
  readonly loop?: number;
}

/**
 * The result of `check`. The verdict is `unknown` if the search was incomplete, and `vacuous` if it
 * tested nothing. `distinct`, `generated` and `depth` are TLC's counts. `exitCode` is TLC's, or 2
 * for `unknown` and 3 for `vacuous`.
 */
export interface CheckOutcome {
  readonly verdict: 'ok' | 'violation' | 'unknown' | 'vacuous';
  readonly exitCode: number;
  readonly distinct: number;
  readonly generated: number;
  readonly depth: number;
  readonly seconds: number;
  readonly properties: readonly string[];
  readonly violation?: Violation;
  readonly trace: readonly TraceState[];
  readonly loop?: number;
  /** With `keepGoing`: every violation, the first one included. */
  readonly counterexamples?: readonly Counterexample[];
  /** Why there is no verdict. */
  readonly limit?: string;
  /** Set if the limit is one of the options, so that more time or memory would give a verdict. */
  readonly overBudget?: true;
  /**
   * Caveats on the verdict, for example that only a part was checked, or that a check was unsound.
   */
  readonly remarks?: readonly string[];
  /**
   * The fair actions that a constraint cuts off, if there are any. Set only by a complete search
   * that checked temporal properties and found no counterexample.
   */
  readonly cutOff?: readonly CutOffAction[];
  /** How often each named action was taken. */
  readonly taken: ReadonlyMap<string, number>;
  /**
   * After a complete search without a violation: the actions that were never taken, if any. Empty
   * for a trace specification.
   */
  readonly neverTaken?: readonly string[];
  readonly coverage?: Coverage;
  readonly simulation?: SimulationStatistics;
  /** With `threads`: how the work was divided. */
  readonly parallel?: WorkerStatistics;
}

export type Untimed = Omit<CheckOutcome, 'seconds'>;

export function nothing(spec: Specification): Omit<Untimed, 'verdict' | 'exitCode'> {
  return {
    distinct: 0,
    generated: 0,
    depth: 1,
    properties: spec.properties,
    trace: [],
    taken: new Map(),
  };
}

export function refuseConstant(spec: Specification): Untimed | undefined {
  const view = constantView(spec);
  const found = view === undefined ? constantlyFalse(spec) : { what: 'VIEW', formula: view };
  if (found === undefined) return undefined;
  const { name, expr } = found.formula;
  const fault = view === undefined ? 'is not TRUE' : 'has the same value';
  const message = `${found.what} ${name} ${fault} whatever the state`;
  const violation: Violation = { kind: 'config', name, message, span: expr.span };
  return { ...nothing(spec), verdict: 'unknown', exitCode: 151, limit: message, violation };
}

/**
 * TLC reports this only at the first step. So an initial state that violates an invariant takes
 * precedence, and without initial states there is no error.
 */
export function refuseEmpty(spec: Specification, next: Expr): Untimed | undefined {
  if (!hasNoInstance(spec, next)) return undefined;
  const message =
    'the next-state relation has no instance: each \\E in it ranges over an empty set';
  const { span } = next;
  const violation: Violation = { kind: 'evaluation', name: 'Evaluation', message, span };
  return { ...nothing(spec), verdict: 'violation', exitCode: 75, violation };
}

export function checkAssumptions(spec: Specification): Untimed | undefined {
  const violation = brokenAssumption(spec);
  const exitCode = violation?.kind === 'evaluation' ? 75 : 10;
  return violation && { ...nothing(spec), verdict: 'violation', exitCode, depth: 0, violation };
}

/** Without a behaviour, an invariant is a constant formula. */
export function withoutBehaviour(spec: Specification): Untimed | undefined {
  const violation = firstBroken(spec, spec.invariants, 'invariant');
  const exitCode = violation?.kind === 'evaluation' ? 75 : 12;
  return violation && { ...nothing(spec), verdict: 'violation', exitCode, violation };
}

/** A POSTCONDITION, `_POSSIBLE` or `_PERIODIC` that failed. */
export function failure(
  violation: Violation,
): Pick<CheckOutcome, 'verdict' | 'exitCode' | 'violation'> {
  return { verdict: 'violation', exitCode: violation.error === undefined ? 10 : 75, violation };
}

function neverTakenIn({ program }: SearchPlan, found: SearchResult): Pick<Untimed, 'neverTaken'> {
  const names = untakenActions(program, found);
  // The specification may have ended the search itself.
  return names.length === 0 || found.queue > 0 ? {} : { neverTaken: [...new Set(names)] };
}

export function describe(
  spec: Specification,
  plan: SearchPlan,
  found: SearchResult,
  options: {
    readonly observer?: CheckObserver | undefined;
    readonly explains?: boolean;
    readonly keepGoing?: boolean;
  },
): Untimed {
  options.observer?.onSearched(found);
  const { distinct, generated, depth } = found;
  const taken = new Map(plan.program.labels.map((label, i) => [label.name, found.taken[i] ?? 0]));
  const common = { distinct, generated, depth, properties: spec.properties, taken };
  const [first] = found.violations;
  if (first === undefined) {
    if (found.limit === undefined)
      return { ...common, ...neverTakenIn(plan, found), verdict: 'ok', exitCode: 0, trace: [] };
    return {
      ...common,
      verdict: 'unknown',
      exitCode: 2,
      trace: [],
      limit: found.limit,
      overBudget: true,
    };
  }
  const { explains = true } = options;
  const all = found.violations.map(
    (each): Counterexample => ({
      violation: withoutWrites(() => explainViolation(spec, each, explains)),
      trace: explains ? labelTrace(spec, each.trace) : each.trace.map(unlabelled),
    }),
  );
  const exitCode = Math.max(...found.violations.map(({ violation }) => exitCodeOf(violation)));
  return {
    ...common,
    verdict: 'violation',
    exitCode,
    ...(all[0] as Counterexample),
    ...(options.keepGoing === true ? { counterexamples: all } : {}),
  };
}
