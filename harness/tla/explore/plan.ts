/**
 * Compiles one program for a search: the specification's behaviour and everything that is checked
 * during the search.
 */
import type { Entry } from '../compile/entry.ts';
import { type CompileOptions, compileProgram } from '../compile/program.ts';
import type { Expr } from '../semantics/ir.ts';
import { levelOf } from '../semantics/levels.ts';
import type { NamedFormula, Specification } from '../specification.ts';
import type { NamedEntry, SearchPlan } from './breadth-first.ts';

export interface PlannedSearch extends SearchPlan {
  /** The predicates of `_POSSIBLE` that have not been true yet; the search removes the others. */
  readonly unwitnessed: Set<NamedFormula>;
}

/** The program of a specification, with the indices of its entries. */
export function planSearch(
  spec: Specification,
  init: Expr,
  next: Expr,
  options: CompileOptions = {},
): PlannedSearch {
  const entries: Entry[] = [];
  const add = (entry: Entry): number => entries.push(entry) - 1;
  // A state formula reads the new state. An action formula reads both, with unprimed variables in
  // the old one.
  const predicates = (formulas: readonly NamedFormula[], ofSteps = false): NamedEntry[] =>
    formulas.map(({ name, expr }) => ({
      name,
      entry: add({
        kind: 'predicate',
        expr,
        reading: !ofSteps && levelOf(expr) <= 1 ? 'next' : 'current',
        parameters: [],
      }),
    }));
  const initial = add({
    kind: 'action',
    expr: init,
    parameters: [],
    initial: true,
    name: undefined,
  });
  const nextEntry = add({
    kind: 'action',
    expr: next,
    parameters: [],
    initial: false,
    name: undefined,
  });
  const places = {
    invariants: predicates(spec.invariants),
    constraints: predicates(spec.constraints),
    actionConstraints: predicates(spec.actionConstraints, true),
    initialProperties: predicates(spec.initialProperties),
    actionProperties: predicates(spec.actionProperties, true),
  };
  const possible = predicates(spec.possible);
  const program = compileProgram(entries, spec.variables, options);
  const unwitnessed = new Set(spec.possible);
  // Each becomes a last constraint that always holds, and so sees every state or step within the
  // real constraints.
  for (const [i, formula] of spec.possible.entries()) {
    const observer = possible[i] as NamedEntry;
    const holds = program.entries[observer.entry] as () => boolean;
    program.entries[observer.entry] = (): boolean => {
      if (unwitnessed.has(formula) && holds()) unwitnessed.delete(formula);
      return true;
    };
    places[levelOf(formula.expr) <= 1 ? 'constraints' : 'actionConstraints'].push(observer);
  }
  const { checkDeadlock } = spec;
  const { profile } = options;
  return { program, initial, next: nextEntry, ...places, checkDeadlock, unwitnessed, profile };
}
