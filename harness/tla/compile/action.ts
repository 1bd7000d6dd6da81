/**
 * Compiles actions to successor generators with TLC's semantics. Conjuncts run from left to right.
 * The first `x' = e` or `x' \in S` on a path assigns x', and every later one is a test.
 * Disjunctions and \E split the path. The assigned variables are known statically at each point, so
 * a generator is just nested loops and assignments. Where paths join with different assigned
 * variables, the rest is compiled once per combination.
 *
 * Init is compiled the same way, but assigns unprimed variables (`context.initial`).
 */
import type { Expr } from '../semantics/ir.ts';
import { levelOf } from '../semantics/levels.ts';
import { resolveOverride } from '../semantics/override.ts';
import { callAction, localAction } from './action-calls.ts';
import { applyRule } from './action-rules.ts';
import { assignEqual, assignMember, test, unchanged } from './assignment.ts';
import { branches, caseAction, conditional, conjunction } from './branches.ts';
import { compose } from './composition.ts';
import type { Context, Continuation, Path } from './context.ts';
import { counted, profileOf } from './counting.ts';
import { forAll } from './for-all.ts';
import { compileLet } from './let.ts';
import { emitLoops } from './loops.ts';
import { splits } from './splits.ts';
import { angled, boxed } from './steps.ts';

export function compileAction(expr: Expr, context: Context, path: Path, then: Continuation): void {
  if (context.probe !== undefined && profileOf(context) !== undefined)
    counted(compileParts)(expr, context, path, then);
  else if (splits(expr, context.initial)) compileParts(expr, context, path, then);
  else test(expr, { ...context, assigned: path.assigned }, path, then);
}

// biome-ignore lint/complexity/noExcessiveLinesPerFunction: a flat switch, one case per construct.
function compileParts(expr: Expr, context: Context, path: Path, then: Continuation): void {
  const here: Context = { ...context, assigned: path.assigned };
  if (path.open && !context.initial && isLeaf(expr) && path.leaf?.(expr, here, path) === true)
    return;
  switch (expr.kind) {
    case 'and':
      return conjunction(expr.items, context, { ...path, open: false }, then);
    case 'or':
      return branches(
        context,
        path,
        then,
        expr.items.map((item) => (inner, next) => context.builder.action(item, inner, path, next)),
      );
    case 'builtin':
      return builtinAction(expr, here, path, then);
    case 'quantifier':
      if (expr.quantifier === '\\E') {
        context.out.push('{');
        emitLoops(
          expr.bindings,
          here,
          (inner) => context.builder.action(expr.body, inner, path, then),
          true,
        );
        context.out.push('}');
        return;
      }
      return forAll(expr.bindings, expr.body, here, path, then);
    case 'if': {
      const condition = here.builder.bool(expr.condition, here, 'the condition of IF');
      const closed = { ...path, open: false };
      return conditional(
        [
          {
            condition,
            action: (inner, next) => context.builder.action(expr.then, inner, closed, next),
          },
        ],
        (inner, next) => context.builder.action(expr.else, inner, closed, next),
        context,
        closed,
        then,
      );
    }
    case 'case':
      return caseAction(expr, here, path, then);
    case 'let':
      return compileLet(
        expr,
        here,
        (inner) => context.builder.action(expr.body, { ...inner, out: context.out }, path, then),
        true,
      );
    case 'call':
      return callAction(expr, here, path, then);
    case 'constant': {
      const { definition } = expr.constant;
      if (definition === undefined) return test(expr, here, path, then);
      return callAction(
        { kind: 'call', definition, args: expr.args, span: expr.span },
        here,
        path,
        then,
      );
    }
    case 'local':
    case 'callLocal':
      return localAction(expr, here, path, then);
    case 'index':
      return applyRule(expr, here, path, then);
    case 'boxAction':
      return context.builder.action(boxed(expr.action, expr.subscript, expr), context, path, then);
    case 'angleAction':
      return context.builder.action(angled(expr.action, expr.subscript, expr), context, path, then);
    default:
      return test(expr, here, path, then);
  }
}

/**
 * Whether the tree of disjunctions ends here. A quantifier over a constant set counts as a
 * disjunction; other quantifiers are first tried as a whole.
 */
function isLeaf(expr: Expr): boolean {
  switch (expr.kind) {
    case 'or':
    case 'local':
    case 'callLocal':
    case 'constant':
      return false;
    case 'call': {
      const definition = resolveOverride(expr.definition);
      return 'value' in definition || definition.native !== undefined || definition.recursive;
    }
    case 'builtin':
      return expr.name !== '\\/';
    case 'quantifier':
      return expr.quantifier === '\\A' || expr.bindings.some(({ set }) => levelOf(set) > 0);
    default:
      return true;
  }
}

function builtinAction(
  expr: Extract<Expr, { kind: 'builtin' }>,
  context: Context,
  path: Path,
  then: Continuation,
): void {
  const [a, b] = expr.args as readonly [Expr, Expr];
  switch (expr.name) {
    case '/\\':
      return conjunction([a, b], context, { ...path, open: false }, then);
    case '\\/':
      return branches(
        context,
        path,
        then,
        [a, b].map((item) => (inner, next) => context.builder.action(item, inner, path, next)),
      );
    case '=':
      return assignEqual(expr, context, path, then);
    case '\\in':
    case '\\subseteq':
      return assignMember(expr, context, path, then);
    case 'UNCHANGED':
      return unchanged(a, context, path, then);
    case '\\cdot':
      return compose(expr, context, path, then);
    case '=>': {
      const condition = context.builder.bool(a, context, 'the left side of =>');
      const closed = { ...path, open: false };
      return conditional(
        [{ condition, action: (inner, next) => context.builder.action(b, inner, closed, next) }],
        (inner, next) => next.emit(inner, closed),
        context,
        closed,
        then,
      );
    }
    default:
      return test(expr, context, path, then);
  }
}
