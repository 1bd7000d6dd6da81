/**
 * The lines below an action in TLC's `-coverage`: one for each guard, assignment and condition.
 * TLC's count is a sum. An expression gets 1 whenever it is evaluated as a value, and 1 whenever
 * the rest of the action then gives a successor. An assignment is listed even if its count is 0,
 * which is how programs find the parts of a specification that never ran.
 */
import type { Probe, Profile } from '../compile/profile.ts';
import { definitionOf } from '../explore/formula-parts.ts';
import type { Expr } from '../semantics/ir.ts';
import { resolveOverride } from '../semantics/override.ts';
import type { Span } from '../syntax/ast.ts';

export interface ExpressionCount {
  readonly span: Span;
  readonly count: number;
  /** The number of enclosing expressions that have a line. */
  readonly depth: number;
}

export function expressionCounts(
  probe: Probe,
  profile: Profile,
  depth = 0,
): readonly ExpressionCount[] {
  const { expr, isAssignment } = probe;
  const count = countOf(probe, profile);
  const isListed = count !== undefined && (count > 0 || isAssignment);
  const own = isListed ? [{ span: expr.span, count, depth }] : [];
  // The parts were also evaluated inside a value, where nothing is counted.
  if (profile.count(probe.tested) > 0) return own;
  const inner = depth + own.length;
  let reached = profile.count(probe.reached);
  const value = (operand: Expr): readonly ExpressionCount[] =>
    reached === 0 || !hasCount(operand)
      ? []
      : [{ span: operand.span, count: reached, depth: inner }];
  const action = (part: Probe | undefined): readonly ExpressionCount[] =>
    part === undefined ? [] : expressionCounts(part, profile, inner);
  const parts = (): readonly ExpressionCount[] => [...probe.parts.values()].flatMap(action);
  if (expr.kind === 'if') return [...value(expr.condition), ...parts()];
  if (expr.kind === 'quantifier' && expr.quantifier === '\\E')
    return [...parts(), ...[...new Set(expr.bindings.map(({ set }) => set))].flatMap(value)];
  if (expr.kind === 'builtin' && expr.name === '=>')
    return [...own, ...value(expr.args[0] as Expr), ...parts()];
  if (expr.kind !== 'case') return [...own, ...parts()];
  const arms = expr.arms.flatMap((arm) => {
    const part = probe.parts.get(arm.value);
    const lines = [...value(arm.guard), ...action(part)];
    reached -= part === undefined ? 0 : profile.count(part.reached);
    return lines;
  });
  return [...arms, ...action(expr.other && probe.parts.get(expr.other))];
}

/** TLC has no counter for a LET, a number or a string, and keeps that of a substitution apart. */
function hasCount({ kind, standsFor }: Expr): boolean {
  return kind !== 'let' && kind !== 'value' && standsFor === undefined;
}

/** The operators of these modules are Java methods in TLC, so it does not look into them. */
const javaModules = new Set(['Naturals', 'Integers', 'Sequences', 'FiniteSets', 'TLC']);

/** Undefined if TLC's count does not follow from the probe. */
function countOf(probe: Probe, profile: Profile): number | undefined {
  const { expr, isAssignment, parts } = probe;
  const tested = profile.count(probe.tested);
  const reached = profile.count(probe.reached);
  const succeeded = profile.count(probe.succeeded);
  if (!hasCount(expr)) return undefined;
  if (tested + reached === 0) return 0;
  if (expr.kind === 'builtin' && expr.name === 'UNCHANGED')
    return tested === 0 && isVariables(expr.args[0] as Expr) ? succeeded : undefined;
  if (reached === 0) return tested;
  if (isAssignment) return tested + succeeded;
  if (expr.kind === 'builtin' && expr.name === '=>') {
    const [consequent] = parts.values();
    return consequent && tested + succeeded - profile.count(consequent.succeeded);
  }
  if (parts.size > 0) return tested;
  switch (expr.kind) {
    // TLC looks these up, which does not count as an evaluation.
    case 'variable':
      return tested + succeeded;
    case 'index':
      return expr.function.kind === 'variable' || expr.function.kind === 'index'
        ? tested + succeeded
        : undefined;
    case 'call': {
      const called = resolveOverride(expr.definition);
      const isJava = 'native' in called && called.native && javaModules.has(called.module);
      return isJava ? tested + succeeded : undefined;
    }
    case 'builtin':
      return expr.name === '\\cdot' ? undefined : tested + reached + succeeded;
    case 'field':
      return tested + reached + succeeded;
    default:
      return undefined;
  }
}

function isVariables(expr: Expr): boolean {
  if (expr.kind === 'tuple') return expr.items.length > 0 && expr.items.every(isVariables);
  const definition = definitionOf(expr);
  if (definition === undefined) return expr.kind === 'variable';
  return definition.parameters.length === 0 && isVariables(definition.body());
}
