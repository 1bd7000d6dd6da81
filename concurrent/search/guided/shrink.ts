/**
 * Shrinks a guided run. The removal of one step renumbers the later packets, so whole phases go
 * first: the others then make their decisions anew. Calls and steps follow.
 */
import { seededRandom } from '../../../harness/lib/random.ts';
import type { Test } from '../../options.ts';
import type { Chooser, Program, Step } from '../../run/events.ts';
import { planChooser } from '../choosers.ts';
import { withoutCalls } from '../shrink.ts';
import { type Attempt, isSameViolation, planOf, type Trial } from '../trial.ts';
import { drawPhases, Walk } from './walk.ts';

/** The steps that the phases may take, and then the calls and the plan. */
const phaseSteps = 40_000;
const planSteps = 15_000;
const redrawsMax = 100;

const sizeOf = ({ program, recording }: Trial): number =>
  recording.planLength + program.clients.flat().length;

/** Tries the list without each half, each quarter and so on, from the end. */
async function removeParts<T>(
  list: () => readonly T[],
  keeps: (rest: readonly T[]) => Promise<void>,
): Promise<void> {
  for (let size = list().length; size > 0; size >>= 1)
    for (let at = list().length - size; at >= 0; at = Math.min(at, list().length) - size)
      await keeps(list().toSpliced(at, size));
}

export async function shrinkGuided(test: Test, first: Trial, attempt: Attempt): Promise<Trial> {
  let best = first;
  let stepsLeft = phaseSteps;
  const consider = async (program: Program, chooser: Chooser): Promise<void> => {
    if (stepsLeft <= 0 || program.clients.length === 0) return;
    const trial = await attempt(program, chooser);
    stepsLeft -= trial.recording.steps.length;
    if (isSameViolation(trial, first) && sizeOf(trial) <= sizeOf(best)) best = trial;
  };
  const phases = (): readonly number[] => best.program.phases!;
  const withPhases = (others: readonly number[]): Promise<void> => {
    const program = { ...best.program, phases: others };
    return consider(program, new Walk(test, program));
  };
  await removeParts(phases, withPhases);
  // One new phase may do the work of several.
  const random = seededRandom(1);
  for (let left = redrawsMax; left > 0 && phases().length > 0; left--) {
    const at = random() * phases().length;
    const count = 1 + random() * 3;
    await withPhases(phases().toSpliced(at, count, ...drawPhases(random, 1)));
  }
  stepsLeft = planSteps;
  const plan = (): readonly Step[] => planOf(best.recording);
  const ids = (): readonly number[] => best.program.clients.flat().map(({ id }) => id);
  await removeParts(ids, (rest) => {
    const removed = ids().filter((id) => !rest.includes(id));
    return consider(withoutCalls(test, best.program, removed), planChooser(plan()));
  });
  await removeParts(plan, (rest) => consider(best.program, planChooser(rest)));
  return best;
}
