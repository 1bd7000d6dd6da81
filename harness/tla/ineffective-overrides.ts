/**
 * Warns about overrides with less effect than expected. `Rows <- FewRows` replaces the Rows that an
 * INSTANCE exports to the root module, but not the Rows that the instantiated module uses itself
 * (semantics/override-keys.ts).
 */

import type { Definition, Expr } from './semantics/ir.ts';
import { keysOf } from './semantics/override-keys.ts';
import { parts } from './semantics/walk.ts';

/** A configuration entry, and a definition that it overrides by name. */
export interface Replacing {
  readonly definition: Definition;
  readonly operator: '<-' | '=';
  /** The text on its right-hand side. */
  readonly value: string;
}

/** Warnings for the overrides that do not reach an instantiated module's own uses. */
export function ineffectiveOverrides(
  lines: readonly Replacing[],
  definitions: readonly Definition[],
): readonly string[] {
  return lines.flatMap(({ definition, operator, value }) => {
    const { name, module, given, native } = definition;
    if (given === undefined || native !== undefined) return [];
    const left = definitions.filter(
      (other) => other.override === undefined && keysOf(other).textKey === given.textKey,
    );
    if (left.length === 0 || !definitions.some((user) => uses(user, new Set(left)))) return [];
    const line = `${name} ${operator} ${value}`;
    const instead = `${name} ${operator} [${module}]${value}`;
    return [
      `${line} has no effect on module ${module}, which uses its own ${name}: write ${instead}`,
    ];
  });
}

function uses(user: Definition, wanted: ReadonlySet<Definition>): boolean {
  if (user.native !== undefined || user.given !== undefined) return false;
  const calls = (expr: Expr): boolean =>
    (expr.kind === 'call' && wanted.has(expr.definition)) || parts(expr).some(calls);
  return calls(user.body());
}
