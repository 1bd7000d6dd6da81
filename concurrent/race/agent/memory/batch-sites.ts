/**
 * Finds the statements with which a loop may collect jobs in a local variable while it awaits them,
 * as in `text += job`. No rollback reaches the variables of a waiting function.
 */
import type { AnyNode } from 'acorn';
import { childrenOf, declaredBy } from '../../../services/modules/syntax.ts';

export interface BatchTarget {
  readonly kind: 'batch';
  readonly variable: string;
  /** Whether the statement replaces the variable's value, instead of adding to its collection. */
  readonly isReplaced: boolean;
  /** The loop's first and last line, counted from the line of the statement. */
  readonly lines: readonly [number, number];
}

export const isFunction = (node: AnyNode): boolean => node.type.includes('Function');

export const hasAwait = (node: AnyNode): boolean =>
  /^(Await|Yield)Expr/.test(node.type) || (!isFunction(node) && childrenOf(node).some(hasAwait));

export const isWaitingLoop = (node: AnyNode): boolean =>
  /^(For|While|DoWhile)/.test(node.type) && (Object(node).await === true || hasAwait(node));

const nameOf = (node: AnyNode): string => (node.type === 'Identifier' ? node.name : '');

/** The variables that the expression joins, as in `[...batch, job]` or `batch.concat(job)`. */
function joinedBy(node: AnyNode): readonly string[] {
  if (node.type === 'CallExpression' && node.callee.type === 'MemberExpression')
    return nameOf(node.callee.property) === 'concat' ? joinedBy(node.callee.object) : [];
  const joins = /^((Array|Object|Binary)Expression|SpreadElement|TemplateLiteral)$/;
  return joins.test(node.type) ? childrenOf(node).flatMap(joinedBy) : [nameOf(node)];
}

/** The name of the variable that grows through the node itself, or an empty text. */
function grownBy(node: AnyNode): string {
  if (node.type === 'AssignmentExpression') {
    const name = nameOf(node.left);
    return node.operator === '+=' || joinedBy(node.right).includes(name) ? name : '';
  }
  if (node.type !== 'CallExpression' || node.callee.type !== 'MemberExpression') return '';
  const { object, property } = node.callee;
  return /^(push|unshift|set|add)$/.test(nameOf(property)) ? nameOf(object) : '';
}

const declares = (node: AnyNode, name: string): boolean =>
  node.type === 'VariableDeclarator'
    ? declaredBy(node.id).includes(name)
    : !isFunction(node) && childrenOf(node).some((child) => declares(child, name));

/** `names` are those that the node's function declares. `offset` is that of its statement. */
export function batchesOf(
  node: AnyNode,
  { names, loop }: { readonly names: ReadonlySet<string>; readonly loop?: AnyNode },
  source: string,
  offset: number,
): readonly BatchTarget[] {
  if (loop === undefined) return [];
  const variable = grownBy(node);
  if (!names.has(variable) || declares(Object(loop).body, variable)) return [];
  const breaksIn = (start: number, end: number): number =>
    source.slice(start, end).split('\n').length - 1;
  const lines = [-breaksIn(loop.start, offset), breaksIn(offset, loop.end)] as const;
  return [{ kind: 'batch', variable, isReplaced: node.type === 'AssignmentExpression', lines }];
}
