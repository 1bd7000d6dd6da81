/** The steps of Next that a WF or SF conjunct of the configuration's SPECIFICATION requires. */
import { EvaluationError, orError } from './diagnostic.ts';
import type { LoadedSpec } from './engine.ts';
import { type Argument, type Definition, type Expr, isOperatorArgument } from './semantics/ir.ts';
import { resolveOverride } from './semantics/override.ts';
import { takeApart } from './semantics/temporal-parts.ts';
import { parts } from './semantics/walk.ts';
import { sourceText } from './source-text.ts';
import type { Spec, State, Successor } from './spec.ts';
import { callOf } from './specification.ts';
import { type AtomFamilies, compileAtomFamilies } from './temporal/atom-families.ts';
import { type Atom, AtomTable } from './temporal/formula.ts';
import { bindingOf } from './temporal/level-at.ts';
import { FormulaReader } from './temporal/reader.ts';
import { codeOf, useVocabulary } from './values/intern.ts';

/** One `WF_v(A)` or `SF_v(A)`. A quantified formula has one for each value of its variables. */
export interface FairnessCondition {
  readonly isStrong: boolean;
  /** The names of the definitions that `A` is made of. */
  names(): ReadonlySet<string>;
  /** Whether this is an `<<A>>_v` step. Throws EvaluationError. */
  isTaken(from: State, to: State): boolean;
}

/**
 * Two atoms for each condition. A state at rest seldom enables one, so `taken` is compiled on first
 * use.
 */
interface Conditions {
  readonly all: readonly FairnessCondition[];
  readonly enabled: AtomFamilies;
  /** Tells for the index of a condition whether this step takes its action. */
  takenBy(from: State, to: State): (index: number) => boolean;
}

const compiled = new WeakMap<Spec, Map<readonly Expr[], Conditions>>();

/** Next may let any of millions of ticks pass, and that many successors do not fit in memory. */
export const successorsMax = 50_000;

export function hasFairness(spec: Spec): boolean {
  return (spec as LoadedSpec).specification.fairness.length > 0;
}

/**
 * The temporal conjuncts of the configuration's SPECIFICATION, or if it has none, of the definition
 * `name`.
 */
export function fairnessOr(spec: Spec, name: string): readonly Expr[] {
  const { fairness, resolved } = (spec as LoadedSpec).specification;
  const found = fairness.length > 0 ? undefined : resolved.scope.find(name);
  return found?.kind === 'definitionEntity' && found.definition.parameters.length === 0
    ? takeApart(callOf(found.definition), false).temporal
    : fairness;
}

/**
 * The successors that are `<<A>>_v` steps of some `WF_v(A)` or `SF_v(A)`, among the steps of the
 * selected actions. Of too many successors only the first are tried, and the result is undefined if
 * none of those is fair. Throws EvaluationError, and DiagnosticError for fairness that the engine
 * cannot expand.
 */
export function fairSuccessors(
  spec: Spec,
  state: State,
  isSelected: (action: string) => boolean,
  fairness = (spec as LoadedSpec).specification.fairness,
): readonly Successor[] | undefined {
  const list = (): Listed => enumerableSuccessors(spec, state);
  return fairAmong(spec, state, { list, isSelected, fairness });
}

export interface FairStep extends Successor {
  /** The conditions that make the step fair. */
  readonly conditions: readonly FairnessCondition[];
}

/** Throws DiagnosticError for fairness that the engine cannot expand. */
export function fairnessConditions(spec: Spec): readonly FairnessCondition[] {
  return conditionsOf(spec, (spec as LoadedSpec).specification.fairness).all;
}

/** Like `fairSuccessors`, for the steps of another form of Next, such as one with other labels. */
export function fairStepsOf(
  spec: Spec,
  state: State,
  stepper: (limit: number) => readonly Successor[],
): readonly FairStep[] | undefined {
  const { fairness } = (spec as LoadedSpec).specification;
  const list = (): Listed => ({ successors: stepper(successorsMax) });
  return fairAmong(spec, state, { list, isSelected: () => true, fairness });
}

interface Listed {
  readonly successors: readonly Successor[];
  /** Set if some successors could not be listed. */
  readonly error?: EvaluationError;
}

interface Selection {
  /** It is called only if some condition is enabled. */
  readonly list: () => Listed;
  readonly isSelected: (action: string) => boolean;
  readonly fairness: readonly Expr[];
}

function conditionsOf(spec: Spec, fairness: readonly Expr[]): Conditions {
  const known = compiled.get(spec) ?? new Map<readonly Expr[], Conditions>();
  const conditions = known.get(fairness) ?? compileFairSteps(spec as LoadedSpec, fairness);
  compiled.set(spec, known.set(fairness, conditions));
  return conditions;
}

function fairAmong(
  spec: Spec,
  state: State,
  { list, isSelected, fairness }: Selection,
): readonly FairStep[] | undefined {
  const conditions = conditionsOf(spec, fairness);
  useVocabulary((spec as LoadedSpec).specification.vocabulary);
  const codes = Int32Array.from(state, codeOf);
  // Quantified fairness has hundreds of conditions, and few are enabled. Only those are tried on
  // each successor.
  const enabled = [...conditions.all.entries()].filter(([index]) => {
    conditions.enabled.program.load(codes, 0);
    return mayHold(() => conditions.enabled.holds(index));
  });
  if (enabled.length === 0) return [];
  const { successors, error } = list();
  const changing = successors.filter(({ state: next }) => !isSameState(next, state));
  // Two actions may lead to the same state. A condition that names one does not make the other
  // fair.
  const belongsToTwin = (
    condition: FairnessCondition,
    { action, state: next }: Successor,
  ): boolean => {
    const names = condition.names();
    if (names.has(action)) return false;
    return changing.some((twin) => names.has(twin.action) && isSameState(twin.state, next));
  };
  const fair = changing.flatMap((step) => {
    if (!isSelected(step.action)) return [];
    const isTaken = conditions.takenBy(state, step.state);
    const own = enabled.flatMap(([index, condition]) =>
      isTaken(index) && !belongsToTwin(condition, step) ? condition : [],
    );
    return own.length === 0 ? [] : { ...step, conditions: own };
  });
  if (fair.length === 0 && error !== undefined) throw error;
  return fair.length === 0 && successors.length === successorsMax ? undefined : fair;
}

function isSameState(one: State, other: State): boolean {
  return one.every((value, i) => value === other[i]);
}

/**
 * If Next cannot be enumerated, as with `\E time \in Nat`, the successors of those actions that
 * can, and the error.
 */
function enumerableSuccessors(spec: Spec, state: State): Listed {
  const whole = orError(() => spec.successors(state, successorsMax));
  if (!(whole instanceof EvaluationError)) return { successors: whole };
  const successors = spec.steps.flatMap((action) => {
    const open = spec.actions.get(action)?.parameters.map(() => undefined) ?? [];
    const own = orError(() => spec.inferredSuccessors(action, open, state));
    return own instanceof EvaluationError ? [] : own;
  });
  return { successors, error: whole };
}

/**
 * ENABLED may have no value for an action that leaves variables open, although its steps can be
 * tested.
 */
function mayHold(isEnabled: () => boolean): boolean {
  return orError(isEnabled) !== false;
}

function compileFairSteps({ specification }: LoadedSpec, conjuncts: readonly Expr[]): Conditions {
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
  const { fairness } = reader.readAssumptions(conjuncts, 'implied');
  const compile = (part: 'enabled' | 'taken'): AtomFamilies =>
    compileAtomFamilies({
      variables,
      atoms: fairness.map((each) => table.atoms[each[part]] as Atom),
    });
  let taken: AtomFamilies | undefined;
  const takenBy = (from: State, to: State): ((index: number) => boolean) => {
    useVocabulary(vocabulary);
    taken ??= compile('taken');
    taken.program.load(Int32Array.from(from, codeOf), 0);
    taken.program.loadNext(Int32Array.from(to, codeOf), 0);
    return taken.holds;
  };
  const all = fairness.map((each, index): FairnessCondition => {
    let names: ReadonlySet<string> | undefined;
    return {
      isStrong: each.strength === 'SF',
      names: () => (names ??= definitionsIn(table.atoms[each.taken] as Atom)),
      isTaken: (from, to) => takenBy(from, to)(index),
    };
  });
  return { all, enabled: compile('enabled'), takenBy };
}

/** Follows calls, and the parameters and LET definitions around the atom, but not ENABLED. */
function definitionsIn({ expr, around }: Atom): ReadonlySet<string> {
  const names = new Set<string>();
  const seen = new Set<Argument>();
  const visit = (item: Argument): void => {
    if (seen.has(item)) return;
    seen.add(item);
    if (item.kind === 'builtin' && item.name === 'ENABLED') return;
    const definition = calledDefinition(item);
    if (definition !== undefined) {
      names.add(definition.name);
      visit(definition.body());
    }
    const bound = 'local' in item ? bindingOf(item.local, around)?.argument : undefined;
    if (bound !== undefined) visit(bound.kind === 'letDefinition' ? bound.body : bound);
    for (const part of partsAndArguments(item)) visit(part);
  };
  visit(expr);
  return names;
}

function partsAndArguments(item: Argument): readonly Argument[] {
  if (item.kind === 'lambda') return [item.body];
  return [...('args' in item ? item.args : []), ...(isOperatorArgument(item) ? [] : parts(item))];
}

/** The definition that an expression or an operator argument calls, if it is written in TLA+. */
function calledDefinition(item: Argument): Definition | undefined {
  const called = item.kind === 'constant' ? item.constant : item;
  if (!('definition' in called) || called.definition === undefined) return undefined;
  const definition = resolveOverride(called.definition);
  return 'value' in definition || definition.native !== undefined ? undefined : definition;
}
