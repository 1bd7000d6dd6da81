/**
 * Composition of steps. The state passes from one action to the next, and the effects are
 * concatenated in order.
 */
import type { Effect, Step } from '../protocol.ts';

/** An action that needs only the state. Undefined means that it is not enabled. */
export type Action<State, E extends Effect> = (state: State) => Step<State, E> | undefined;

/**
 * Takes `first`, and then `next` if that is enabled. If `first` is not enabled, neither is taken.
 */
export function andThen<State, E extends Effect>(
  first: Step<State, E>,
  next: Action<State, E>,
): Step<State, E>;
export function andThen<State, E extends Effect>(
  first: Step<State, E> | undefined,
  next: Action<State, E>,
): Step<State, E> | undefined;
export function andThen<State, E extends Effect>(
  first: Step<State, E> | undefined,
  next: Action<State, E>,
): Step<State, E> | undefined {
  return first && forEachItem(first, [next], (state, action) => action(state));
}

/** Takes the actions in order, and skips those that are not enabled. */
export function sequence<State, E extends Effect>(
  state: State,
  actions: readonly Action<State, E>[],
): Step<State, E> {
  return forEachItem<State, E, Action<State, E>>({ state, effects: [] }, actions, (now, action) =>
    action(now),
  );
}

/**
 * Takes `first`, and then the action for each item for which it is enabled. The time is linear in
 * the number of effects.
 */
export function forEachItem<State, E extends Effect, Item>(
  first: Step<State, E>,
  items: Iterable<Item>,
  action: (state: State, item: Item) => Step<State, E> | undefined,
): Step<State, E> {
  let { state } = first;
  const effects = [...first.effects];
  for (const item of items) {
    const next = action(state, item);
    if (next === undefined) continue;
    state = next.state;
    for (const effect of next.effects) effects.push(effect);
  }
  return { state, effects };
}
