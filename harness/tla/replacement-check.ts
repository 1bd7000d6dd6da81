/**
 * The overrides `Name <- Other` that TLC rejects: chains of overrides, and constants replaced by
 * state-level expressions.
 */
import type { Override } from './config/entries.ts';
import type { Diagnostic } from './diagnostic.ts';
import type { Constant } from './semantics/ir.ts';
import { definitionLevel } from './semantics/levels.ts';

/**
 * Runs before the overrides are applied, because two that replace each other would loop forever.
 */
export function checkChains(overrides: readonly Override[]): readonly Diagnostic[] {
  const keyOf = (name: string, module: Override['module']): string => `${module?.name} ${name}`;
  const replaced = new Set(overrides.map(({ name, module }) => keyOf(name.name, module)));
  return overrides
    .filter(({ target, module }) => replaced.has(keyOf(target.name, module)))
    .map(({ name, target }) => ({
      code: 'CFG209',
      message: `${target.name} cannot replace ${name.name}, because another line replaces ${target.name}`,
      span: target.span,
      hint: `write ${name.name} <- with the final replacement`,
    }));
}

/** Runs after the overrides are applied, because only then is a definition's level known. */
export function checkConstants(
  constants: readonly Constant[],
  overrides: readonly Override[],
): readonly Diagnostic[] {
  return constants.flatMap(({ name, arity, definition }): Diagnostic[] => {
    const line = overrides.find((override) => override.name.name === name);
    if (arity > 0 || definition === undefined || line === undefined) return [];
    if (definitionLevel(definition) === 0) return [];
    const message = `${line.target.name} depends on variables, but ${name} is a constant`;
    return [{ code: 'CFG210', message, span: line.target.span }];
  });
}
