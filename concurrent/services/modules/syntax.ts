/** Reads the syntax trees of acorn. */
import type { AnyNode } from 'acorn';

export function childrenOf(node: AnyNode): readonly AnyNode[] {
  const children: AnyNode[] = [];
  for (const value of Object.values(node))
    if (value?.type !== undefined) children.push(value);
    else if (Array.isArray(value)) for (const child of value) if (child) children.push(child);
  return children;
}

/** The variables and properties to which a pattern or a declaration gives a value. */
export function targetsOf(node: AnyNode | null | undefined): readonly AnyNode[] {
  if (!node) return [];
  if (node.type === 'Identifier' || node.type === 'MemberExpression') return [node];
  if (node.type === 'VariableDeclaration') return node.declarations.flatMap(targetsOf);
  if (node.type === 'ObjectPattern') return node.properties.flatMap(targetsOf);
  if (node.type === 'ArrayPattern') return node.elements.flatMap(targetsOf);
  if (node.type === 'Property') return targetsOf(node.value);
  if (node.type === 'RestElement') return targetsOf(node.argument);
  if (node.type === 'AssignmentPattern') return targetsOf(node.left);
  return 'id' in node ? targetsOf(node.id) : [];
}

export const declaredBy = (node: AnyNode | null | undefined): readonly string[] =>
  targetsOf(node).flatMap((target) => (target.type === 'Identifier' ? target.name : []));
