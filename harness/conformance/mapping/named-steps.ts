/**
 * The spec's steps for an action that the mapping names. An argument that the mapping leaves open
 * is inferred from the values that Next allows, and the result includes it.
 */

import { EvaluationError, orError } from '../../tla/diagnostic.ts';
import type { Falsehood, Spec, State } from '../../tla/spec.ts';
import { allowedSuccessors, isAllowed, whyDisabled, whyNotAllowed } from './allowed-steps.ts';
import type { NamedAction } from './dictionary.ts';
import type { Allowed, Forbidden } from './explained.ts';

export interface Step {
  /** The action with all its arguments. */
  readonly action: NamedAction;
  readonly state: State;
}

export function stepsOf(spec: Spec, action: NamedAction, from: State): readonly Step[] {
  const { name, open } = action;
  return open === undefined
    ? allowedSuccessors(spec, action, from).map((state) => ({ action, state }))
    : spec.inferredSuccessors(name, open, from).map((found) => ({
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
 * Explains why the step is not allowed. `isLast`: no further action of the same event follows, so
 * it must reach `to`.
 */
export function whyNotBetween(
  spec: Spec,
  action: NamedAction,
  { from, to, isLast }: { readonly from: State; readonly to: State; readonly isLast: boolean },
): Falsehood | undefined {
  if (action.open !== undefined) return spec.explainInferred(action.name, action.open, from, to);
  return (isLast ? whyNotAllowed : whyDisabled)(spec, action, from, to);
}

/**
 * For a sequence of actions that does not end in `after`: the last action that changed a variable
 * with a wrong value, with the step that it would have to take. Undefined if that is the last
 * action, or if an action has not exactly one result.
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
  const wrong = [...after.keys()].filter((i) => after[i] !== path.at(-1)?.[i]);
  const changedBy = (at: number): readonly number[] =>
    wrong.filter((i) => path[at]?.[i] !== path[at + 1]?.[i]);
  const failing = actions.findLastIndex((_, at) => changedBy(at).length > 0);
  if (failing < 0 || failing === actions.length - 1) return undefined;
  const to = after.map((value, i) =>
    changedBy(failing).includes(i) ? value : path[failing + 1]![i]!,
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
