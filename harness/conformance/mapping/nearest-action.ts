/** Chooses the action whose false conjunct the report of a refused step shows. */
import type { Spec, State, Successor } from '../../tla/spec.ts';
import type { NamedAction } from './dictionary.ts';
import { differences } from './difference.ts';
import type { Forbidden } from './explained.ts';
import { actionOf, type Goal, isSame, type Path, refusal, usable } from './inferred-goal.ts';

/**
 * Names the action that a forbidden step was probably meant to be, so that the report can show its
 * false conjunct. That is `handlerAction`, the action whose function ran, if it is known. Otherwise
 * it is the action whose result comes closest if its guards are ignored. No action is named if no
 * result is closer than the state before the step.
 */
export function nearestAction(
  spec: Spec,
  goal: Goal,
  paths: readonly Path[],
  handlerAction: string | undefined,
): Forbidden {
  const distanceOf = (state: State): number => differences(spec, [state, goal.to], () => []).length;
  const blamed = ({ actions, path }: Path, action: NamedAction): Forbidden => ({
    ...refusal(goal),
    actions: [...actions, action],
    failing: actions.length,
    from: path.at(-1) as State,
  });
  const parameters = spec.actions.get(handlerAction ?? '')?.parameters;
  const open = parameters?.map(() => undefined);
  let best = refusal(goal);
  let bestDistance = distanceOf(goal.from);
  if (handlerAction !== undefined && open !== undefined) {
    // The handler's action is blamed in any case, and the loop only looks for its arguments.
    const action = { name: handlerAction, args: [], open, key: `${handlerAction}(?)` };
    best = blamed(paths[0] as Path, action);
    bestDistance = Number.POSITIVE_INFINITY;
  }
  for (const { earlier, candidate, isEnabled } of suspects(spec, goal, paths, handlerAction)) {
    const from = earlier.path.at(-1) as State;
    const { state } = candidate;
    // An enabled action that makes a part of the change says more than no action at all, so half a
    // point lets it win a tie. Rounding up removes that advantage over later candidates.
    const isPartial = isEnabled && makesPart(goal, from, state);
    const distance = distanceOf(state) - (isPartial && best.actions.length === 0 ? 0.5 : 0);
    if (distance >= bestDistance) continue;
    bestDistance = Math.ceil(distance);
    best = blamed(earlier, actionOf(candidate));
    if (isEnabled && !isSame(state, from)) best = { ...best, nearestResult: state };
  }
  return best;
}

/**
 * The actions that may follow each path, with or without their guards. `name` selects one action.
 */
function* suspects(
  spec: Spec,
  goal: Goal,
  paths: readonly Path[],
  name: string | undefined,
): Generator<{ earlier: Path; candidate: Successor; isEnabled: boolean }> {
  for (const earlier of paths) {
    const from = earlier.path.at(-1) as State;
    const enabled = spec.successors(from);
    for (const candidate of usable(goal, [...enabled, ...spec.nearMisses(from)])) {
      const { action, args, state } = candidate;
      if (spec.actions.get(action)?.parameters.length !== args.length) continue;
      if (name === undefined ? onlyUndoes(earlier, state) : action !== name) continue;
      yield { earlier, candidate, isEnabled: enabled.includes(candidate) };
    }
  }
}

/** An action that only restores earlier values of the path hides the mistake before it. */
function onlyUndoes({ path }: Path, state: State): boolean {
  return state.every((value, index) => path.some((earlier) => earlier[index] === value));
}

/** Whether an action gives some variable its value after the step. */
function makesPart({ to }: Goal, from: State, state: State): boolean {
  return state.some((value, index) => value !== from[index] && value === to[index]);
}
