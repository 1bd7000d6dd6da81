/**
 * Finds the actions of a step that a crash interrupted. The specification often sees nothing of
 * such a step and rejects a later one, although the bug is in the order of effects here. So the
 * report names the action that was interrupted.
 */
import { type Applied, applyDetailed } from '../../simulation/apply.ts';
import { ProgramError } from '../../simulation/program-error.ts';
import { EvaluationError } from '../../tla/diagnostic.ts';
import { isInterrupted, MappingError, type NamedAction } from '../mapping/dictionary.ts';
import type { Session } from '../mapping/session.ts';

/** The step as it would have been if no crash had interrupted it. */
export function withoutCrash(step: Applied): Applied | undefined {
  if (!isInterrupted(step.event)) return step;
  const { crashAfter: _, ...event } = step.event as Extract<
    Applied['event'],
    { crashAfter?: number }
  >;
  return applyDetailed(step.before, event);
}

/**
 * The actions of the complete step. Empty if it was not interrupted, or would have been a stutter.
 */
export function actionsWithoutCrash(session: Session, step: Applied): readonly NamedAction[] {
  if (!isInterrupted(step.event) || step.skipped.length === 0) return [];
  try {
    const whole = withoutCrash(step);
    if (whole === undefined) return [];
    if (session.infers) return session.actionsOf(whole);
    const answer = session.explains(whole);
    return answer.kind === 'stutter' ? [] : answer.actions;
  } catch (error) {
    const isModelError = [MappingError, ProgramError, EvaluationError].some(
      (kind) => error instanceof kind,
    );
    if (isModelError) return []; // The check of that step reports the error.
    throw error;
  }
}
