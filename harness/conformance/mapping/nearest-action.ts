/**
 * Chooses the action that a report blames when no inferred action explains a step. "No action
 * allows this" helps nobody, whereas "as `Commit(rm1)`, its guard `prepared` is false" points at
 * the bug. The choice affects only the report, and never the verdict.
 */
import type { Spec, State, Successor } from '../../tla/spec.ts';
import type { NamedAction } from './dictionary.ts';
import { differences } from './difference.ts';
import type { Forbidden } from './explained.ts';
import {
  actionOf,
  type Goal,
  isSameState,
  type Path,
  unexplained,
  withoutExcluded,
} from './inferred-goal.ts';

/** An action that the step may have been meant to end with. */
interface Suspect {
  /** The actions before it. */
  readonly earlier: Path;
  readonly successor: Successor;
  /** If false, the successor is what the action would give if its guards were ignored. */
  readonly isEnabled: boolean;
}

/**
 * `paths` are those that the failed search has tried, and `handlerAction` is the action whose
 * function has run, if that is known. That action is always blamed, so only its arguments are
 * sought. Otherwise any action is blamed whose result comes closest to the goal, provided that it
 * comes closer than doing nothing.
 */
export function nearestAction(
  spec: Spec,
  goal: Goal,
  paths: readonly Path[],
  handlerAction: string | undefined,
): Forbidden {
  const fallback = withOpenArguments(spec, handlerAction);
  let best = fallback === undefined ? unexplained(goal) : blame(goal, paths[0] as Path, fallback);
  let bestDistance = fallback === undefined ? distanceToGoal(spec, goal, goal.from) : Infinity;
  for (const { earlier, successor, isEnabled } of suspects(spec, goal, paths, handlerAction)) {
    const before = earlier.path.at(-1) as State;
    const after = successor.state;
    const distance = distanceToGoal(spec, goal, after);
    // An enabled action that makes a part of the change says more than no action at all.
    const winsTie =
      best.actions.length === 0 && isEnabled && makesPartOfChange(goal, before, after);
    const isBetter = distance < bestDistance || (distance === bestDistance && winsTie);
    if (!isBetter) continue;
    bestDistance = distance;
    best = blame(goal, earlier, actionOf(successor));
    if (isEnabled && !isSameState(after, before)) best = { ...best, nearestResult: after };
  }
  return best;
}

/** The action with `?` for each argument, or undefined if the specification has no such action. */
function withOpenArguments(spec: Spec, name: string | undefined): NamedAction | undefined {
  if (name === undefined) return undefined;
  const open = spec.actions.get(name)?.parameters.map(() => undefined);
  return open && { name, args: [], open, key: `${name}(?)` };
}

/** The refusal that blames this action, taken at the end of the path. */
function blame(goal: Goal, { actions, path }: Path, action: NamedAction): Forbidden {
  return {
    ...unexplained(goal),
    actions: [...actions, action],
    failing: actions.length,
    from: path.at(-1) as State,
  };
}

/** The number of places that differ. Only their number is needed, so no set is printed. */
function distanceToGoal(spec: Spec, { to }: Goal, state: State): number {
  return differences(spec, [state, to], () => []).length;
}

/** The actions that may follow each path, with or without their guards. */
function* suspects(
  spec: Spec,
  goal: Goal,
  paths: readonly Path[],
  handlerAction: string | undefined,
): Generator<Suspect> {
  for (const earlier of paths) {
    const from = earlier.path.at(-1) as State;
    const enabled = spec.successors(from);
    for (const successor of withoutExcluded(goal, [...enabled, ...spec.nearMisses(from)])) {
      const { action, args, state } = successor;
      // The report evaluates the blamed action again, which needs all of its arguments.
      const hasAllArguments = spec.actions.get(action)?.parameters.length === args.length;
      if (!hasAllArguments) continue;
      const isPlausible =
        handlerAction === undefined ? !onlyUndoes(earlier, state) : action === handlerAction;
      if (isPlausible) yield { earlier, successor, isEnabled: enabled.includes(successor) };
    }
  }
}

/** An action that only restores earlier values of the path hides the mistake before it. */
function onlyUndoes({ path }: Path, state: State): boolean {
  return state.every((value, index) => path.some((earlier) => earlier[index] === value));
}

/** Whether an action from `before` to `after` gives some variable the value that the step does. */
function makesPartOfChange({ to }: Goal, before: State, after: State): boolean {
  return after.some((value, index) => value !== before[index] && value === to[index]);
}
