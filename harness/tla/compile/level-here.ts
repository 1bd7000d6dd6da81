/**
 * The level of an expression in its context. In isolation a bound name counts as a constant, but
 * here `t` in `LET s == x t == s + 1 IN t'` is known to depend on a variable, and so has another
 * value in the next state.
 */
import type { Expr, Level } from '../semantics/ir.ts';
import { argumentRank, levelOf, type Rank, type Ranks } from '../semantics/levels.ts';
import { type Context, findMeaning, type Meaning } from './context.ts';

export function levelHere(expr: Expr, context: Context): Level {
  return levelOf(expr, ranksIn(context));
}

/**
 * A call-by-name binding. Its level is computed once here, because it is read more often than it is
 * bound.
 */
export function named(
  expr: Expr,
  context: Context,
  current: Meaning | undefined,
): Extract<Meaning, { kind: 'named' }> {
  return { kind: 'named', expr, context, current, level: levelHere(expr, context) };
}

export function ranksIn(context: Context): Ranks {
  return (local) => rankOf(findMeaning(context, local));
}

function rankOf(meaning: Meaning | undefined): Rank | undefined {
  switch (meaning?.kind) {
    case 'named':
    case 'byName':
    case 'operator':
      return { level: meaning.level };
    case 'operatorArgument':
      return argumentRank(meaning.argument, ranksIn(meaning.context));
    default:
      return undefined;
  }
}
