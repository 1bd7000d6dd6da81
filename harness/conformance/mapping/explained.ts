/**
 * The specification's verdict on one step of the code. The step is a stutter, which changes no
 * variable, or it is allowed as a sequence of actions, or it is forbidden.
 */
import type { State } from '../../tla/spec.ts';
import type { NamedAction } from './dictionary.ts';

/** A sequence of actions that a step may be. A step that a crash interrupts has two readings. */
export type Reading = readonly NamedAction[];

/**
 * The step changes no variable. Its rule may still name actions, and each of those is in one of the
 * three lists. See stuttering.ts.
 */
export interface Stutter {
  readonly kind: 'stutter';
  /** The actions that the specification has confirmed for this step, such as a read. */
  readonly checked?: Reading;
  /** The names of the unconfirmed actions that the rule has marked with `orStutter`. */
  readonly optional?: readonly string[];
  /**
   * The names of the other unconfirmed actions. A `strict` mapping would refuse the step for them.
   */
  readonly excused?: readonly string[];
}

/**
 * The spec allows the step as the mapped actions. `path` has the states in between, including the
 * first and the last.
 */
export interface Allowed {
  readonly kind: 'actions';
  readonly actions: readonly NamedAction[];
  readonly path: readonly State[];
  /**
   * Set if the actions were inferred, because several may then make the same change. For each entry
   * of `actions`, it lists all that do, with one action of each name.
   */
  readonly equivalents?: readonly Reading[];
}

/** The name of the action at this index, and the names of its equivalents. */
export function namesAt({ actions, equivalents }: Allowed, index: number): readonly string[] {
  return (equivalents?.[index] ?? actions.slice(index, index + 1)).map(({ name }) => name);
}

/** The spec does not allow the step under the name that the mapping gives it. */
export interface Forbidden {
  readonly kind: 'forbidden';
  /**
   * The actions that the mapping names. Empty for a declared stutter, which must not change the
   * abstract state.
   */
  readonly actions: readonly NamedAction[];
  /** The index of the action that cannot be taken. It is 0 if there are no actions. */
  readonly failing: number;
  /** The state in which that action begins. */
  readonly from: State;
  /** The states before and after the whole step of the code. */
  readonly before: State;
  readonly after: State;
  /**
   * The state to which the failing action would have to lead. Set only if that action is enabled,
   * has the wrong result, and is not the last action. The last action must lead to `after`.
   */
  readonly to?: State;
  /**
   * Set if the actions can be taken, but the step from `from` to `to` violates this PROPERTY of the
   * configuration.
   */
  readonly broken?: { readonly name: string; readonly to: State };
  /**
   * Set if no rule names the step, and no action allows it. `actions` has the closest ones, if any.
   */
  readonly isInferred?: true;
  /** The state to which the last of the closest actions leads, if that action is enabled. */
  readonly nearestResult?: State;
  /** The search for actions stopped at a limit, so a longer sequence may allow the step. */
  readonly isCut?: true;
}

export type Explained = Stutter | Allowed | Forbidden;

/** Why a run is `unknown` if the search for the actions of one of its steps was cut. */
export function cutReason(time: number): string {
  return `the search for the actions of event ${time} reached its limit, so the step may be a longer sequence of actions; give such an event a rule in \`mapByName\``;
}

/** The actions that the specification has confirmed for a step. */
export function checkedActions(answer: Explained): Reading {
  if (answer.kind === 'stutter') return answer.checked ?? [];
  return answer.kind === 'actions' ? answer.actions : [];
}
