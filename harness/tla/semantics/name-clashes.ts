/**
 * SANY's observed rules for a name that enters a module twice. The same entity again is accepted. A
 * second entity of the same kind is ignored if it is imported. Anything else is an error.
 */
import { standardModules } from './module-source.ts';
import type { Entity } from './scope.ts';

/** How a name enters a module: through the module's own text, EXTENDS or INSTANCE. */
export type Arrival = 'defined' | 'declared' | 'extended' | 'instantiated';

export function sameThing(a: Entity, b: Entity): boolean {
  if (a === b) return true;
  return (
    a.kind === 'definitionEntity' && b.kind === 'definitionEntity' && a.definition === b.definition
  );
}

/**
 * Whether both are definitions or both declarations. If both come from EXTENDS, even their arities
 * may differ.
 */
export function isSameKind(a: Entity, b: Entity, how: Arrival): boolean {
  return a.kind === b.kind && (how === 'extended' || arityOf(a) === arityOf(b));
}

// Community modules gain operators over time, and a specification's own definition must not clash
// with a newer one.
export function isCommunity(entity: Entity): boolean {
  return (
    entity.kind === 'definitionEntity' &&
    entity.definition.native !== undefined &&
    !standardModules.has(entity.definition.module)
  );
}

export function arityOf(entity: Entity): number {
  switch (entity.kind) {
    case 'definitionEntity':
      return entity.definition.parameters.length - entity.leading.length;
    case 'variable':
      return 0;
    default:
      return entity.arity;
  }
}
