/**
 * The steps that the spec allows from a state, ordered by their similarity to the step that the
 * code took.
 */

import type { Spec, State } from '../../tla/spec.ts';
import { showAction } from '../mapping/dictionary.ts';
import { differences, differingVariables } from '../mapping/difference.ts';
import type { Forbidden } from '../mapping/explained.ts';
import { type IsOver, until } from '../shrink/investigation.ts';
import { ifDefined } from './search-violation.ts';

export interface Neighbour {
  /** `Abort(rm1)`. */
  readonly text: string;
  readonly action: string;
  readonly state: State;
  /** The variables in which it differs from the code's state. Empty if it is the same step. */
  readonly differing: readonly string[];
}

/** The number of successors examined. With more, the closest one is unlikely to be useful. */
const successorsMax = 5_000;

/** The step of the spec that leads to the same state as the forbidden one, if there is one. */
export function sameStep(
  spec: Spec,
  { before, after }: Forbidden,
): Pick<Neighbour, 'text' | 'action'> | undefined {
  const same = ifDefined(() => spec.successors(before, successorsMax))?.find(
    ({ state }) => differingVariables(spec, state, after).length === 0,
  );
  return same && { text: showAction({ name: same.action, args: same.args }), action: same.action };
}

/** The longest sequence of actions that one step of the code is compared with. */
const sequenceMax = 3;

/**
 * A sequence of the spec's steps that leads to the same state as the forbidden one, if a bounded
 * search finds one. A state may have thousands of successors, so the search continues first from
 * those that differ least from the target.
 */
export function sameSteps(
  spec: Spec,
  { before, after, excluded = [] }: Forbidden,
  isOver: IsOver,
): readonly string[] | undefined {
  let level = [{ state: before, texts: [] as readonly string[], distance: 0 }];
  for (let length = 1; length <= sequenceMax; length++) {
    const next: typeof level = [];
    for (const from of until(() => next.length > successorsMax || isOver(), level)) {
      const successors = ifDefined(() => spec.successors(from.state, successorsMax)) ?? [];
      for (const { action, args, state } of successors) {
        if (excluded.includes(action)) continue;
        const texts = [...from.texts, showAction({ name: action, args })];
        const distance = differingVariables(spec, state, after).length;
        if (distance === 0) return texts;
        next.push({ state, texts, distance });
      }
    }
    level = next.sort((one, other) => one.distance - other.distance);
  }
  return undefined;
}

/**
 * The spec's steps from `before`, sorted by the number of variables, then of paths, that differ
 * from `after`. Undefined if they cannot be listed, as when Next ranges over an infinite set.
 */
export function nearestSteps(
  spec: Spec,
  before: State,
  after: State,
): readonly Neighbour[] | undefined {
  const successors = ifDefined(() => spec.successors(before, successorsMax));
  if (successors === undefined) return undefined;
  const neighbours = new Map<string, Neighbour & { readonly places: number }>();
  for (const { action, args, state } of successors) {
    const text = showAction({ name: action, args });
    const differing = differingVariables(spec, state, after);
    const known = neighbours.get(text);
    if (known !== undefined && known.differing.length <= differing.length) continue;
    const places = differences(spec, [state, after]).length;
    neighbours.set(text, { text, action, state, differing, places });
  }
  return [...neighbours.values()].sort(
    (a, b) => a.differing.length - b.differing.length || a.places - b.places,
  );
}
