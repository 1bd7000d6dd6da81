/** The actions that may explain only a step with a fault. */

const failureWords = /^(crash(es|ed)?|restarts?|reboots?|fail(s|ure)?|dies?|stops?)$/i;
const restartWords = /^(restarts?|reboots?|recover[sy]?|resumes?)$/i;

/**
 * Whether a word of the name is one for a failure, as in `RestartNode` or `crash_mon`. The guess is
 * wide, because a wrong one refuses a step and names itself, while a missed one excuses a bug.
 */
export function isFailureName(action: string): boolean {
  return hasWord(action, failureWords);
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
