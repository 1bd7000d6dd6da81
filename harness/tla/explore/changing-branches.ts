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
 * stays.
 */
export function changingBranches(expr: Expr, variables: readonly number[]): Expr | undefined {
  if (expr.kind === 'or' || (expr.kind === 'builtin' && expr.name === '\\/')) {
    const all = expr.kind === 'builtin' ? expr.args : expr.items;
    const items = all.flatMap((item) => changingBranches(item, variables) ?? []);
    return items.length < 2 ? items[0] : { kind: 'or', items, span: expr.span };
  }
  if (expr.kind === 'quantifier' && expr.quantifier === '\\E') {
    const body = changingBranches(expr.body, variables);
    return body && { ...expr, body };
  }
  return expr.kind === 'call' ? inCall(expr, variables) : expr;
}

function inCall(
  expr: Extract<Expr, { kind: 'call' }>,
  variables: readonly number[],
): Expr | undefined {
  const called = resolveOverride(expr.definition);
  if ('value' in called || called.native !== undefined || called.recursive) return expr;
  // The action may prime a variable that it gets as an argument.
  if (expr.args.some((one) => isOperatorArgument(one) || levelOf(one) > 0)) return expr;
  const written = writesOfAction(called);
  if (!variables.every((variable) => written.includes(variable))) return undefined;
  const body = changingBranches(called.body(), variables);
  if (body === undefined) return undefined;
  const definition = { ...called, id: nextDefinitionId(), override: undefined, body: () => body };
  return { ...expr, definition };
}
