/** The Exercises view. The exercises that need a run or the editor continue in the other views. */
import { exercisesView } from '../page/exercise-view.ts';
import { exercisesOf } from '../player/exercises.ts';
import { fill, one } from './dom.ts';
import { markSolved, protocolBugs, protocolData, solvedExercises } from './protocol.ts';

export async function showExercises(): Promise<void> {
  const view = one('#view-exercises');
  const exercises = exercisesOf(await protocolBugs(), (await protocolData()).properties);
  const draw = (): void => fill(view, exercisesView(exercises, solvedExercises()));
  view.onclick = ({ target }) => {
    const item = (target as Element).closest('.choices li');
    const index = item?.closest<HTMLElement>('[data-exercise]')?.dataset.exercise;
    const exercise = exercises[Number(index)];
    if (
      !item ||
      exercise === undefined ||
      !('answer' in exercise) ||
      (target as Element).closest('a')
    )
      return;
    const isRight = Number(one('[data-choice]', item).dataset.choice) === exercise.answer;
    if (isRight) {
      markSolved(exercise.id);
      draw();
    } else item.classList.add('wrong');
    one(`[data-exercise="${index}"] .feedback`, view).textContent = isRight
      ? 'Right.'
      : 'Not this one. Try again.';
  };
  draw();
}
