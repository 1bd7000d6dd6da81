/**
 * Finds the fair actions that a constraint cuts off. ENABLED ignores constraints. So if constraints
 * remove all steps of a fair action in some state, a behaviour that stays there is unfair, and no
 * temporal property is checked on it.
 */
import { orError } from '../diagnostic.ts';
import { sourceText } from '../source-text.ts';
import type { Specification } from '../specification.ts';
import type { Span } from '../syntax/ast.ts';
import { compileAtomFamilies } from './atom-families.ts';
import type { Atom } from './formula.ts';
import { stride, type Watch } from './graph.ts';
import { type Found, type LivenessPlan, stepsOf } from './liveness.ts';

/** A WF or SF of the specification, all of whose steps are removed in some reachable state. */
export interface CutOffAction {
  /** The condition as it is written, such as `WF_vars(Send(p))`. */
  readonly fairness: string;
  readonly span: Span;
  /** The CONSTRAINT or ACTION_CONSTRAINT that removes one of the steps. */
  readonly constraint: string;
}

/**
 * Generates the steps of every state again. Each WF or SF is listed once, however many instances a
 * quantifier gives it. Throws whatever `watch` throws, and EvaluationError.
 */
export function cutOffActions(
  spec: Specification,
  plan: LivenessPlan,
  { table, onState }: Found,
  watch: Watch,
): readonly CutOffAction[] {
  const atoms = plan.fairSteps.map((atom) => plan.atoms[atom] as Atom);
  if (atoms.length === 0 || spec.constraints.length + spec.actionConstraints.length === 0)
    return [];
  const { program, next, brokenConstraint } = stepsOf(spec, plan);
  const fair = compileAtomFamilies({ variables: plan.variables, atoms });
  const conditionsOf = (target: Int32Array, among: readonly number[]): readonly number[] => {
    fair.program.loadNext(target, 0);
    return among.filter((index) => orError(() => fair.holds(index)) === true);
  };
  const textOf = sourceText(spec.texts);
  const found: CutOffAction[] = [];
  let open = [...atoms.keys()];
  let steps: { readonly target: Int32Array; readonly constraint: string | undefined }[] = [];
  program.sink = () => {
    steps.push({ target: program.next.slice(), constraint: brokenConstraint() });
  };
  for (let state = 0; state < table.size && open.length > 0; state++) {
    if (state % stride === 0) watch(0, () => `after ${state} states`);
    steps = [];
    onState?.(state);
    program.load(table.chunkOf(state), table.offsetOf(state));
    (program.entries[next] as () => void)();
    fair.program.load(table.chunkOf(state), table.offsetOf(state));
    const kept = steps.filter(({ constraint }) => constraint === undefined);
    for (const { target, constraint } of steps) {
      if (constraint === undefined) continue;
      for (const index of conditionsOf(target, open)) {
        if (!open.includes(index)) continue;
        if (kept.some((step) => conditionsOf(step.target, [index]).length > 0)) continue;
        const { expr } = atoms[index] as Atom;
        found.push({ fairness: textOf(expr.span), span: expr.span, constraint });
        open = open.filter((other) => atoms[other]?.expr !== expr);
      }
    }
  }
  return found;
}
