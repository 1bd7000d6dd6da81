/** The operators of the language itself. */
import { unreachable } from '../diagnostic.ts';
import type { Expr } from '../semantics/ir.ts';
import { Tag } from '../values/value.ts';
import { isHoistable } from './analysis.ts';
import { isComposed } from './composition.ts';
import { type Context, fail, primed } from './context.ts';
import { compileJunction } from './logic.ts';
import { listOf } from './loops.ts';

export function compileBuiltin(expr: Extract<Expr, { kind: 'builtin' }>, context: Context): string {
  const { builder } = context;
  const [a, b] = expr.args as readonly [Expr, Expr];
  const left = (): string => builder.expr(a, context);
  const both = (): string => `${builder.expr(a, context)}, ${builder.expr(b, context)}`;
  switch (expr.name) {
    case '=':
      return compileEquality(a, b, context);
    case '#':
      return `!${compileEquality(a, b, context)}`;
    case '~':
      return `!${builder.bool(a, context, 'the argument of ~')}`;
    case '/\\':
      return compileJunction('and', [a, b], context);
    case '\\/':
      return compileJunction('or', [a, b], context);
    case '=>':
      return compileJunction(
        'or',
        [{ kind: 'builtin', name: '~', args: [a], span: a.span }, b],
        context,
      );
    case '<=>':
      return `(${builder.bool(a, context, 'an argument of <=>')} === ${builder.bool(b, context, 'an argument of <=>')})`;
    case '\\in':
      return `member(${both()})`;
    case '\\notin':
      return `!member(${both()})`;
    case '\\subseteq':
      return `subsetEq(${both()})`;
    case '\\cup':
      return compileAlgebra('union', 'withElement', [a, b], context);
    case '\\cap':
      return `intersect(${both()})`;
    case '\\':
      return compileAlgebra('difference', 'withoutElement', [a, b], context);
    case 'UNION':
      // A set inside a set gets enumerated, but UNION needs its operands in their lazy form.
      if (a.kind === 'map') return `bigUnionOf(${listOf(a, context)})`;
      if (a.kind === 'set')
        return `bigUnionOf([${a.items.map((item) => builder.expr(item, context)).join(', ')}])`;
      return `bigUnion(${left()})`;
    case 'SUBSET':
      return `powerset(${left()})`;
    case 'DOMAIN':
      return `domainOf(${left()})`;
    case "'":
      return builder.expr(a, primed(context));
    case 'UNCHANGED':
      return compileUnchanged(a, context);
    case 'ENABLED':
      return builder.enabled(a, expr.owner, context);
    case '\\cdot':
      return isComposed(expr, context);
    case '[]':
    case '<>':
    case '~>':
    case '-+->':
      return fail(`${expr.name} is temporal: it has no value in a state`, context);
    default:
      return unreachable(expr.name);
  }
}

/**
 * Calls `ofElement` if the right operand is written `{x}`, so that this set need not be built, and
 * otherwise `ofSets`.
 */
function compileAlgebra(
  ofSets: string,
  ofElement: string,
  [a, b]: readonly [Expr, Expr],
  context: Context,
): string {
  // Inside an instance's ENABLED, the set can stand for a variable.
  const isSingleton = b.kind === 'set' && b.items.length === 1 && context.owner === undefined;
  const element = isSingleton && !isHoistable(b) ? b.items[0] : undefined;
  const left = context.builder.expr(a, context);
  return `${element === undefined ? ofSets : ofElement}(${left}, ${context.builder.expr(element ?? b, context)})`;
}

function compileEquality(a: Expr, b: Expr, context: Context): string {
  const left = context.builder.expr(a, context);
  const right = context.builder.expr(b, context);
  if (right === 'emptySet' || right === 'emptyTuple') return `isEmpty(${left}, ${right})`;
  const isText = b.kind === 'value' && typeof b.value === 'object' && b.value.tag === Tag.str;
  return `${isText ? 'isString' : 'equal'}(${left}, ${right})`;
}

/** `UNCHANGED e` as a predicate: e' = e. */
function compileUnchanged(expr: Expr, context: Context): string {
  if (expr.kind === 'tuple' && expr.items.length > 0) {
    const items = expr.items.map(
      (item): Expr => ({ kind: 'builtin', name: 'UNCHANGED', args: [item], span: item.span }),
    );
    return compileJunction('and', items, context);
  }
  return `equal(${context.builder.expr(expr, primed(context))}, ${context.builder.expr(expr, context)})`;
}
