/**
 * Evidence against the mapping. A step that the spec allows under another name proves little: code
 * that takes the wrong branch takes another action too. A mapping is a table, however, and a wrong
 * entry is wrong every time.
 */
import fc from 'fast-check';
import type { Applied } from '../../simulation/apply.ts';
import { ProgramError } from '../../simulation/program-error.ts';
import { EvaluationError } from '../../tla/diagnostic.ts';
import { MappingError } from '../mapping/dictionary.ts';
import type { Forbidden } from '../mapping/explained.ts';
import type { Session } from '../mapping/session.ts';
import { chosenSteps } from '../replay/choices.ts';
import { plans } from '../replay/plan.ts';
import { type IsOver, until } from '../shrink/investigation.ts';
import { sameStep } from './nearest-steps.ts';

const historiesMax = 30;
const eventsMax = 100;
/** Fewer steps could all be wrong by chance. */
const stepsMin = 10;

/**
 * Whether the mapping misnames the step of this event: in random histories, the name is wrong for
 * all such events, each of them is the action `instead`, and the code takes the named action
 * elsewhere. Otherwise the code may lack that action.
 */
export function isAlwaysMisnamed(
  session: Session,
  { step, forbidden, instead }: { step: Applied; forbidden: Forbidden; instead: string },
  isOver: IsOver,
): boolean {
  const kind = kindOf(session, step);
  const takenActions = new Set<string>();
  let misnamedSteps = 0;
  try {
    for (const sampled of randomSteps(session, isOver)) {
      const answer = session.explains(sampled);
      const isAlike =
        !sampled.ignored && sampled.skipped.length === 0 && kindOf(session, sampled) === kind;
      const isForbidden = answer.kind === 'forbidden';
      const actualAction = isForbidden ? sameStep(session.spec, answer)?.action : undefined;
      // One whole step of this kind that is allowed, or is another action, clears the mapping.
      if (isAlike && !('crashAfter' in sampled.event) && actualAction !== instead) return false;
      if (answer.kind === 'actions') for (const { name } of answer.actions) takenActions.add(name);
      if (actualAction !== undefined) takenActions.add(actualAction);
      if (isAlike && isForbidden) misnamedSteps += 1;
    }
  } catch (error) {
    if ([ProgramError, MappingError, EvaluationError].some((type) => error instanceof type))
      return false;
    throw error;
  }
  if (isOver() || misnamedSteps < stepsMin) return false;
  return forbidden.actions.every(({ name }) => takenActions.has(name));
}

function* randomSteps({ scope, initial }: Session, isOver: IsOver): Generator<Applied> {
  for (const plan of fc.sample(plans(scope, eventsMax), { seed: 1, numRuns: historiesMax }))
    yield* until(isOver, chosenSteps(scope, plan, initial));
}

/** The type of an event and of its message, with the names that the mapping gives to the step. */
function kindOf(session: Session, step: Applied): string {
  const { event } = step;
  const names = session.actionsOf(step).map(({ name }) => name);
  return [event.type, 'message' in event ? event.message.type : '', ...names].join();
}
