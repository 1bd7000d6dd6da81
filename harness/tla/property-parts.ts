/**
 * Splits a PROPERTY into the safety parts checked during the search and the liveness parts checked
 * afterwards.
 */
import type { Expr } from './semantics/ir.ts';
import type { TemporalParts } from './semantics/temporal-parts.ts';

export interface PropertyParts {
  /** In every state. */
  readonly invariants: readonly Expr[];
  /** In the initial states. */
  readonly initial: readonly Expr[];
  /** On every step. */
  readonly steps: readonly Expr[];
  readonly liveness: readonly Expr[];
}

/**
 * TLC treats []P inside a LET or an operator with arguments as a temporal formula. It then has
 * another exit code, and is checked only within the constraints and on the behaviours that
 * SPECIFICATION allows.
 */
export function propertyParts(parts: TemporalParts, isBounded: boolean): PropertyParts {
  const others = parts.invariants.filter(({ isPlain }) => !isPlain).map(({ expr }) => expr);
  const soon = isBounded ? [] : others;
  return {
    invariants: parts.invariants.filter(({ isPlain }) => isPlain).map(({ expr }) => expr),
    initial: [...parts.initial, ...soon],
    steps: [...parts.steps.map(({ whole }) => whole), ...soon.map(next)],
    liveness: [...parts.temporal, ...(isBounded ? others.map(always) : [])],
  };
}

function next(expr: Expr): Expr {
  return { kind: 'builtin', name: "'", args: [expr], span: expr.span };
}

export function always(expr: Expr): Expr {
  return { kind: 'builtin', name: '[]', args: [expr], span: expr.span };
}
