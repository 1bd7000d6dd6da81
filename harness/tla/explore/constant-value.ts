/** Evaluates constant expressions before the search. An undefined expression gives `undefined`. */
import { compileProgram } from '../compile/program.ts';
import { callsTlcGet } from '../compile/purity.ts';
import { evaluationFailure } from '../diagnostic.ts';
import type { Expr, Variable } from '../semantics/ir.ts';
import type { Value } from '../values/value.ts';

/**
 * Whether this is a number or string, or a definition of one. TLC pre-evaluates constant
 * definitions, but not these.
 */
export function isLiteral(expr: Expr): boolean {
  if (expr.kind === 'value') return typeof expr.value !== 'boolean';
  if (expr.kind !== 'call' || expr.args.length > 0) return false;
  const { native, override } = expr.definition;
  if (native !== undefined || override !== undefined) return false;
  const body = expr.definition.body();
  return body.kind === 'value' && typeof body.value !== 'boolean';
}

export function constantValue(expr: Expr, variables: readonly Variable[]): Value | undefined {
  // The statistics and registers of the search do not exist yet.
  if (callsTlcGet(expr)) return undefined;
  try {
    const entry = { kind: 'value', expr, reading: 'current', parameters: [] } as const;
    const program = compileProgram([entry], variables);
    return (program.entries[0] as () => Value)();
  } catch (error) {
    evaluationFailure(error);
    return undefined;
  }
}
