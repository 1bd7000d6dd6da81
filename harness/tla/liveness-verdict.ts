/**
 * Checks temporal properties on a state graph, and reports a fair counterexample or why there is no
 * verdict.
 */
import { evaluationFailure } from './diagnostic.ts';
import { type Limits, limitBehind, OverLimit, overLimit } from './explore/limits.ts';
import { because, type Violation } from './explore/violation.ts';
import { type Host, host, repeating, withHost } from './modules/host.ts';
import { place } from './report.ts';
import { changesDuringSearch, type Recording } from './run-host.ts';
import type { Specification } from './specification.ts';
import { AutomatonTooLarge } from './temporal/automaton.ts';
import { type CutOffAction, cutOffActions } from './temporal/cut-off.ts';
import type { Watch } from './temporal/graph.ts';
import {
  checkLiveness,
  type Found,
  type LivenessPlan,
  type LivenessViolation,
} from './temporal/liveness.ts';
import { refuseMerged } from './temporal/merging.ts';
import { refuseRandom } from './temporal/random-values.ts';
import { labelTrace, type TraceState } from './trace/label.ts';

export interface LivenessOptions extends Limits {
  readonly unsound?: boolean;
  /** Since the search began. */
  readonly milliseconds: () => number;
}

/** The fields of the outcome that liveness checking overrides. */
export interface LivenessFinding {
  readonly verdict: 'violation' | 'unknown' | 'vacuous';
  readonly exitCode: number;
  readonly violation?: Violation;
  readonly trace?: readonly TraceState[];
  readonly loop?: number;
  readonly limit?: string;
  readonly overBudget?: true;
  readonly remarks?: readonly string[];
}

/** A search result, with the data that liveness checking needs. */
export interface Searched extends Found {
  readonly bytes: number;
  /** Absent for a simulation, and where the specification never calls TLCGet. */
  readonly recording?: Recording | undefined;
}

/** Thrown if a formula calls TLCGet and the value that TLC would return is unknown. */
class UnknownAnswer extends Error {}

/** Undefined if everything holds. */
export function livenessVerdict(
  spec: Specification,
  plan: LivenessPlan,
  found: Searched,
  options: LivenessOptions,
): LivenessFinding | undefined {
  const refusal = (limit: string | undefined): LivenessFinding | undefined =>
    limit === undefined || options.unsound === true
      ? undefined
      : { verdict: 'unknown', exitCode: 2, limit };
  const merging = found.table.hasMerged ? refuseMerged(spec) : undefined;
  // Steps that the search did not record would be drawn again.
  const redrawn = found.steps === undefined ? refuseRandom(spec, 'steps') : undefined;
  const refused = refusal(merging ?? redrawn ?? refuseRandom(spec, 'formulas'));
  if (refused !== undefined) return refused;
  const finding = repeating(() => searchForCounterexample(spec, plan, found, options));
  const passes =
    found.prefix === undefined && (finding === undefined || finding.verdict === 'vacuous');
  return (passes ? refusal(refuseRandom(spec, 'steps')) : undefined) ?? finding;
}

/**
 * The fields of the outcome that name the fair actions which a constraint cuts off, after a
 * complete search that found no counterexample. They never change the verdict.
 */
export function cutOffFinding(
  spec: Specification,
  plan: LivenessPlan,
  found: Searched,
  options: LivenessOptions,
): { readonly cutOff?: readonly CutOffAction[]; readonly remarks?: readonly string[] } {
  const { get, onState } = recordedAnswers(found.recording);
  try {
    const cutOff = repeating(() =>
      withHost({ get }, () =>
        cutOffActions(spec, plan, { ...found, onState }, watchOf(found, options)),
      ),
    );
    return cutOff.length === 0 ? {} : { cutOff, remarks: cutOff.map(remarkOnCutOff) };
  } catch (thrown) {
    const why =
      thrown instanceof UnknownAnswer
        ? 'it depends on TLCGet'
        : (limitBehind(thrown) ?? evaluationFailure(thrown).message);
    return { remarks: [`it is not known whether a constraint cuts off a fair action: ${why}`] };
  }
}

function remarkOnCutOff({ constraint, fairness, span }: CutOffAction): string {
  return `the constraint ${constraint} cuts off ${fairness} at ${place(span)}: in some state it removes every step of that action, so temporal properties were not checked on behaviours that end there. Put the bound into the action's guard`;
}

function watchOf(found: Searched, options: LivenessOptions): Watch {
  return (bytes, what) => {
    const limit = overLimit(found.bytes + bytes, options, options.milliseconds());
    if (limit !== undefined)
      throw new OverLimit(`${limit} while checking temporal properties, ${what()}`);
  };
}

/**
 * TLCGet for formulas that are evaluated after the search, on the state that `onState` was last
 * given.
 */
function recordedAnswers(
  recording: Recording | undefined,
): Pick<Host, 'get'> & Required<Pick<Found, 'onState'>> {
  const { get } = host();
  let current: number | undefined;
  return {
    onState: (row) => {
      current = row;
    },
    get(register) {
      if (!changesDuringSearch(register)) return get(register);
      if (recording !== undefined && current !== undefined)
        return recording.getAt(current, register);
      throw new UnknownAnswer(
        `temporal properties cannot be checked: the value of TLCGet(${JSON.stringify(register)}) in each state is known only in an exhaustive search that merges no states`,
      );
    },
  };
}

function searchForCounterexample(
  spec: Specification,
  plan: LivenessPlan,
  found: Searched,
  options: LivenessOptions,
): LivenessFinding | undefined {
  const { get, onState } = recordedAnswers(found.recording);
  const watch = watchOf(found, options);
  try {
    const result = withHost({ get }, () => checkLiveness(spec, plan, { ...found, onState }, watch));
    if (result.kind === 'ok') return undefined;
    if (result.kind === 'merged') return merged(result.name);
    return result.kind === 'vacuous' ? vacuous(spec) : violated(spec, result.violation);
  } catch (thrown) {
    if (thrown instanceof UnknownAnswer || thrown instanceof AutomatonTooLarge)
      return { verdict: 'unknown', exitCode: 2, limit: thrown.message };
    const limit = limitBehind(thrown);
    if (limit !== undefined) return { verdict: 'unknown', exitCode: 2, limit, overBudget: true };
    const error = evaluationFailure(thrown);
    const violation: Violation = {
      kind: 'evaluation',
      name: 'Evaluation',
      message: error.message,
      error,
    };
    return { verdict: 'violation', exitCode: 255, violation, trace: [] };
  }
}

function violated(spec: Specification, { name, states, loop }: LivenessViolation): LivenessFinding {
  const formula = spec.liveness.find((each) => each.name === name);
  const message = `Temporal property ${name} is violated`;
  return {
    verdict: 'violation',
    exitCode: 13,
    violation: { kind: 'liveness', name, message, ...because(undefined, formula?.expr.span) },
    trace: labelTrace(spec, states),
    loop,
  };
}

function merged(name: string): LivenessFinding {
  const limit = `the counterexample to ${name} goes through merged states: no behaviour was found along it that violates ${name}`;
  return { verdict: 'unknown', exitCode: 2, limit };
}

function vacuous(spec: Specification): LivenessFinding {
  const names = [...new Set(spec.liveness.map(({ name }) => name))].join(', ');
  const remark = `no behaviour is fair: ${names} holds vacuously`;
  return { verdict: 'vacuous', exitCode: 3, remarks: [remark] };
}
