/**
 * The definition of an allowed step, shared by replay, refine, drive and validate: a step named
 * `A(args)` must satisfy `A(args) /\ [Next]_vars`, where Next is the next-state relation of the
 * configuration. The action alone is not enough, because Next may lack it, guard it or bound its
 * arguments, and model checking has explored only the steps of Next.
 */
import { EvaluationError, orError } from '../../tla/diagnostic.ts';
import type { Falsehood, Spec, State } from '../../tla/spec.ts';
import type { Value } from '../../tla/values/value.ts';

/** An action with all its arguments. */
export interface ActionCall {
  readonly name: string;
  readonly args: readonly Value[];
}

/** Throws EvaluationError where the specification has no value for the step. */
export function isAllowed(spec: Spec, { name, args }: ActionCall, from: State, to: State): boolean {
  const isTaken = orError(() => spec.isNextAs(name, args, from, to));
  if (isTaken === true) return true;
  const holds = orError(() => spec.isStep(name, args, from, to));
  // Next may take the step under another name, or reach the action in a way that is not visible in
  // its branches.
  if (typeof holds === 'boolean') return holds && spec.isNext(from, to);
  // An action need not have a value for arguments that Next never gives it.
  if (isTaken === false) return false;
  throw holds;
}

/** A state has more successors than a search can examine. The message names the action. */
export class SuccessorLimitError extends EvaluationError {}

/** Returns the steps of an action. Throws SuccessorLimitError if `limit` has cut their list. */
export function uncut<Step>(
  steps: readonly Step[],
  action: string,
  limit?: number,
): readonly Step[] {
  if (limit === undefined || steps.length < limit) return steps;
  throw new SuccessorLimitError(`${action} gives one state ${limit} successors or more`);
}

/** Every state that an allowed step of this action leads to. Throws SuccessorLimitError. */
export function allowedSuccessors(
  spec: Spec,
  action: ActionCall,
  from: State,
  limit?: number,
): readonly State[] {
  const own = orError(() => spec.successorsOf(action.name, action.args, from, limit));
  // An action may leave some variables to the conjuncts beside it in Next. Then only Next can
  // generate its steps.
  const candidates =
    own instanceof EvaluationError
      ? [from, ...uncut(spec.successors(from, limit), 'Next', limit).map(({ state }) => state)]
      : uncut(own, action.name, limit);
  return candidates.filter((to) => isAllowed(spec, action, from, to));
}

/**
 * Why the step is not allowed: a conjunct of the action, or else what keeps Next from taking the
 * action.
 */
export function whyNotAllowed(
  spec: Spec,
  { name, args }: ActionCall,
  from: State,
  to: State,
): Falsehood | undefined {
  const isActionFalse = orError(() => spec.isStep(name, args, from, to)) === false;
  return isActionFalse
    ? spec.explainStep(name, args, from, to)
    : spec.explainNextAs(name, args, from, to);
}

/**
 * Why the action has no allowed step from this state. `guess` stands for the next state if the
 * action yields none.
 */
export function whyDisabled(
  spec: Spec,
  action: ActionCall,
  from: State,
  guess: State,
): Falsehood | undefined {
  const own = orError(() => spec.successorsOf(action.name, action.args, from));
  return own instanceof EvaluationError
    ? spec.explainNextAs(action.name, action.args, from, guess)
    : whyNotAllowed(spec, action, from, own[0] ?? guess);
}

/**
 * One clause: `x < 3 is false`, `n \in Node is false in Next`, `Next has no disjunct for Answer`.
 */
export function describeFalsehood({ text, inNext, path }: Falsehood, action: string): string {
  const formula = text.replace(/\s+/g, ' ');
  if (inNext === 'missing') return `${formula} has no disjunct for ${action}`;
  const where = inNext === undefined ? '' : ` in ${path[0]?.name ?? 'the next-state relation'}`;
  return `${formula} is false${where}`;
}
