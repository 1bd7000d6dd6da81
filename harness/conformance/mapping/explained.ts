/**
 * The specification's verdict on one step of the code. The step is a stutter, which changes no
 * variable, or it is allowed as a sequence of actions, or it is forbidden.
 */
import type { State } from '../../tla/spec.ts';
import type { NamedAction } from './dictionary.ts';

/**
 * A *reading* is a sequence of actions that the mapping offers as the meaning of a step. Most steps
 * have one reading. A step that a crash interrupts has two: its actions and then the crash, or the
 * crash alone.
 */
export type Reading = readonly NamedAction[];

/**
 * The verdict on a step that changes no variable. The mapping's rule for the step may still name
 * actions. Each of those is in one of the three lists below, and stuttering.ts decides in which.
 */
export interface Stutter {
  readonly kind: 'stutter';
  /** The actions that the specification has confirmed for this step, such as a read. */
  readonly checked?: Reading;
  /** The names of the unconfirmed actions that are in `orStutter`, or are not enabled. */
  readonly optional?: readonly string[];
  /**
   * The names of the other unconfirmed actions, of which it is unknown whether they are enabled.
   * They are tolerated, unless the mapping is `strict`.
   */
  readonly excused?: readonly string[];
}

/** The verdict on a step that the specification allows as a sequence of actions. */
export interface Allowed {
  readonly kind: 'actions';
  readonly actions: readonly NamedAction[];
  /** The states along the step: `actions[i]` leads from `path[i]` to `path[i + 1]`. */
  readonly path: readonly State[];
  /**
   * For each entry of `actions`: all actions that make the same change, with one of each name. Set
   * only if the actions were inferred, because the step could then be any of them.
   */
  readonly equivalents?: readonly Reading[];
}

/** The name of the action at this index, and the names of its equivalents. */
export function namesAt({ actions, equivalents }: Allowed, index: number): readonly string[] {
  return (equivalents?.[index] ?? actions.slice(index, index + 1)).map(({ name }) => name);
}

/**
 * The verdict on a step that the specification does not allow. If the mapping names `A, B, C`, and
 * `B` cannot be taken, then `failing` is 1, and the states are:
 *
 *     before --A--> from --B--> to --C--> after
 */
export interface Forbidden {
  readonly kind: 'forbidden';
  /**
   * The actions that the mapping names. Empty for a declared stutter, which must not change the
   * abstract state.
   */
  readonly actions: readonly NamedAction[];
  /** The index of the action that cannot be taken. It is 0 if there are no actions. */
  readonly failing: number;
  /** The state in which the failing action begins. */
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
   * A PROPERTY of the configuration that is violated although the actions can be taken. The
   * violating transition leads from `from` to `broken.to`.
   */
  readonly broken?: { readonly name: string; readonly to: State };
  /**
   * Set if the mapping has no rule for the step, and the search has found no actions that allow it.
   * `actions` then has the sequence that comes closest, if there is one.
   */
  readonly isInferred?: true;
  /** The actions that the search has left out, because they stand for a crash or a restart. */
  readonly excluded?: readonly string[];
  /** Set if only a failure action allows the step, which has no fault: what the report says. */
  readonly failureNote?: FailureNote;
  /** The state to which the last of the closest actions leads, if that action is enabled. */
  readonly nearestResult?: State;
  /** Set if the search stopped at a limit, so that a longer sequence may allow the step. */
  readonly isCut?: true;
}

export type Explained = Stutter | Allowed | Forbidden;

/** The reason that a report gives for an `unknown` run, if the step at this time has `isCut`. */
export function cutReason(time: number): string {
  return `the search for the actions of event ${time} reached its limit, so the step may be a longer sequence of actions; give such an event a rule in \`mapByName\``;
}

/** The actions that the specification has confirmed for a step. */
export function checkedActions(answer: Explained): Reading {
  if (answer.kind === 'stutter') return answer.checked ?? [];
  return answer.kind === 'actions' ? answer.actions : [];
}

/** What failure actions have to do with a refused step, and what the model may say about them. */
export interface FailureNote {
  readonly remarks: readonly string[];
  readonly advice: readonly string[];
}
