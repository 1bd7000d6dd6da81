/**
 * Outlining: a set or function constructor that reads no variable, such as
 * `{p + d : d \in Offsets}`, has the same value in every state for the same bound names. It becomes
 * a definition with those names as parameters, and is memoized like any other definition.
 */
import { type Definition, type Expr, localArgument, nextDefinitionId } from '../semantics/ir.ts';
import { levelOf } from '../semantics/levels.ts';
import { freeLocals } from './analysis.ts';
import { compileCall } from './calls.ts';
import type { Context } from './context.ts';
import { levelHere } from './level-here.ts';
import { isEagerConstructor } from './loops.ts';
import { isPure } from './purity.ts';

const definitions = new WeakMap<Expr, Definition>();

/** The call of the outlined expression, or `undefined` if it stays in place. */
export function outlined(expr: Expr, context: Context): string | undefined {
  if (!isEagerConstructor(expr) || context.owner !== undefined || !context.builder.memoizes)
    return undefined;
  const parameters = [...freeLocals(expr)];
  if (parameters.length === 0 || parameters.some(({ arity }) => arity > 0)) return undefined;
  if (!isPure(expr) || levelOf(expr) > 0 || levelHere(expr, context) > 0) return undefined;
  let definition = definitions.get(expr);
  if (definition === undefined) {
    definition = {
      kind: 'definition',
      id: nextDefinitionId(),
      name: '',
      module: '',
      qualifiedName: '',
      parameters,
      leading: 0,
      span: expr.span,
      recursive: false,
      native: undefined,
      body: () => expr,
      override: undefined,
      level: 0,
    };
    definitions.set(expr, definition);
  }
  const args = parameters.map((local) => localArgument(local, expr.span));
  return compileCall(definition, args, context);
}
