/** The steps of Next that a WF or SF conjunct of the configuration's SPECIFICATION requires. */
import type { Program } from './compile/program.ts';
import { runEntry } from './compile/run-entry.ts';
import { EvaluationError, orError } from './diagnostic.ts';
import type { LoadedSpec } from './engine.ts';
import { sourceText } from './source-text.ts';
import type { Spec, State, Successor } from './spec.ts';
import { type Atom, AtomTable, compileAtoms } from './temporal/formula.ts';
import { FormulaReader } from './temporal/reader.ts';
import { codeOf, useVocabulary } from './values/intern.ts';

/** Programs with an entry for each condition. A state at rest seldom enables one, so `taken` is compiled on first use. */
interface Conditions {
  readonly enabled: Program;
  taken(): Program;
}

const compiled = new WeakMap<Spec, Conditions>();

/** Next may let any of millions of ticks pass, and that many successors do not fit in memory. */
const successorsMax = 50_000;

export function hasFairness(spec: Spec): boolean {
  return (spec as LoadedSpec).specification.fairness.length > 0;
}

/**
 * The successors that are `<<A>>_v` steps of some `WF_v(A)` or `SF_v(A)`, among the steps of the selected actions.
 * Of too many successors only the first are tried, and the result is undefined if none of those is fair.
 * Throws EvaluationError, and DiagnosticError for fairness that the engine cannot expand.
 */
export function fairSuccessors(
  spec: Spec,
  state: State,
  isSelected: (action: string) => boolean,
): readonly Successor[] | undefined {
  const conditions = compiled.get(spec) ?? compileFairSteps(spec as LoadedSpec);
  compiled.set(spec, conditions);
  useVocabulary((spec as LoadedSpec).specification.vocabulary);
  const codes = Int32Array.from(state, codeOf);
  // Quantified fairness has hundreds of conditions, and few are enabled. Only those are tried on each successor.
  const enabled = [...conditions.enabled.entries.keys()].filter((index) => {
    conditions.enabled.load(codes, 0);
    return mayHold(() => runEntry(conditions.enabled, index));
  });
  if (enabled.length === 0) return [];
  const { successors, error } = enumerableSuccessors(spec, state);
  const fair = successors.filter(({ action, state: next }) => {
    if (!isSelected(action) || next.every((value, i) => value === state[i])) return false;
    const program = conditions.taken();
    program.load(codes, 0);
    program.loadNext(Int32Array.from(next, codeOf), 0);
    return enabled.some((isTaken) => runEntry(program, isTaken));
  });
  if (fair.length === 0 && error !== undefined) throw error;
  return fair.length === 0 && successors.length === successorsMax ? undefined : fair;
}

/** If Next cannot be enumerated, as with `\E time \in Nat`, the successors of those actions that can, and the error. */
function enumerableSuccessors(
  spec: Spec,
  state: State,
): { readonly successors: readonly Successor[]; readonly error?: EvaluationError } {
  const whole = orError(() => spec.successors(state, successorsMax));
  if (!(whole instanceof EvaluationError)) return { successors: whole };
  const successors = spec.steps.flatMap((action) => {
    const open = spec.actions.get(action)?.parameters.map(() => undefined) ?? [];
    const own = orError(() => spec.inferredSuccessors(action, open, state));
    return own instanceof EvaluationError ? [] : own;
  });
  return { successors, error: whole };
}

/** ENABLED may have no value for an action that leaves variables open, although its steps can be tested. */
function mayHold(isEnabled: () => boolean): boolean {
  return orError(isEnabled) !== false;
}

function compileFairSteps({ specification }: LoadedSpec): Conditions {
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
  const { fairness } = reader.readAssumptions(specification.fairness, 'implied');
  const compile = (part: keyof Conditions): Program =>
    compileAtoms({ variables, atoms: fairness.map((each) => table.atoms[each[part]] as Atom) });
  let taken: Program | undefined;
  return { enabled: compile('enabled'), taken: () => (taken ??= compile('taken')) };
}
