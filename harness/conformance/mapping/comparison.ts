/**
 * How a refused step of the code is compared with the states of the specification. The search for
 * the actions that the step was meant to be (explain/intended-actions.ts) needs nothing else, so it
 * serves both kinds of mapping by name: with hidden variables (following/), and without.
 */
import type { State } from '../../tla/spec.ts';
import type { Value } from '../../tla/values/value.ts';

/** One way in which the code differs from some actions. */
export interface Disagreement {
  /**
   * - `variable`, `field`: a variable or a field of a message has another value.
   * - `unsent`: only the specification sends a message.
   * - `unexplained`: only the code sends a message.
   */
  readonly kind: 'variable' | 'field' | 'unsent' | 'unexplained';
  /** The variable or the type of message. It goes into the class of the finding. */
  readonly subject: string;
  /** A clause for the summary. */
  readonly brief: string;
  /** The details, for the body of the report. */
  readonly lines: readonly string[];
}

export interface Comparison {
  /** A state of the specification before the step. */
  readonly start: State;
  /** Whether the step's node could take an action between these two states. */
  isOwn(from: State, to: State): boolean;
  /** The state with the code's values in all compared variables that are not the network. */
  withCodeValues(state: State): State;
  /** How the messages that the actions have sent up to this state differ from the code's. */
  messageDisagreements(state: State): readonly Disagreement[];
  /** Whether the value is a message in the network other than the one that the event delivers. */
  isOtherMessage(value: Value): boolean;
  /** A value of the code in the specification's terms. Throws TypeError if it has none. */
  toValue(plain: unknown): Value;
}
