/**
 * Where faulty code has answered and the correct code still waits, the comparison goes on until the
 * correct code answers.
 */
import type { Lesson } from '../../harness/conformance/model/lesson.ts';
import { orThrown } from '../../harness/conformance/run/step-checker.ts';
import { settle } from '../../harness/simulation/settle.ts';
import type { World } from '../../harness/simulation/world.ts';
import { historyOf } from './history.ts';

const eventsMax = 400;

/**
 * The correct code's later world. Undefined if it owes no answer, gives none, or then looks like
 * the faulty code's.
 */
export function runOn(
  correct: World,
  faulty: World,
  lesson: Lesson | undefined,
): World | undefined {
  const answers = ({ history }: World, client: string): number =>
    history.filter(({ process, outcome }) => process === client && outcome).length;
  const until = (world: World): boolean =>
    world.history.every(
      ({ process, outcome }) => outcome || answers(world, process) >= answers(faulty, process),
    );
  const lookOf = (world: World): string =>
    JSON.stringify([
      lesson?.picture?.(world),
      historyOf(world, lesson).map(({ outcome, to = Infinity }, _, all) => [
        outcome,
        all.filter(({ from }) => from < to).length,
      ]),
    ]);
  if (until(correct)) return undefined;
  let later: World | undefined;
  // The picture of faulty code may throw.
  orThrown(() => {
    const { world } = settle(correct, { eventsMax, until });
    if (until(world) && lookOf(world) !== lookOf(faulty)) later = world;
    return undefined;
  });
  return later;
}
