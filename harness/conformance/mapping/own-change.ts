/**
 * One step of a node's code may be a sequence of the specification's actions. These rules limit the
 * states between those actions, so that the actions of other nodes cannot excuse a wrong step. The
 * specification does not say which node takes an action. So a change counts as the node's *own*
 * unless something shows that it is foreign.
 *
 * A *detour* changes a variable and restores it within one step. For example, node `a` queues a
 * message for itself and handles it at once:
 *
 *     state              queue[a]   count[a]
 *     before the step    <<>>       0
 *     after Enqueue(a)   <<m>>      0
 *     after Handle(a)    <<>>       1           the state after the step
 *
 * The code shows only the first and the last state, in which `queue` is the same. This detour is
 * allowed. But suppose that the code has counted a message which was never sent. `Send(b, a)` and
 * then `Handle(a)` would explain that step too, by a foreign detour, which must be refused.
 *
 * The rules depend on a variable's `Origin`. A *computed* variable (kind `model`) comes from a
 * function in the user's model, so its owner is unknown. A *hidden* variable has no counterpart in
 * the code, so its value is inferred, and is never compared.
 */
import type { NodeId } from '../../../impl/protocol.ts';
import type { State, Successor } from '../../tla/spec.ts';
import {
  argumentAt,
  type FunctionValue,
  imagesOf,
  isFunction,
  Tag,
  type Value,
} from '../../tla/values/value.ts';
import type { Origin } from '../model/mapping.ts';
import { haveSameDomain } from './distance.ts';

/** The values of one variable during a step. */
interface Change {
  /** The node that takes the step, as a value of the specification. */
  readonly node: Value;
  readonly beforeStep: Value;
  /** The value between two actions of the step. This is the value that the rules judge. */
  readonly between: Value;
  readonly afterStep: Value;
}

/** Whether an action of this node could give the variable the value `between`. */
export function mayBeOwnChange(
  { kind, nodes: owners }: Origin,
  nodeName: NodeId,
  { node, beforeStep, between, afterStep }: Change,
): boolean {
  // A variable that is the field of a single node belongs to that node as a whole.
  if (kind === 'field') return owners[0] === nodeName;
  // The owner of a computed variable is unknown. If the step changes it, the node can change it.
  if (kind === 'model') return beforeStep !== afterStep;
  // The set of messages only grows, so it can have nothing that it lacks at the end.
  if (kind === 'messages')
    return itemsOf(between).every((item) => itemsOf(afterStep).includes(item));
  // A flag that says whether a node is down may have no known owner.
  if (kind === 'downNodes' && isFlag(between)) return owners.every((name) => name === nodeName);
  // A set of the nodes that are up or down may lose or gain only this node.
  if (kind === 'downNodes' && !isFunction(between)) return differOnlyIn(node, between, beforeStep);
  // Any other variable is a function from nodes, in which only this node's entry may differ.
  if (!isFunction(between) || !isFunction(beforeStep)) return false;
  return imagesOf(between).every(
    (image, index) => image === imagesOf(beforeStep)[index] || argumentAt(between, index) === node,
  );
}

/**
 * Whether a detour of this node could give a computed variable the value `between`. Any value is
 * accepted that does not evidently change another node's entry, such as `queue[b]`. The caller must
 * also test each action of the detour with `isForeignDetour`.
 */
export function mayBeOwnDetour({ kind }: Origin, { node, beforeStep, between }: Change): boolean {
  if (kind !== 'model') return false;
  // Only a function with a fixed domain has entries of nodes. A record's fields are not nodes.
  if (!haveSameDomain(between, beforeStep) || between.tag === Tag.record) return true;
  return imagesOf(between).every((image, index) => {
    const key = argumentAt(between, index);
    // A number may be an index into a sequence, so it need not stand for a node.
    const isOfOtherNode = key !== node && typeof key !== 'number';
    return !isOfOtherNode || image === imagesOf(beforeStep as FunctionValue)[index];
  });
}

/** Whether the value says that a node is down or up, and nothing tells which node it is. */
export function isUnownedFlag({ kind, nodes: owners }: Origin, value: Value): boolean {
  return kind === 'downNodes' && owners.length === 0 && isFlag(value);
}

/**
 * Whether an action other than the restart is taken while a flag without an owner says that a node
 * is down. An invented crash of another node could then enable the action, and the action could
 * excuse the loss of this node's state.
 */
export function isTakenWhileFlagIsDown(
  origins: readonly Origin[],
  beforeStep: State,
  beforeAction: State,
  afterAction: State,
): boolean {
  return origins.some((origin, at) => {
    const value = beforeAction[at] as Value;
    return isUnownedFlag(origin, value) && value !== beforeStep[at] && value === afterAction[at];
  });
}

/** The states before and after a whole step of the code, and the nodes that take the step. */
export interface StepEnds {
  readonly nodes: readonly Value[];
  readonly beforeStep: State;
  readonly afterStep: State;
}

/** One action within a step, with the states around the action and around the step. */
interface ActionInStep {
  readonly step: StepEnds;
  readonly beforeAction: State;
  readonly afterAction: State;
}

/**
 * Whether the action takes part in a detour of a computed variable, and none of three signs ties it
 * to the step's node. In the example above, `Send(b, a)` is such an action. Here the doubt counts
 * against the action, because a detour leaves no trace that could be compared with the code.
 */
export function isForeignDetour(
  origins: readonly Origin[],
  step: StepEnds,
  beforeAction: State,
  { state: afterAction, args }: Successor,
): boolean {
  const action = { step, beforeAction, afterAction };
  return (
    takesPartInDetour(origins, action) &&
    !hasNodeAsFirstArgument(step, args) &&
    !reachesValueOfStep(origins, action) &&
    !changesCheckedVariable(origins, action)
  );
}

/** Whether the action changes a computed variable that the step as a whole leaves unchanged. */
function takesPartInDetour(
  origins: readonly Origin[],
  { step, beforeAction, afterAction }: ActionInStep,
): boolean {
  return origins.some(
    ({ kind }, at) =>
      kind === 'model' &&
      step.beforeStep[at] === step.afterStep[at] &&
      beforeAction[at] !== afterAction[at],
  );
}

/** The first sign. By convention, an action's first argument is the node that takes it. */
function hasNodeAsFirstArgument({ nodes }: StepEnds, args: Successor['args']): boolean {
  return nodes.includes(args[0] as Value);
}

/** The second sign: the action gives a computed variable the new value that the step gives it. */
function reachesValueOfStep(
  origins: readonly Origin[],
  { step, beforeAction, afterAction }: ActionInStep,
): boolean {
  return origins.some(
    ({ kind }, at) =>
      kind === 'model' &&
      step.beforeStep[at] !== step.afterStep[at] &&
      beforeAction[at] !== afterAction[at] &&
      afterAction[at] === step.afterStep[at],
  );
}

/**
 * The third sign: the action changes a field or the network, and the caller checks that such a
 * change is the node's own. A hidden variable without an owner gets no such check, because any
 * node's action may change it.
 */
function changesCheckedVariable(
  origins: readonly Origin[],
  { beforeAction, afterAction }: ActionInStep,
): boolean {
  return origins.some(({ kind, nodes: owners }, at) => {
    const isUnchecked = kind === 'model' || (kind === 'hidden' && owners.length === 0);
    return !isUnchecked && beforeAction[at] !== afterAction[at];
  });
}

/** Whether the two sets have the same items, apart from this node. */
function differOnlyIn(node: Value, first: Value, second: Value): boolean {
  const firstItems = itemsOf(first);
  const secondItems = itemsOf(second);
  const isInBoth = (item: Value): boolean =>
    firstItems.includes(item) && secondItems.includes(item);
  return [...firstItems, ...secondItems].every((item) => item === node || isInBoth(item));
}

function isFlag(value: Value): boolean {
  return typeof value !== 'object' || (value.tag !== Tag.set && !isFunction(value));
}

function itemsOf(value: Value): readonly Value[] {
  return typeof value === 'object' && value.tag === Tag.set ? value.items : [];
}
