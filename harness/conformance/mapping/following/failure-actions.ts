/** The actions that may explain only a step with a fault. */
import { orError } from '../../../tla/diagnostic.ts';
import { successorsMax } from '../../../tla/fair-steps.ts';
import { openRelation } from '../../../tla/open-relation.ts';
import type { Spec } from '../../../tla/spec.ts';
import type { ByName } from '../../model/mapping.ts';
import type { FailureNote } from '../explained.ts';
import { isSameState } from '../inferred-goal.ts';

const crashWords = /^(crash(es|ed)?|restarts?|reboots?)$/i;
const failWords = /^(fail(s|ure)?|dies?)$/i;
const stopWords = /^stops?$/i;
const restartWords = /^(restarts?|reboots?|recover[sy]?|resumes?)$/i;

/**
 * The failure actions of a mapping by name: those that the model names, or else a guess from their
 * names. A word such as `Stop` or `Fails` counts for an action that `mayActUnseen`, which can take
 * a node down without any change that the code would have to show. Otherwise `Fails` counts only
 * for a reset, because an ordinary action may be called `RequestFails`.
 */
export function failureActionsOf(
  spec: Spec,
  { failures, outage }: ByName,
  mayActUnseen: (action: string) => boolean = () => false,
): readonly string[] {
  const { branches } = openRelation(spec);
  // Misspelt names must not let a crash explain an ordinary step.
  const isMisnamed =
    !branches.includes(outage?.crash ?? '') && branches.some((name) => hasWord(name, /^crash$/i));
  const isFailure = (name: string): boolean => {
    if (outage !== undefined && !isMisnamed)
      return name === outage.crash || name === outage.restart;
    if (hasWord(name, crashWords) || (isFailureName(name) && mayActUnseen(name))) return true;
    return hasWord(name, failWords) && isReset(spec, name);
  };
  return failures ?? branches.filter(isFailure);
}

/**
 * Whether the action can happen before anything else has, and then changes nothing. Such an action
 * waits for no cause, and puts variables back to their initial values.
 */
function isReset(spec: Spec, action: string): boolean {
  const isFound = orError(() => {
    const stepper = openRelation(spec).stepper({ only: [action] });
    return spec
      .initialStates(undefined, 1)
      .some((from) => stepper(from, [], successorsMax).some((to) => isSameState(from, to.state)));
  });
  return isFound === true;
}

/** The advice for a step without a fault that only this failure action explains. */
export function onlyFailureAdvice(
  { name, text }: { readonly name: string; readonly text: string },
  failures: readonly string[],
): FailureNote {
  const others = failures.filter((other) => other !== name).map((other) => `'${other}'`);
  return {
    remarks: [`Only the failure action ${text} explains this step, but the step has no fault.`],
    advice: [
      `If ${name} is no failure, add \`failures: [${others.join(', ')}]\` to \`mapByName\`.`,
    ],
  };
}

/**
 * Whether a word of the name is one for a failure, as in `RestartNode` or `crash_mon`. The guess is
 * wide, because a wrong one refuses a step and names itself, while a missed one excuses a bug.
 */
export function isFailureName(action: string): boolean {
  return [crashWords, failWords, stopWords].some((words) => hasWord(action, words));
}

/** Whether a word of the name says that a node comes back, as in `OnRestart` or `Recover`. */
export function isRestartName(action: string): boolean {
  return hasWord(action, restartWords);
}

/** Whether the pattern matches a word of a name such as `RestartNode` or `crash_mon`. */
export function hasWord(action: string, pattern: RegExp): boolean {
  return action
    .split(/_|(?<=[a-z\d])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])/)
    .some((word) => pattern.test(word));
}
