/** Reads the statements of one function, without those of the functions inside it. */
import type { AnyNode } from 'acorn';
import { childrenOf, targetsOf } from '../../../services/modules/syntax.ts';

export const isFunction = (node: AnyNode): boolean => node.type.includes('Function');

export const hasAwait = (node: AnyNode): boolean =>
  /^(Await|Yield)Expr/.test(node.type) ||
  (!isFunction(node) && (Object(node).await === true || childrenOf(node).some(hasAwait)));

export const isWaitingLoop = (node: AnyNode): boolean =>
  /^(For|While|DoWhile)/.test(node.type) && hasAwait(node);

/** The variables and properties that the node itself assigns to, or deletes. */
export function assignedBy(node: AnyNode): readonly AnyNode[] {
  if (node.type === 'AssignmentExpression') return targetsOf(node.left);
  const isDelete = node.type === 'UnaryExpression' && node.operator === 'delete';
  return isDelete || node.type === 'UpdateExpression' ? targetsOf(node.argument) : [];
}

/** Whether the debugger can stop each time before this child runs. */
export function isBreakable(child: AnyNode, parent: AnyNode): boolean {
  if (/Statement$|^VariableDeclaration$/.test(child.type)) return true;
  const { body, test, update } = Object(parent);
  if (parent.type === 'ArrowFunctionExpression') return child === body;
  return /^(For|While|DoWhile)Statement$/.test(parent.type) && (child === test || child === update);
}

type Filter = (child: AnyNode, parent: AnyNode) => boolean;

/** The node, and what it contains through the children that pass the filter. */
export function nodesIn(root: AnyNode, enters: Filter = () => true): readonly AnyNode[] {
  const nodes = [root];
  for (const node of nodes)
    if (node === root || !isFunction(node))
      for (const child of childrenOf(node)) if (enters(child, node)) nodes.push(child);
  return nodes;
}
