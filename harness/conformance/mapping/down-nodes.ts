/**
 * A variable, such as `up` or `crashed`, that says which nodes are down. Such a variable needs no
 * field: it has its initial value while all nodes are up, and is inferred otherwise
 * (separate-restarts.ts). The mapping declares it in `outage`, or else it is guessed. A wrong guess
 * would leave a variable uncompared and could accept wrong code. So the guess is narrow, and is
 * tested by evaluating the specification.
 */
import type { NodeId } from '../../../impl/protocol.ts';
import { orError } from '../../tla/diagnostic.ts';
import type { Spec, State } from '../../tla/spec.ts';
import type { Value } from '../../tla/values/value.ts';
import { statesConventions } from '../model/by-name.ts';
import type { ByName, Mapping, Origin, Outage } from '../model/mapping.ts';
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
  const { outage } = unmatched.byName;
  if (outage !== undefined)
    return unmatched.variable === outage.variable && outageProblem(unmatched, outage) === undefined;
  const restarts = actionsUndoingCrash(unmatched);
  return restarts.length > 0 && restarts.every((name) => hasWord(name, restartWords));
}

/** The requirement on the declared variable that this one does not meet. */
function outageProblem(unmatched: UnmatchedVariable, outage: Outage): string | undefined {
  const { spec, byName, variable } = unmatched;
  const { crash, restart } = outage;
  if (variable !== outage.variable) return `name it ${outage.variable}`;
  if (!byName.includesRestartMessages || statesConventions({ byName }))
    return 'set `includesRestartMessages`, and none of `hidden`, `network` and `nodes`';
  const isFault = (name: string): boolean => name === crash || name === restart;
  const guarding = actionGuarding(unmatched, isFault);
  if (guarding !== undefined)
    return `${guarding} must call ${crash} and ${restart} without a guard, so move it into those actions`;
  const other = spec.stepsWriting(spec.variables.indexOf(variable)).find((name) => !isFault(name));
  if (other !== undefined) return `only ${crash} and ${restart} may change it, but ${other} does`;
  if (orError(() => isCrashUndone(unmatched)) === true) return undefined;
  return `Init must give it one value, which ${crash} changes for one node at any time, and ${restart} restores`;
}

/** An addition to the error for a variable without a field, if it may say which nodes are down. */
export function downNodesHint(unmatched: UnmatchedVariable): string {
  const { spec, byName, variable } = unmatched;
  const { outage } = byName;
  if (outage === undefined) return restartNameHint(unmatched);
  const writers = spec.stepsWriting(spec.variables.indexOf(variable));
  const isOfFaults = writers.includes(outage.crash) && !spec.variables.includes(outage.variable);
  if (variable !== outage.variable && !isOfFaults) return '';
  return `if ${variable} says which nodes are down, ${outageProblem(unmatched, outage)}`;
}

/** The hint if the guess fails only because of one action's label. */
function restartNameHint(unmatched: UnmatchedVariable): string {
  const isFault = (name: string): boolean => isCrashName(name) || hasWord(name, restartWords);
  const guarding = mayNameDownNodes(unmatched) ? actionGuarding(unmatched, isFault) : undefined;
  if (guarding !== undefined)
    return `if ${guarding} adds a guard to a crash or a restart, move the guard into that action`;
  const misnamed = actionsUndoingCrash(unmatched).filter((name) => !hasWord(name, restartWords));
  if (misnamed.length !== 1) return '';
  return `if ${misnamed[0]} is the restart after a crash, name it Restart`;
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
function actionGuarding(
  { spec, variable }: UnmatchedVariable,
  isFault: (action: string) => boolean,
): string | undefined {
  const index = spec.variables.indexOf(variable);
  const writers = spec.stepsWriting(index);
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

/** Whether the action is the one that takes a node down. */
export function isCrash({ outage }: ByName, action: string): boolean {
  return outage === undefined ? isCrashName(action) : action === outage.crash;
}

/** A name such as `RecoverFromCrash` stands for a restart. */
function isCrashName(action: string): boolean {
  return hasWord(action, crashWords) && !hasWord(action, restartWords);
}

/**
 * Whether the variable has one initial value, which a crash in the first initial state changes and
 * the next action can restore. The value in between must count as one node's own change, or the
 * search would refuse a correct crash. A sequence of the nodes that are down fails that test.
 */
function isCrashUndone({ spec, byName, variable, nodes }: UnmatchedVariable): boolean {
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
      .some(({ action, state }) => !isCrash(byName, action) && state[index] === initial);
  const crashes = spec
    .successorsChanging(first, [index])
    .filter(({ action, state }) => isCrash(byName, action) && state[index] !== initial);
  return (
    crashes.length > 0 && crashes.every(({ state }) => isOwnChange(state) && isRestored(state))
  );
}
