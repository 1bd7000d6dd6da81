/** Finds the modules that take part when the code is compared with a specification. */
import { moduleOfFile } from '../../file-name.ts';
import type { LoadedSpec } from '../../tla/engine.ts';
import type { Argument, Definition, Expr } from '../../tla/semantics/ir.ts';
import { parts } from '../../tla/semantics/walk.ts';
import type { Spec } from '../../tla/spec.ts';

/**
 * The modules that Init, Next, the invariants and the action properties use. An instance that none
 * uses is left out.
 */
export function comparedModules(spec: Spec): ReadonlySet<string> {
  const { init, next, invariants, actionProperties, variables } = (spec as LoadedSpec)
    .specification;
  const files = new Set(variables.map(({ span }) => span.file));
  const formulas = [...invariants, ...actionProperties].map(({ expr }) => expr);
  const found = new Set<Expr>([...[init, next].flatMap((each) => each ?? []), ...formulas]);
  const entered = new Set<Definition>();
  const enter = (definition: Definition | undefined): void => {
    if (definition === undefined || entered.has(definition)) return;
    entered.add(definition);
    const { override, native } = definition;
    if (override !== undefined)
      enter(override.kind === 'definition' ? override : override.definition);
    else if (native === undefined) found.add(definition.body());
  };
  for (const expr of found) {
    files.add(expr.span.file);
    if (expr.kind === 'call') enter(expr.definition);
    if (expr.kind === 'constant') enter(expr.constant.definition);
    const args: readonly Argument[] = 'args' in expr ? expr.args : [];
    for (const argument of args)
      if (argument.kind === 'operatorDefinition') enter(argument.definition);
    for (const part of parts(expr)) found.add(part);
  }
  return new Set([spec.module, ...[...files].map(moduleOfFile)]);
}
