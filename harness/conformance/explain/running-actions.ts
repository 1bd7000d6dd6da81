/**
 * Turns the calls that a step has made into the actions that they stand for. A function stands for
 * the actions in its `@spec` tags. Without a tag, `prepare` stands for `Prepare`. The result only
 * explains a step, and never decides whether it is allowed.
 */
import type { Applied } from '../../simulation/apply.ts';
import type { Variation } from '../model/settings.ts';

/** A call of a function of the code, which has returned. */
export interface FunctionCall {
  /** The function's name in its source file. */
  readonly name: string;
  /** Its tags, such as `TwoPhaseCommit!Prepare`. */
  readonly tags: readonly string[];
  readonly returned: 'step' | 'other value' | 'nothing';
}

/** The calls of a step, in the order of their returns. Empty if they are unknown. */
export type CallsIn = (step: Applied, variation?: Variation) => readonly FunctionCall[];

export interface RunningActions {
  /** The actions whose functions have acted, in order. */
  readonly seen: readonly string[];
  /** For each function that has returned a step: the actions that it stands for. */
  readonly stepping: readonly (readonly string[])[];
}

/** Of a function's tags, those that name `module` take precedence. */
export function runningActions(
  calls: readonly FunctionCall[],
  actions: readonly string[],
  module: string,
): RunningActions {
  const ofCalls = (wanted: (call: FunctionCall) => boolean): readonly (readonly string[])[] =>
    calls
      .filter(wanted)
      .map((call) => actions.filter((action) => standsFor(call, action, module)))
      .filter(({ length }) => length > 0);
  const stepping = ofCalls(({ returned }) => returned === 'step');
  // A function that returns nothing was not enabled, unless none returns anything, as with the
  // methods of a mutable class.
  const answering = ofCalls(({ returned }) => returned !== 'nothing');
  const seen = (answering.length > 0 ? answering : ofCalls(() => true)).flat();
  return { seen, stepping: [...new Map(stepping.map((each) => [each.join(), each])).values()] };
}

function standsFor(
  { name, tags, returned }: FunctionCall,
  action: string,
  module: string,
): boolean {
  // An untagged `prepare` that returns another value may only build the message of that name.
  if (tags.length === 0)
    return name === action.charAt(0).toLowerCase() + action.slice(1) && returned !== 'other value';
  const own = tags.filter((tag) => tag.startsWith(`${module}!`));
  return (own.length > 0 ? own : tags).some((tag) => tag.endsWith(`!${action}`));
}
