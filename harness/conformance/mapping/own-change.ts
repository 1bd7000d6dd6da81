/**
 * A step of one node may consist of several actions. The states between them may differ from both
 * ends of the step, but only in variables that this node could have changed.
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

/** What happens to one variable during a step. */
interface Change {
  /** The node that takes the step, as a value of the specification. */
  readonly node: Value;
  /** The variable's value before the step. */
  readonly from: Value;
  /** The variable's value after the step. */
  readonly to: Value;
  /** The variable's value between two actions of the step. */
  readonly value: Value;
}

/** Whether an action of this node could give the variable `value` on its way to `to`. */
export function isOwnChange(
  { kind, nodes: owners }: Origin,
  nodeName: NodeId,
  { node, from, to, value }: Change,
): boolean {
  // A variable that is the field of a single node belongs to that node as a whole.
  if (kind === 'field') return owners[0] === nodeName;
  // The owner of a computed variable is unknown. If the step changes it, the node can change it.
  if (kind === 'model') return from !== to;
  // The set of messages only grows, so it can have nothing that it lacks at the end.
  if (kind === 'messages') return itemsOf(value).every((item) => itemsOf(to).includes(item));
  // A set of the nodes that are up or down may lose or gain only this node. A flag names no node.
  if (kind === 'downNodes' && !isFunction(value)) {
    const [now, before] = [itemsOf(value), itemsOf(from)];
    const isKept = (item: Value): boolean => now.includes(item) && before.includes(item);
    return [...now, ...before].every((item) => item === node || isKept(item));
  }
  // Any other variable is a function from nodes, in which only this node's entry may differ.
  if (!isFunction(value) || !isFunction(from)) return false;
  return imagesOf(value).every(
    (image, index) => image === imagesOf(from)[index] || argumentAt(value, index) === node,
  );
}

/**
 * A *detour* changes a variable and restores it within one step, as when a node queues a message
 * for itself and takes it again. A variable that the model computes has no known owner, so a detour
 * may give it any value that does not evidently change another node's entry. The fields of a record
 * and numeric indexes need not stand for nodes, so they give no such evidence. The actions of the
 * detour must also pass `isForeignDetour`.
 */
export function isOwnDetour({ kind }: Origin, { node, from, value }: Change): boolean {
  if (kind !== 'model') return false;
  if (!haveSameDomain(value, from) || value.tag === Tag.record) return true;
  return imagesOf(value).every((image, index) => {
    const argument = argumentAt(value, index);
    const isOwn = argument === node || typeof argument === 'number';
    return isOwn || image === imagesOf(from as FunctionValue)[index];
  });
}

/** The states before and after a step, and the nodes that take it. */
export interface StepEnds {
  readonly nodes: readonly Value[];
  readonly from: State;
  readonly to: State;
}

/**
 * Whether the action takes part in a detour of a computed variable, and nothing shows that it is an
 * action of the step's node. Another node's actions could otherwise invent a message that excuses a
 * wrong step, and then remove it. Each of these facts shows that the action is the node's own:
 *
 * - Its first argument is the node.
 * - It gives a computed variable the new value that the step gives it.
 * - It changes a field or the network. The caller checks that such a change is the node's own.
 */
export function isForeignDetour(
  origins: readonly Origin[],
  { nodes, from, to }: StepEnds,
  before: State,
  { state, args }: Successor,
): boolean {
  const isDetour = ({ kind }: Origin, at: number): boolean =>
    kind === 'model' && from[at] === to[at] && state[at] !== before[at];
  const isEvidence = ({ kind, nodes: owners }: Origin, at: number): boolean => {
    if (state[at] === before[at]) return false;
    if (kind === 'model') return from[at] !== to[at] && state[at] === to[at];
    return kind !== 'hidden' || owners.length > 0;
  };
  return origins.some(isDetour) && !nodes.includes(args[0] as Value) && !origins.some(isEvidence);
}

function itemsOf(value: Value): readonly Value[] {
  return typeof value === 'object' && value.tag === Tag.set ? value.items : [];
}
