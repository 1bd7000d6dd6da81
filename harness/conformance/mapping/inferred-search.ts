/**
 * Searches for a sequence of actions that leads from the state before a step of the code to the
 * state after it. One handler may take several actions, for example `UpdateTerm` and then
 * `GrantVote`.
 *
 * The states in between may differ from both ends of the step, but only in what the step's node
 * could have changed (own-change.ts). Otherwise the actions of other nodes could excuse a wrong
 * step. A *detour* changes a variable that has its old value again at the end of the step.
 *
 * There are two searches. The breadth-first search explains nearly every step, with the fewest
 * actions. If it fails and may have missed a path, the best-first search looks further.
 */
import type { Spec, State, Successor } from '../../tla/spec.ts';
import { codeOf } from '../../tla/values/intern.ts';
import type { Value } from '../../tla/values/value.ts';
import type { Mapping, Origin } from '../model/mapping.ts';
import { ActionSearch, pathTo, type Reached, type SearchProblem } from './action-search.ts';
import type { NamedAction } from './dictionary.ts';
import { addOvershoot, distanceBetween, type Overshoot } from './distance.ts';
import type { Allowed } from './explained.ts';
import { actionOf, type Goal, isSameState, type Path, withoutExcluded } from './inferred-goal.ts';
import {
  isForeignDetour,
  isTakenWhileFlagIsDown,
  mayBeOwnChange,
  mayBeOwnDetour,
} from './own-change.ts';
import type { StateTable } from './state-table.ts';

/** The longest sequence that the breadth-first search tries. */
const actionsMax = 8;
/** The most states that the breadth-first search expands: enough for its actions in any order. */
const breadthFirstStatesMax = 2 ** actionsMax;
/** In the breadth-first search, a detour may last only for this many actions from the start. */
const detourActionsMax = 2;
/** The most states that the best-first search expands. */
const bestFirstStatesMax = 4096;

export interface SearchContext {
  readonly spec: Spec;
  readonly mapping: Mapping;
  readonly states: StateTable;
}

export interface FailedSearch {
  readonly kind: 'failed';
  /** The paths that the breadth-first search has tried, shortest first. */
  readonly paths: readonly Path[];
  /** Whether a limit has left a path untried, so that the step may be allowed after all. */
  readonly isCut: boolean;
}

/** Throws EvaluationError if the successors of a state cannot be listed. */
export function searchActions(context: SearchContext, goal: Goal): Allowed | FailedSearch {
  const breadthFirst = searchBreadthFirst(context, goal);
  if (breadthFirst.kind === 'actions') return breadthFirst;
  // Only the best-first search follows a detour of a variable that the model computes.
  const hasComputedVariable = context.mapping.origins?.some(({ kind }) => kind === 'model');
  if (!breadthFirst.isCut && !hasComputedVariable) return breadthFirst;

  const search = new ActionSearch(bestFirstProblem(context, goal), [goal.from], bestFirstStatesMax);
  for (let reached = search.next(); reached !== undefined; reached = search.next()) {
    if (reached.distance === 0) return allowedAlong(context, goal, pathTo(reached));
    search.expand(reached);
  }
  return { ...breadthFirst, isCut: search.isCut };
}

// The breadth-first search.

function searchBreadthFirst(context: SearchContext, goal: Goal): Allowed | FailedSearch {
  const { states } = context;
  const isOnTheWay = onTheWayTest(context, goal, { allowsComputedDetours: false });
  // This list is the queue of the search: the loop also visits the paths that it appends.
  const paths: Path[] = [{ actions: [], path: [goal.from], equivalents: [] }];
  const seen = new Set([goal.from]);
  let hasSkippedDetour = false;
  // The number of paths that `firstCompleted` has been given.
  let tested = 0;
  for (const [expanded, current] of paths.entries()) {
    if (expanded === breadthFirstStatesMax || current.actions.length === actionsMax)
      return { kind: 'failed', paths, isCut: true };
    if (expanded === tested) {
      // All paths of this length are in the queue. Only if none of them can be completed is it
      // necessary to list all their successors.
      tested = paths.length;
      const completed = firstCompleted(context, goal, paths.slice(expanded, breadthFirstStatesMax));
      if (completed !== undefined) return { kind: 'actions', ...completed };
    }
    const successors = permittedSuccessors(context, goal, endOf(current));
    const mayDetour = current.actions.length < detourActionsMax;
    for (const { state } of successors) {
      if (!isOnTheWay(state)) continue;
      if (!mayDetour && isInDetour(goal, state)) {
        // Nothing is missed if another path has reached the same state.
        hasSkippedDetour ||= !paths.some((other) => isSameState(endOf(other), state));
        continue;
      }
      const next = states.canonical(state);
      if (!seen.has(next)) paths.push(extended(current, successors, next));
      seen.add(next);
    }
  }
  return { kind: 'failed', paths, isCut: hasSkippedDetour };
}

/**
 * The first of these paths that one more action leads to the goal, with that action. That action
 * must write every variable that still differs, so the other actions are not evaluated.
 */
function firstCompleted(
  context: SearchContext,
  goal: Goal,
  paths: readonly Path[],
): Path | undefined {
  for (const path of paths) {
    const from = endOf(path);
    const differing = [...from.keys()].filter((at) => from[at] !== goal.to[at]);
    const last = context.spec
      .successorsChanging(from, differing)
      .filter(({ state }) => isSameState(state, goal.to));
    const permitted = last.length === 0 ? last : permittedSuccessors(context, goal, from, last);
    if (permitted.length > 0) return extended(path, permitted, goal.to);
  }
  return undefined;
}

function endOf({ path }: Path): State {
  return path.at(-1) as State;
}

/** The path with one more action. `successors` are those of its end, and some lead to `state`. */
function extended(earlier: Path, successors: readonly Successor[], state: State): Path {
  const equivalents = actionsLeadingTo(state, successors);
  return {
    actions: [...earlier.actions, equivalents[0] as NamedAction],
    path: [...earlier.path, state],
    equivalents: [...earlier.equivalents, equivalents],
  };
}

/** Whether the state has changed a variable that the step as a whole leaves unchanged. */
function isInDetour({ from, to }: Goal, state: State): boolean {
  return state.some((value, index) => value !== from[index] && from[index] === to[index]);
}

// The best-first search.

function bestFirstProblem(context: SearchContext, goal: Goal): SearchProblem<Successor> {
  const { spec, mapping } = context;
  const { from, to } = goal;
  const isOnTheWay = onTheWayTest(context, goal, { allowsComputedDetours: true });
  const ends = { nodes: [spec.toValue(goal.node)], beforeStep: from, afterStep: to };
  return {
    successors: ({ state }) =>
      permittedSuccessors(context, goal, state).filter(
        (step) =>
          isOnTheWay(step.state) && !isForeignDetour(mapping.origins ?? [], ends, state, step),
      ),
    distance: (state) =>
      state.reduce<number>(
        (sum, value, index) => sum + distanceBetween(value, to[index] as Value),
        0,
      ),
    overshoot(state) {
      const overshoot: Overshoot = new Map();
      for (const [index, value] of state.entries())
        addOvershoot(overshoot, String(index), [from[index] as Value, value, to[index] as Value]);
      return overshoot;
    },
    keyOf: (state) => state.map(codeOf).join(),
  };
}

/** The search keeps one action for each state, so the equivalent actions are looked up again. */
function allowedAlong(context: SearchContext, goal: Goal, way: readonly Reached[]): Allowed {
  const path = way.map(({ state }) => context.states.canonical(state));
  const equivalents = path.slice(1).map((state, index) => {
    const previous = path[index] as State;
    return actionsLeadingTo(state, permittedSuccessors(context, goal, previous));
  });
  const actions = equivalents.map(([first]) => first as NamedAction);
  return { kind: 'actions', actions, path, equivalents };
}

// What both searches share.

function permittedSuccessors(
  { spec, mapping }: SearchContext,
  goal: Goal,
  from: State,
  among?: readonly Successor[],
): readonly Successor[] {
  return withoutExcluded(spec, goal, from, among).filter(
    ({ state }) => !isTakenWhileFlagIsDown(mapping.origins ?? [], goal.from, from, state),
  );
}

/**
 * Returns a test of whether a state may lie between two actions of the step. Each variable must
 * have its old value, its new value, or a value that the step's node could have given it.
 */
function onTheWayTest(
  { spec, mapping }: SearchContext,
  goal: Goal,
  { allowsComputedDetours }: { readonly allowsComputedDetours: boolean },
): (state: State) => boolean {
  const node = spec.toValue(goal.node);
  const isPossibleValue = (value: Value, index: number): boolean => {
    const from = goal.from[index] as Value;
    const to = goal.to[index] as Value;
    if (value === from || value === to) return true;
    const origin = mapping.origins?.[index] as Origin;
    const change = { node, beforeStep: from, between: value, afterStep: to };
    if (mayBeOwnChange(origin, goal.node, change)) return true;
    return allowsComputedDetours && mayBeOwnDetour(origin, change);
  };
  return (state) => state.every(isPossibleValue);
}

/** The actions that lead to this state. Of several with one name, only the first is kept. */
function actionsLeadingTo(target: State, successors: readonly Successor[]): readonly NamedAction[] {
  const steps = successors.filter(({ state }) => isSameState(state, target));
  return steps
    .filter(({ action }, index) => steps.findIndex((step) => step.action === action) === index)
    .map(actionOf);
}
