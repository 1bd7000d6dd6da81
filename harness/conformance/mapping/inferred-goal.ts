/** The step that a search for inferred actions must explain, and the paths that it tries. */
import type { NodeId } from '../../../impl/protocol.ts';
import type { State, Successor } from '../../tla/spec.ts';
import { actionKey, type NamedAction } from './dictionary.ts';
import type { Allowed, Forbidden } from './explained.ts';

export interface Goal {
  readonly from: State;
  readonly to: State;
  readonly node: NodeId;
  /** The names of the actions that cannot explain the step. */
  readonly excluded: readonly string[];
}

export type Path = Required<Omit<Allowed, 'kind'>>;

export function usable({ excluded }: Goal, successors: readonly Successor[]): readonly Successor[] {
  return successors.filter(({ action }) => !excluded.includes(action));
}

export function isSame(state: State, target: State): boolean {
  return state.every((value, index) => value === target[index]);
}

export function actionOf({ action: name, args }: Successor): NamedAction {
  return { name, args, key: actionKey({ name, args }) };
}

export function refusal({ from, to }: Goal): Forbidden {
  const step = { from, before: from, after: to };
  return { kind: 'forbidden', actions: [], failing: 0, ...step, isInferred: true };
}
