/**
 * Tells whether a step exceeds a limit of the CONSTRAINTs. Each conjunct is a limit of its own, so
 * the question also has an answer in a state that is already beyond some other limit.
 */
import { compileProgram, type Program } from './compile/program.ts';
import { runEntry } from './compile/run-entry.ts';
import { orError } from './diagnostic.ts';
import type { LoadedSpec } from './engine.ts';
import { conjuncts, definitionOf } from './explore/formula-parts.ts';
import type { Expr } from './semantics/ir.ts';
import type { Spec, State } from './spec.ts';
import { codeOf, useVocabulary } from './values/intern.ts';

const compiled = new WeakMap<Spec, readonly Program[]>();

/** Whether some conjunct of the constraints holds in `from`, and not in `to`. */
export function exceedsConstraint(spec: Spec, from: State, to: State): boolean {
  const { constraints, variables, vocabulary } = (spec as LoadedSpec).specification;
  useVocabulary(vocabulary);
  const compile = (expr: Expr): Program =>
    compileProgram([{ kind: 'predicate', expr, parameters: [], reading: 'current' }], variables);
  const limits = compiled.get(spec) ?? constraints.flatMap(({ expr }) => split(expr)).map(compile);
  compiled.set(spec, limits);
  return limits.some((limit) => holds(limit, from) && !holds(limit, to));
}

/** Looks through definitions without parameters, and through `\A`. */
function split(expr: Expr): readonly Expr[] {
  if (expr.kind === 'quantifier' && expr.quantifier === '\\A')
    return split(expr.body).map((body) => ({ ...expr, body }));
  const definition = definitionOf(expr);
  if (definition?.parameters.length === 0 && !definition.recursive) return split(definition.body());
  return conjuncts(expr)?.flatMap(split) ?? [expr];
}

/** A conjunct may have no value where an earlier conjunct is false. */
function holds(limit: Program, state: State): boolean {
  limit.load(Int32Array.from(state, codeOf), 0);
  return orError(() => runEntry(limit)) === true;
}
