/** Adds names to a scope: by declaration, by definition or by import. */
import type { Diagnostic } from '../diagnostic.ts';
import type { Span } from '../syntax/ast.ts';
import { builtins } from './context.ts';
import type { Constant } from './ir.ts';
import { type Arrival, isCommunity, isSameKind, sameThing } from './name-clashes.ts';
import { type Entity, type Scope, spanOf } from './scope.ts';

/**
 * Adds a name, or returns false if it exists. If two entities of the same kind are imported, TLC
 * only warns and takes the first. A module's own text must not define a name twice.
 */
export function declare(
  scope: Scope,
  name: string,
  entity: Entity,
  span: Span,
  how: Arrival,
  diagnostics: Diagnostic[],
): boolean {
  const other = scope.own(name);
  if (builtins.has(name)) {
    diagnostics.push({
      code: 'TLA206',
      message: `${name} is built into TLA+ and cannot be redefined`,
      span,
    });
    return false;
  }
  if (other === undefined || scope.weak.delete(name)) {
    scope.set(name, entity);
    return true;
  }
  if (how === 'defined' && isCommunity(other)) {
    scope.set(name, entity);
    return true;
  }
  if (sameThing(other, entity) || (how !== 'defined' && isSameKind(other, entity, how)))
    return false;
  const place = spanOf(other);
  const where =
    place === undefined ? '' : `; the other one is at ${place.file}:${place.line}:${place.column}`;
  diagnostics.push({
    code: 'TLA206',
    message: `${name} is defined or declared twice${where}`,
    span,
  });
  return false;
}

/** Adds a name that any other entity of that name may replace. */
export function declareWeak(scope: Scope, name: string, entity: Entity): void {
  if (scope.own(name) !== undefined) return;
  scope.set(name, entity);
  scope.weak.add(name);
}

export function constantOf(
  { name, arity, span }: Pick<Constant, 'name' | 'arity' | 'span'>,
  value: Constant['value'],
): Constant {
  return { kind: 'constant', name, arity, span, value, definition: undefined };
}
