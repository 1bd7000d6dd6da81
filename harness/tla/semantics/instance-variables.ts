/**
 * The variables of an instantiated module, and whether each is merely renamed to another variable.
 */
import type { Resolver } from './context.ts';
import type { Expr, Replaced, Variable } from './ir.ts';
import type { Entity } from './scope.ts';

export function replacedBy(entity: Entity | undefined, name: string, resolver: Resolver): Replaced {
  return { name, renamed: () => (entity === undefined ? undefined : renamed(entity, resolver)) };
}

function renamed(entity: Entity, resolver: Resolver): Variable | undefined {
  switch (entity.kind) {
    case 'variable':
      return entity;
    case 'definitionEntity':
      return entity.definition.native === undefined && entity.leading.length === 0
        ? variableOf(entity.definition.body())
        : undefined;
    case 'substitutionEntity': {
      const { expression, scope, order } = entity;
      return variableOf(resolver.resolve(expression, { resolver, scope, order }));
    }
    default:
      return undefined;
  }
}

function variableOf(expr: Expr): Variable | undefined {
  if (expr.kind === 'variable') return expr.variable;
  if (expr.kind !== 'call' || expr.args.length > 0 || expr.definition.native !== undefined)
    return undefined;
  return expr.definition.override === undefined ? variableOf(expr.definition.body()) : undefined;
}
