/**
 * The spec's steps for an action that the mapping names. An argument that the mapping leaves open
 * is inferred from the values that Next allows, and the result includes it.
 */

import { EvaluationError, orError } from '../../tla/diagnostic.ts';
import type { Falsehood, Spec, State } from '../../tla/spec.ts';
import {
  allowedSuccessors,
  isAllowed,
  uncut,
  whyDisabled,
  whyNotAllowed,
} from './allowed-steps.ts';
import type { NamedAction } from './dictionary.ts';
import type { Allowed, Forbidden } from './explained.ts';

export interface Step {
  /** The action with all its arguments. */
  readonly action: NamedAction;
  readonly state: State;
}

/** Throws SuccessorLimitError if there are `limit` steps or more. */
export function stepsOf(
  spec: Spec,
  action: NamedAction,
  from: State,
  limit?: number,
): readonly Step[] {
  const { name, open } = action;
  return open === undefined
    ? allowedSuccessors(spec, action, from, limit).map((state) => ({ action, state }))
    : uncut(spec.inferredSuccessors(name, open, from, limit), name, limit).map((found) => ({
        action: { name, args: found.args, key: action.key },
        state: found.state,
      }));
}

/**
 * Returns the action with all its arguments if it leads from `from` to `to`. Values are interned,
 * so `===` compares them.
 */
export function takenBetween(
  spec: Spec,
  action: NamedAction,
  from: State,
  to: State,
): NamedAction | undefined {
  if (action.open === undefined) return isAllowed(spec, action, from, to) ? action : undefined;
  const isThere = ({ state }: Step) => state.every((value, i) => value === to[i]);
  return stepsOf(spec, action, from).find(isThere)?.action;
}

/**
 * Explains why the step is not allowed. With `mustReachTo`, the action has to lead to `to`.
 * Otherwise further actions follow, so any result would do, and the action must have been disabled.
 */
export function whyNotBetween(
  spec: Spec,
  action: NamedAction,
  {
    from,
    to,
    mustReachTo,
  }: { readonly from: State; readonly to: State; readonly mustReachTo: boolean },
): Falsehood | undefined {
  if (action.open !== undefined) return spec.explainInferred(action.name, action.open, from, to);
  return (mustReachTo ? whyNotAllowed : whyDisabled)(spec, action, from, to);
}

/**
 * Finds the action at fault in a sequence that does not end in `after`. That is the last action
 * that changed a variable whose final value is wrong. `to` is the result of that action, with the
 * wrong values that it wrote replaced by those of `after`. Returns undefined if the action at fault
 * ends the sequence, or if some action does not have exactly one result.
 */
export function earlierCause(
  spec: Spec,
  actions: readonly NamedAction[],
  before: State,
  after: State,
): { readonly failing: number; readonly from: State; readonly to: State } | undefined {
  if (actions.length < 2) return undefined;
  const path = [before];
  for (const action of actions) {
    const steps = orError(() => stepsOf(spec, action, path.at(-1) as State));
    if (steps instanceof EvaluationError || steps.length !== 1) return undefined;
    path.push((steps[0] as Step).state);
  }
  const wrongVariables = [...after.keys()].filter((i) => after[i] !== path.at(-1)?.[i]);
  const wrongVariablesChangedBy = (at: number): readonly number[] =>
    wrongVariables.filter((i) => path[at]?.[i] !== path[at + 1]?.[i]);
  const failing = actions.findLastIndex((_, at) => wrongVariablesChangedBy(at).length > 0);
  if (failing < 0 || failing === actions.length - 1) return undefined;
  const to = after.map((value, i) =>
    wrongVariablesChangedBy(failing).includes(i) ? value : path[failing + 1]![i]!,
  );
  return { failing, from: path[failing] as State, to };
}

/** The first of these steps that violates an action property, `[][A]_v`, of the configuration. */
export function brokenProperty(
  spec: Spec,
  { actions, path }: Pick<Allowed, 'actions' | 'path'>,
): Forbidden | undefined {
  for (const failing of actions.keys()) {
    const from = path[failing] as State;
    const to = path[failing + 1] as State;
    const name = spec.violatedStep(from, to);
    if (name === undefined) continue;
    const before = path[0] as State;
    const after = path.at(-1) as State;
    return { kind: 'forbidden', actions, failing, from, before, after, broken: { name, to } };
  }
  return undefined;
}
