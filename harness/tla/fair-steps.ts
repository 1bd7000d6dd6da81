/** The steps of Next that a WF or SF conjunct of the configuration's SPECIFICATION requires. */
import type { Program } from './compile/program.ts';
import type { LoadedSpec } from './engine.ts';
import { sourceText } from './source-text.ts';
import type { Spec, State, Successor } from './spec.ts';
import { type Atom, AtomTable, compileAtoms } from './temporal/formula.ts';
import { FormulaReader } from './temporal/reader.ts';
import { codeOf, useVocabulary } from './values/intern.ts';

const programs = new WeakMap<Spec, Program>();

export function hasFairness(spec: Spec): boolean {
  return (spec as LoadedSpec).specification.fairness.length > 0;
}

/**
 * The successors that are `<<A>>_v` steps of some `WF_v(A)` or `SF_v(A)`. Throws EvaluationError, and DiagnosticError
 * for fairness that the engine cannot expand.
 */
export function fairSuccessors(spec: Spec, state: State): readonly Successor[] {
  const successors = spec.successors(state);
  const program = programs.get(spec) ?? compileFairSteps(spec as LoadedSpec);
  programs.set(spec, program);
  return successors.filter((successor) => {
    program.load(Int32Array.from(state, codeOf), 0);
    program.loadNext(Int32Array.from(successor.state, codeOf), 0);
    return program.entries.some((isTaken) => (isTaken as () => boolean)());
  });
}

function compileFairSteps({ specification }: LoadedSpec): Program {
  const { variables, vocabulary, texts } = specification;
  useVocabulary(vocabulary);
  const table = new AtomTable();
  const reader = new FormulaReader(table, {
    variables,
    before: undefined,
    after: new Int32Array(variables.length),
    reading: 'next',
    textOf: sourceText(texts),
  });
  const { fairness } = reader.readAssumptions(specification.fairness);
  return compileAtoms({
    variables,
    atoms: fairness.map(({ taken }) => table.atoms[taken] as Atom),
  });
}
