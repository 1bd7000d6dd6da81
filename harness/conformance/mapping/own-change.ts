/**
 * A step of one node may consist of several actions. The states between them may differ from both
 * ends of the step, but only in variables that this node could have changed.
 */
import type { NodeId } from '../../../impl/protocol.ts';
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

/** The node's value in the specification, and a variable before, after and within the step. */
type Change = Readonly<Record<'node' | 'from' | 'to' | 'value', Value>>;

/** Whether an action of this node could give the variable `value` on its way to `to`. */
export function isOwnChange(
  { kind, nodes }: Origin,
  name: NodeId,
  { node, from, to, value }: Change,
): boolean {
  if (kind === 'field') return nodes[0] === name;
  if (kind === 'model') return from !== to;
  if (kind === 'messages') return itemsOf(value).every((item) => itemsOf(to).includes(item));
  if (!isFunction(value) || !isFunction(from)) return false;
  return imagesOf(value).every(
    (image, index) => image === imagesOf(from)[index] || argumentAt(value, index) === node,
  );
}

/** A variable that the model computes may change and return, but not at another node's index. */
export function isOwnDetour({ kind }: Origin, { node, from, value }: Change): boolean {
  if (kind !== 'model') return false;
  if (!haveSameDomain(value, from) || value.tag === Tag.record) return true;
  return imagesOf(value).every((image, index) => {
    const argument = argumentAt(value, index);
    const isOwn = argument === node || typeof argument === 'number';
    return isOwn || image === imagesOf(from as FunctionValue)[index];
  });
}

function itemsOf(value: Value): readonly Value[] {
  return typeof value === 'object' && value.tag === Tag.set ? value.items : [];
}
