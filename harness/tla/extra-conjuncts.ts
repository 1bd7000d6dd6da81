/**
 * Warns about conjuncts of a SPECIFICATION other than Init, [][Next]_vars and fairness. Temporal
 * properties are checked on the behaviours that satisfy them, but the state search ignores them, as
 * TLC's does.
 */
import { truncated } from '../lib/text.ts';
import { type Argument, type Expr, isOperatorArgument, type Local } from './semantics/ir.ts';
import { levelOf } from './semantics/levels.ts';
import { resolveOverride } from './semantics/override.ts';
import type { TemporalParts } from './semantics/temporal-parts.ts';
import { sourceText } from './source-text.ts';
import type { Span } from './syntax/ast.ts';

/** Longer formulas are truncated. */
const shownMax = 80;

export function remarksOnAssumed(
  name: string,
  { invariants, temporal }: TemporalParts,
  texts: ReadonlyMap<string, string>,
): string[] {
  const textOf = sourceText(texts);
  const others = temporal.filter((expr) => !isFairness(expr, new Map())).map(({ span }) => span);
  return [...invariants.map(({ span }) => span), ...others].map((span) => {
    const text = textOf(span);
    const shown = truncated(text, shownMax);
    return `${name} also requires ${shown} (${placeOf(span)}), which the state search ignores: a counterexample to an invariant may not be a behaviour of ${name}`;
  });
}

/**
 * The text of the conjuncts that are not fairness conditions, or that choose one by the initial
 * state.
 */
export function otherConjuncts(
  conjuncts: readonly Expr[],
  texts: ReadonlyMap<string, string>,
): readonly string[] {
  return conjuncts
    .filter((expr) => !isFairness(expr, new Map(), 'fixed'))
    .map(({ span }) => sourceText(texts)(span).replace(/\s+/g, ' ').slice(0, shownMax));
}

function placeOf({ file, line, column }: Span): string {
  return `${file}:${line}:${column}`;
}

/**
 * Recognises WF and SF through definitions and quantifiers. `names`: the bindings of parameters and
 * LET names. `fixed`: no IF may read a variable.
 */
function isFairness(expr: Expr, names: ReadonlyMap<Local, Expr>, fixed?: 'fixed'): boolean {
  const isFair = (part: Expr): boolean => isFairness(part, names, fixed);
  switch (expr.kind) {
    case 'fairness':
      return true;
    case 'and':
      return expr.items.every(isFair);
    case 'quantifier':
      return expr.quantifier === '\\A' && isFair(expr.body);
    case 'if':
      return !(fixed && levelOf(expr.condition) > 0) && isFair(expr.then) && isFair(expr.else);
    case 'let': {
      const defined = expr.definitions.filter(({ recursive }) => !recursive);
      const bodies = defined.map(({ local, body }) => [local, body] as const);
      return isFairness(expr.body, new Map([...names, ...bodies]), fixed);
    }
    case 'local':
    case 'callLocal': {
      const meant = names.get(expr.local);
      return meant !== undefined && isFair(meant);
    }
    case 'call': {
      const definition = resolveOverride(expr.definition);
      if ('value' in definition || definition.native !== undefined || definition.recursive)
        return false;
      const given = definition.parameters.flatMap((local, i) => {
        const argument = expr.args[i] as Argument;
        return isOperatorArgument(argument) ? [] : [[local, argument] as const];
      });
      return isFairness(definition.body(), new Map([...names, ...given]), fixed);
    }
    default:
      return expr.kind === 'builtin' && expr.name === '/\\' && expr.args.every(isFair);
  }
}
