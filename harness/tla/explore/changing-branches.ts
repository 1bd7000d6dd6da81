/**
 * The next-state relation without the branches that, judging by their text, cannot change all of
 * some variables.
 */
import { writesOfAction } from '../compile/reads.ts';
import { type Expr, isOperatorArgument, nextDefinitionId } from '../semantics/ir.ts';
import { levelOf } from '../semantics/levels.ts';
import { resolveOverride } from '../semantics/override.ts';

/**
 * Undefined if no branch is left. A branch of any other form than a disjunction, `\E` or call
 * stays. The ids of the definitions whose calls are left out are added to `dropped`.
 */
export function changingBranches(
  expr: Expr,
  variables: readonly number[],
  dropped: number[],
): Expr | undefined {
  if (expr.kind === 'or' || (expr.kind === 'builtin' && expr.name === '\\/')) {
    const all = expr.kind === 'builtin' ? expr.args : expr.items;
    const items = all.flatMap((item) => changingBranches(item, variables, dropped) ?? []);
    return items.length < 2 ? items[0] : { kind: 'or', items, span: expr.span };
  }
  if (expr.kind === 'quantifier' && expr.quantifier === '\\E') {
    const body = changingBranches(expr.body, variables, dropped);
    return body && { ...expr, body };
  }
  return expr.kind === 'call' ? inCall(expr, variables, dropped) : expr;
}

function inCall(
  expr: Extract<Expr, { kind: 'call' }>,
  variables: readonly number[],
  dropped: number[],
): Expr | undefined {
  const called = resolveOverride(expr.definition);
  if ('value' in called || called.native !== undefined || called.recursive) return expr;
  // The action may prime a variable that it gets as an argument.
  if (expr.args.some((one) => isOperatorArgument(one) || levelOf(one) > 0)) return expr;
  const written = writesOfAction(called);
  if (!variables.every((variable) => written.includes(variable))) {
    dropped.push(called.id);
    return undefined;
  }
  const body = changingBranches(called.body(), variables, dropped);
  if (body === undefined) return undefined;
  // A step has the name of the definition that is called, even if that is overridden.
  const copy = { name: expr.definition.name, id: nextDefinitionId(), override: undefined };
  const definition = { ...called, ...copy, body: () => body };
  return { ...expr, definition };
}
