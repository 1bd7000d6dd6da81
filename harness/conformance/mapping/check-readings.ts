/**
 * Checks whether the actions that a mapping names lead from one state of the specification to
 * another. An action may have several results, and the code does not show the states between the
 * actions, so those states are searched for.
 */
import type { Spec, State } from '../../tla/spec.ts';
import type { NamedAction } from './dictionary.ts';
import type { Allowed, Forbidden, Reading } from './explained.ts';
import { brokenProperty, earlierCause, stepsOf, takenBetween } from './named-steps.ts';
import type { StateTable } from './state-table.ts';

/**
 * The verdict for the first reading that leads from `from` to `to`. If no reading does, the verdict
 * says why the first reading fails.
 */
export function checkReadings(
  spec: Spec,
  states: StateTable,
  readings: readonly Reading[],
  from: State,
  to: State,
): Allowed | Forbidden {
  let firstRefusal: Forbidden | undefined;
  for (const reading of readings) {
    const answer = searchPath(spec, states, reading, from, to);
    if (answer.kind === 'actions') return brokenProperty(spec, answer) ?? answer;
    firstRefusal ??= answer;
  }
  const forbidden = firstRefusal as Forbidden;
  return { ...forbidden, ...earlierCause(spec, forbidden.actions, from, to) };
}

/** A state that the search has reached, with a link back along its path. */
interface Reached {
  readonly state: State;
  /** The action that led here, with all its arguments. */
  readonly by?: NamedAction;
  readonly previous: Reached | undefined;
}

/** Searches breadth-first for a path from `from` to `to` by these actions, in this order. */
function searchPath(
  spec: Spec,
  states: StateTable,
  actions: Reading,
  from: State,
  to: State,
): Allowed | Forbidden {
  const forbidden = (failing: number, at: State): Forbidden => {
    return { kind: 'forbidden', actions, failing, from: at, before: from, after: to };
  };
  let frontier: readonly Reached[] = [{ state: from, previous: undefined }];
  for (const [index, action] of actions.entries()) {
    // The result of the last action is known, so it is tested, which is cheaper than listing all.
    if (index === actions.length - 1) {
      for (const previous of frontier) {
        const by = takenBetween(spec, action, previous.state, to);
        if (by !== undefined) return { kind: 'actions', ...pathTo({ state: to, by, previous }) };
      }
      return forbidden(index, (frontier[0] as Reached).state);
    }
    const next = expand(spec, states, action, frontier);
    if (next.length === 0) return forbidden(index, (frontier[0] as Reached).state);
    frontier = next;
  }
  // A reading without actions is a declared stutter, which cannot lead to another state.
  return forbidden(0, from);
}

/** The distinct states that the action leads to from any state of the frontier. */
function expand(
  spec: Spec,
  states: StateTable,
  action: NamedAction,
  frontier: readonly Reached[],
): readonly Reached[] {
  const next = new Map<State, Reached>();
  for (const previous of frontier) {
    for (const step of stepsOf(spec, action, previous.state)) {
      const state = states.canonical(step.state);
      if (!next.has(state)) next.set(state, { state, by: step.action, previous });
    }
  }
  return [...next.values()];
}

function pathTo(end: Reached): Pick<Allowed, 'actions' | 'path'> {
  const path: State[] = [];
  const actions: NamedAction[] = [];
  for (let at: Reached | undefined = end; at !== undefined; at = at.previous) {
    path.unshift(at.state);
    if (at.by !== undefined) actions.unshift(at.by);
  }
  return { actions, path };
}
