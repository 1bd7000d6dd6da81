/**
 * The terms that the search for inferred actions (inferred-search.ts) shares with the report of a
 * step that it cannot explain (nearest-action.ts).
 */
import type { NodeId } from '../../../impl/protocol.ts';
import { openRelation } from '../../tla/open-relation.ts';
import type { Spec, State, Successor } from '../../tla/spec.ts';
import { actionKey, type NamedAction } from './dictionary.ts';
import type { Allowed, Forbidden } from './explained.ts';

/** The change that one step of the code makes, and that some actions must explain. */
export interface Goal {
  readonly from: State;
  readonly to: State;
  /** The node that takes the step. */
  readonly node: NodeId;
  /** The names of the actions that must not explain the step, because they stand for a crash. */
  readonly excluded: readonly string[];
}

/** Some actions that start in the goal's `from`, with the states that they pass through. */
export type Path = Required<Omit<Allowed, 'kind'>>;

/** The steps from this state that the goal permits. `among` has some of the state's steps. */
export function withoutExcluded(
  spec: Spec,
  { excluded }: Pick<Goal, 'excluded'>,
  from: State,
  among: readonly Successor[] = spec.successors(from),
): readonly Successor[] {
  const successors = among.filter(({ action }) => !excluded.includes(action));
  if (excluded.every((name) => spec.steps.includes(name))) return successors;
  // The steps of `limit > 0 /\ Crash`, or of `Crash == Hear({})`, have another name as their label.
  const relation = openRelation(spec);
  const without = excluded.filter((name) => relation.branches.includes(name));
  const others = relation.stepper({ without })(from, []);
  return successors.filter(({ state }) => others.some((step) => isSameState(step.state, state)));
}

/** Values are interned, so `===` compares them. */
export function isSameState(state: State, other: State): boolean {
  return state.every((value, index) => value === other[index]);
}

export function actionOf({ action: name, args, given }: Successor): NamedAction {
  return { name, args, given, key: actionKey({ name, args }) };
}

/**
 * The verdict that no action explains the step. It does not yet name an action that comes close.
 */
export function unexplained({ from, to, excluded }: Goal): Forbidden {
  const states = { from, before: from, after: to };
  return { kind: 'forbidden', actions: [], failing: 0, ...states, isInferred: true, excluded };
}
