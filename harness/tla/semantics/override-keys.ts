/**
 * Determines which definitions a configuration override replaces together. In TLC, `Size <- Small`
 * replaces one definition and everything that shares it: its copies through EXTENDS, and through an
 * unnamed INSTANCE of a module without declarations. Any other INSTANCE creates separate
 * definitions. `Size <- [Module]Small` replaces the text, which all of them share.
 */
import type { Span } from '../syntax/ast.ts';
import { type Definition, nextDefinitionId, type OverrideKeys } from './ir.ts';
import type { Scope } from './scope.ts';

export interface ExportingInstance {
  readonly span: Span;
  /** `I == INSTANCE M`: its definitions have names of their own. */
  readonly isNamed: boolean;
  readonly isLocal: boolean;
  /** Whether the enclosing module has neither constants nor variables. */
  readonly isInFree: boolean;
  /** Whether a module of the instance has neither constants nor variables. */
  isFree(module: string): boolean;
}

/**
 * The scope that an instance exports. Only names that the configuration mentions need a separate
 * definition. Those are added to `definitions`.
 */
export function exportedScope(
  inside: Scope,
  by: ExportingInstance,
  configured: ReadonlySet<string>,
  definitions: Definition[],
): Scope {
  const names = [...configured].filter((name) => inside.own(name)?.kind === 'definitionEntity');
  if (names.length === 0) return inside;
  const given = inside.copy();
  for (const name of names) {
    const entity = inside.own(name);
    if (entity?.kind !== 'definitionEntity') continue;
    const made = overrideKeysOf(by, entity.definition, inside.substituted.size === 0);
    if (made === undefined) continue;
    const definition: Definition = { ...entity.definition, id: nextDefinitionId(), given: made };
    definitions.push(definition);
    given.set(name, { ...entity, definition });
  }
  return given;
}

/** Returns `undefined` if the instance exports the original definition. */
function overrideKeysOf(
  by: ExportingInstance,
  definition: Definition,
  isFree: boolean,
): OverrideKeys | undefined {
  const own = keysOf(definition);
  const isOfFree = definition.native !== undefined || own.isFree || by.isFree(definition.module);
  const isShared = isFree || (!by.isNamed && isOfFree);
  if (isShared && !by.isNamed && !by.isLocal) return undefined;
  const nameKey = `${placeOf(by.span)} ${own.nameKey}`;
  return { nameKey, textKey: own.textKey, isFree: isShared ? isOfFree : by.isInFree };
}

export function keysOf(definition: Definition): OverrideKeys {
  if (definition.given !== undefined) return definition.given;
  const place = definition.native === undefined ? placeOf(definition.span) : '';
  const key = `${place} ${definition.module}!${definition.name}`;
  return { nameKey: key, textKey: key, isFree: definition.native !== undefined };
}

function placeOf({ file, line, column }: Span): string {
  return `${file}:${line}:${column}`;
}
