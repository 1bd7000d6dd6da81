/**
 * Rewrites a state predicate as an initial predicate that enumerates its states. One conjunct gives
 * each variable its range, and every other is a test. No conjunct is dropped, so the order decides
 * only the time and the evaluation errors.
 */

import { conjunctsOf } from './compile/conjuncts.ts';
import { mayBeInfinite } from './compile/purity.ts';
import { readsOf } from './compile/reads.ts';
import { splits } from './compile/splits.ts';
import { nativeOperator } from './constants.ts';
import type { Expr } from './semantics/ir.ts';
import { resolveOverride } from './semantics/override.ts';
import { interval } from './values/numbers.ts';

interface Conjunct {
  readonly expr: Expr;
  /** The indexes of its variables. */
  readonly reads: readonly number[];
  /** The variable to which it gives a finite range. */
  readonly ranges: number | undefined;
}

/**
 * With `earliest`, a test runs as soon as its variables have values, which prunes most. With
 * `written`, tests keep their order, so that none runs before a conjunct that guards it.
 */
export function enumerationOf(predicate: Expr, order: 'earliest' | 'written'): Expr {
  const written = conjunctsOf(predicate).map(unfolded);
  const pending = written.flatMap((expr) => [...boundedRange(expr, written), expr]).map(conjunctOf);
  const assigned = new Set<number>();
  const missing = ({ reads }: Conjunct): number =>
    reads.filter((index) => !assigned.has(index)).length;
  const isRange = ({ ranges }: Conjunct): boolean => ranges !== undefined && !assigned.has(ranges);
  const items: Expr[] = [];
  while (pending.length > 0) {
    const tests = pending.filter((each) => !isRange(each));
    const [test] = order === 'earliest' ? tests.sort((a, b) => missing(a) - missing(b)) : pending;
    const ranges = pending.filter((each) => isRange(each) && missing(each) === 1);
    const isReady = test !== undefined && missing(test) === 0;
    // Without a range, a conjunct such as `x = 1 \/ x = 2` may still assign its variables.
    const next = isReady
      ? test
      : (ranges.find(({ expr }) => expr.kind === 'builtin' && expr.name === '=') ??
        ranges.find((each) => test?.reads.includes(each.ranges as number)) ??
        ranges[0] ??
        pending.find(({ expr }) => splits(expr, true) && !mayBeInfinite(expr)) ??
        (pending[0] as Conjunct));
    items.push(missing(next) === 0 ? asTest(next.expr) : next.expr);
    for (const index of next.reads) assigned.add(index);
    pending.splice(pending.indexOf(next), 1);
  }
  return { kind: 'and', items, span: predicate.span };
}

/** Looks through definitions without parameters. */
function unfolded(expr: Expr): Expr {
  if (expr.kind !== 'call' || expr.args.length > 0) return expr;
  const definition = resolveOverride(expr.definition);
  return 'value' in definition || definition.native !== undefined || definition.recursive
    ? expr
    : unfolded(definition.body());
}

function variablesOf(expr: Expr): readonly number[] {
  const { current, next } = readsOf([expr], 'current');
  return [...new Set([...current, ...next])];
}

function indexOf(expr: Expr | undefined): number | undefined {
  return expr?.kind === 'variable' ? expr.variable.index : undefined;
}

function conjunctOf(expr: Expr): Conjunct {
  const [left, right] =
    expr.kind === 'builtin' && ['=', '\\in', '\\subseteq'].includes(expr.name) ? expr.args : [];
  const index = indexOf(left);
  const isRange =
    index !== undefined &&
    right !== undefined &&
    !mayBeInfinite(right) &&
    !variablesOf(right).includes(index);
  return { expr, reads: variablesOf(expr), ranges: isRange ? index : undefined };
}

/**
 * In an initial predicate, `A \/ B` evaluates B even if A holds. Under a negation it is an ordinary
 * formula.
 */
function asTest(expr: Expr): Expr {
  const not = (operand: Expr): Expr => ({
    kind: 'builtin',
    name: '~',
    args: [operand],
    span: expr.span,
  });
  return not(not(expr));
}

function nativeName(expr: Expr): string {
  const definition = expr.kind === 'call' ? resolveOverride(expr.definition) : undefined;
  return definition !== undefined && 'native' in definition && definition.native
    ? definition.name
    : '';
}

/** For `x \in Nat` or `x \in Int`: the conjunct `x \in low..high`, if the others imply one. */
function boundedRange(expr: Expr, conjuncts: readonly Expr[]): Expr[] {
  if (expr.kind !== 'builtin' || expr.name !== '\\in') return [];
  const { span } = expr;
  const [variable, set] = expr.args as readonly [Expr, Expr];
  const index = indexOf(variable);
  const name = nativeName(unfolded(set));
  if (index === undefined || (name !== 'Nat' && name !== 'Int')) return [];
  const lows: Expr[] = name === 'Nat' ? [{ kind: 'value', value: 0, span }] : [];
  const highs: Expr[] = [];
  for (const each of conjuncts) {
    const sign = nativeName(each);
    if (each.kind !== 'call' || !/^[<>]=?$/.test(sign)) continue;
    const [low, high] = (sign.startsWith('<') ? each.args : each.args.toReversed()) as [Expr, Expr];
    if (indexOf(low) === index) highs.push(high);
    if (indexOf(high) === index) lows.push(low);
  }
  const definition = nativeOperator({ name: '..', span }, 2, interval);
  return lows.flatMap((low) =>
    highs.map(
      (high): Expr => ({
        ...expr,
        args: [variable, { kind: 'call', definition, args: [low, high], span }],
      }),
    ),
  );
}
