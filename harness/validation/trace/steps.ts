/**
 * The successors of one state under one line of a trace: steps of the logged actions, with the
 * logged arguments, that match the logged state. The spec fills in what the line leaves open.
 */

import { allowedSuccessors, isAllowed } from '../../conformance/mapping/allowed-steps.ts';
import { EvaluationError, orError } from '../../tla/diagnostic.ts';
import type { Spec, State } from '../../tla/spec.ts';
import type { Value } from '../../tla/values/value.ts';
import { agrees, isWholeState, withLogged } from './logged.ts';
import type { LoggedAction, Trace, TraceEvent } from './trace.ts';

export function unknownArguments(spec: Spec, name: string): readonly undefined[] {
  return Array.from(spec.actions.get(name)?.parameters ?? [], () => undefined);
}

/** An action with the arguments of the trace, or the spec's own where the trace has none. */
export interface TakenAction {
  readonly name: string;
  readonly args: readonly Value[];
}

export interface Taken {
  readonly state: State;
  /** Empty: a stutter. */
  readonly by: readonly TakenAction[];
  /** The states between the actions, if there are several. */
  readonly via?: readonly State[];
}

/** Every state that the event can lead to from `before`, consistent with the trace. */
export function stepsOf(
  spec: Spec,
  trace: Trace,
  event: TraceEvent,
  before: State,
): readonly Taken[] {
  if (!agrees(event.before, before, before)) return [];
  const found = orError(() => generatedSteps(spec, trace, event, before));
  if (!(found instanceof EvaluationError)) return found;
  // An action may choose from an infinite set, as in `until' \in Nat`. An observed state can still
  // be tested.
  const isKnown = trace.isObserved === true && isWholeState(spec, event.after);
  const state = isKnown ? withLogged(event.after, before) : undefined;
  const { actions = [] } = event;
  if (state === undefined || actions.length > 1) throw found;
  if (actions.length === 0 && state.every((value, i) => value === before[i]))
    return [{ state, by: [] }];
  if (!spec.isNext(before, state)) return [];
  const any = spec.steps.map((name) => ({ name, args: unknownArguments(spec, name) }));
  const taken = (actions.length > 0 ? actions : any).find((one) =>
    isStepOf(spec, one, before, state),
  );
  if (taken === undefined && actions.length === 0) throw found;
  if (taken === undefined) return [];
  return [{ state, by: [{ name: taken.name, args: isComplete(taken.args) ? taken.args : [] }] }];
}

/**
 * Whether the action leads from one state to the other. The step is tested if the successors cannot
 * be generated.
 */
export function isStepOf(spec: Spec, action: LoggedAction, from: State, to: State): boolean {
  const steps = orError(() => take(spec, action, from));
  if (!(steps instanceof EvaluationError))
    return steps.some(({ state }) => state.every((value, i) => value === to[i]));
  const { name, args } = action;
  if (isComplete(args)) return isAllowed(spec, { name, args }, from, to);
  if (!spec.steps.includes(name)) throw steps;
  return spec.explainInferred(name, args, from, to) === undefined;
}

function generatedSteps(
  spec: Spec,
  trace: Trace,
  event: TraceEvent,
  before: State,
): readonly Taken[] {
  const fits = fitting(trace, event, before);
  const { actions } = event;
  if (actions === undefined) {
    const wanted = trace.isObserved ? withLogged(event.after, before) : undefined;
    const changed = wanted?.flatMap((value, i) => (value === before[i] ? [] : [i]));
    const steps = changed ? spec.successorsChanging(before, changed) : spec.successors(before);
    const any = steps.map(({ action, args, state }) => ({
      state,
      by: [{ name: action, args }],
    }));
    return [{ state: before, by: [] }, ...any].filter(({ state }) => fits(state));
  }
  const [first] = actions;
  if (first === undefined) return fits(before) ? [{ state: before, by: [] }] : [];
  const exact = exactAfter(trace, event, before);
  let frontier: readonly Taken[] = [{ state: before, by: [] }];
  for (const [index, action] of actions.entries()) {
    const isLast = index === actions.length - 1;
    frontier = frontier.flatMap((from) => {
      const next = isLast
        ? lastSteps(spec, action, from.state, exact, fits)
        : take(spec, action, from.state);
      return from.by.length === 0
        ? next
        : next.map(({ state, by }) => ({
            state,
            by: [...from.by, ...by],
            via: [...(from.via ?? []), from.state],
          }));
    });
  }
  return frontier;
}

/**
 * If the trace determines the next state, test that one step instead of generating all successors.
 */
function lastSteps(
  spec: Spec,
  action: LoggedAction,
  from: State,
  exact: State | undefined | 'open',
  fits: (state: State) => boolean,
): readonly Taken[] {
  if (exact === undefined) return [];
  if (exact !== 'open' && isComplete(action.args)) {
    const isStep = isAllowed(spec, action as TakenAction, from, exact);
    return isStep ? [{ state: exact, by: [action as TakenAction] }] : [];
  }
  return take(spec, action, from).filter(({ state }) => fits(state));
}

export function take(spec: Spec, { name, args }: LoggedAction, from: State): readonly Taken[] {
  if (isComplete(args)) {
    const by = [{ name, args }];
    return allowedSuccessors(spec, { name, args }, from).map((state) => ({ state, by }));
  }
  return spec.inferredSuccessors(name, args, from).map((found) => ({
    state: found.state,
    by: [{ name, args: found.args }],
  }));
}

function isComplete(args: readonly (Value | undefined)[]): args is readonly Value[] {
  return !args.includes(undefined);
}

/**
 * The next state, if the trace determines it: unmentioned state is unchanged, and no variable is
 * hidden.
 */
export function exactAfter(
  trace: Trace,
  event: TraceEvent,
  before: State,
): State | undefined | 'open' {
  if (trace.header.unmentioned !== 'unchanged' || trace.hidden.includes(true)) return 'open';
  return withLogged(event.after, before);
}

/** A predicate for the states that match the trace after the event. */
function fitting(trace: Trace, event: TraceEvent, before: State): (after: State) => boolean {
  if (trace.header.unmentioned !== 'unchanged')
    return (after) => agrees(event.after, before, after);
  const wanted = withLogged(event.after, before);
  if (wanted === undefined) return () => false;
  return (after) =>
    agrees(event.after, before, after) &&
    after.every((value, i) => value === wanted[i] || trace.hidden[i] === true);
}
