/**
 * Recognizes a variable, such as `up` or `crashed`, that says which nodes are down. Such a variable
 * needs no field: it has its initial value while all nodes are up, and is inferred otherwise
 * (separate-restarts.ts). A wrong guess would leave a variable uncompared and could accept wrong
 * code. So the guess is narrow, and is tested by evaluating the specification.
 */
import type { NodeId } from '../../../impl/protocol.ts';
import { orError } from '../../tla/diagnostic.ts';
import type { Spec, State } from '../../tla/spec.ts';
import type { Value } from '../../tla/values/value.ts';
import { statesConventions } from '../model/by-name.ts';
import type { ByName, Mapping, Origin } from '../model/mapping.ts';
import { meantBy } from '../model/validation/rule.ts';
import { hasWord } from './following/failure-actions.ts';
import { mayBeOwnChange } from './own-change.ts';

const crashWords = /^crash(es)?$/i;
const restartWords = /^(restarts?|reboots?|recover[sy]?)$/i;
/** If Init has more states, the variable is not known to have one initial value. */
const initialStatesMax = 10_000;

/** A variable that no node has as a field. */
export interface UnmatchedVariable {
  readonly spec: Spec;
  readonly byName: ByName;
  readonly variable: string;
  readonly nodes: readonly NodeId[];
  /** The fields that match no variable. */
  readonly unused: readonly string[];
}

/** Whether only a crash and a restart change the variable, and the restart undoes the crash. */
export function namesDownNodes(unmatched: UnmatchedVariable): boolean {
  const restarts = actionsUndoingCrash(unmatched);
  return restarts.length > 0 && restarts.every((name) => hasWord(name, restartWords));
}

/** An addition to the error if the variable needs a field only because of one action's label. */
export function restartNameHint(unmatched: UnmatchedVariable): string {
  const guarding = mayNameDownNodes(unmatched) ? actionGuardingCrash(unmatched) : undefined;
  if (guarding !== undefined)
    return `; if ${guarding} adds a guard to a crash or a restart, move the guard into that action`;
  const misnamed = actionsUndoingCrash(unmatched).filter((name) => !hasWord(name, restartWords));
  if (misnamed.length !== 1) return '';
  return `; if ${misnamed[0]} is the restart after a crash, name it Restart`;
}

/**
 * The node to which the variable belongs if it is a flag: the only node whose fields its crashes
 * and restarts change. The list is empty if they change the fields of no node, or of several.
 */
export function flagOwners(
  { spec, variable }: UnmatchedVariable,
  ownersOfFields: ReadonlyMap<string, readonly NodeId[]>,
): readonly NodeId[] {
  const owners = spec
    .stepsWriting(spec.variables.indexOf(variable))
    .flatMap((name) => spec.actions.get(name)?.writes() ?? [])
    .flatMap((index) => ownersOfFields.get(spec.variables[index] as string) ?? []);
  return new Set(owners).size === 1 ? owners.slice(0, 1) : [];
}

/** The indexes of the variables that say which nodes are down. */
export function downNodeVariables({ origins = [] }: Mapping): readonly number[] {
  return origins.flatMap(({ kind }, at) => (kind === 'downNodes' ? at : []));
}

/**
 * The actions other than crashes that change the variable. The result is empty unless the variable
 * meets every condition apart from the names of these actions.
 */
function actionsUndoingCrash(unmatched: UnmatchedVariable): readonly string[] {
  const { spec, variable } = unmatched;
  if (!mayNameDownNodes(unmatched)) return [];
  const writers = spec.stepsWriting(spec.variables.indexOf(variable));
  if (!writers.some(isCrashName) || orError(() => isCrashUndone(unmatched)) !== true) return [];
  return writers.filter((name) => !isCrashName(name));
}

/** In `Next == limit > 0 /\ Crash`, the steps of `Crash` have the label `Next`. */
function actionGuardingCrash({ spec, variable }: UnmatchedVariable): string | undefined {
  const index = spec.variables.indexOf(variable);
  const writers = spec.stepsWriting(index);
  const isFault = (name: string): boolean => isCrashName(name) || hasWord(name, restartWords);
  const hasUnlabelledFault = [...spec.actions.values()].some(
    ({ name, writes }) => isFault(name) && !writers.includes(name) && writes().includes(index),
  );
  return hasUnlabelledFault ? writers.find((name) => !isFault(name)) : undefined;
}

/** Whether the model allows the guess, and the code has no field with a similar name. */
function mayNameDownNodes({ byName, variable, unused }: UnmatchedVariable): boolean {
  if (!byName.includesRestartMessages || statesConventions({ byName })) return false;
  return meantBy(variable, unused) === undefined;
}

/** A name such as `RecoverFromCrash` stands for a restart. */
export function isCrashName(action: string): boolean {
  return hasWord(action, crashWords) && !hasWord(action, restartWords);
}

/**
 * Whether the variable has one initial value, which a crash in the first initial state changes and
 * the next action can restore. The value in between must count as one node's own change, or the
 * search would refuse a correct crash. A sequence of the nodes that are down fails that test.
 */
function isCrashUndone({ spec, variable, nodes }: UnmatchedVariable): boolean {
  const index = spec.variables.indexOf(variable);
  const initials = spec.initialStates(undefined, initialStatesMax + 1);
  const [first] = initials;
  if (first === undefined || initials.length > initialStatesMax) return false;
  const initial = first[index] as Value;
  if (initials.some((state) => state[index] !== initial)) return false;

  const origin: Origin = { variable, kind: 'downNodes', nodes: [] };
  const isOwnChange = (crashed: State): boolean => {
    const values = { beforeStep: initial, between: crashed[index] as Value, afterStep: initial };
    return nodes.some((name) =>
      mayBeOwnChange(origin, name, { ...values, node: spec.toValue(name) }),
    );
  };
  const isRestored = (crashed: State): boolean =>
    spec
      .successorsChanging(crashed, [index])
      .some(({ action, state }) => !isCrashName(action) && state[index] === initial);
  const crashes = spec
    .successorsChanging(first, [index])
    .filter(({ action, state }) => isCrashName(action) && state[index] !== initial);
  return (
    crashes.length > 0 && crashes.every(({ state }) => isOwnChange(state) && isRestored(state))
  );
}
