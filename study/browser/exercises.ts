/** The Bugs and Exercises views. The exercises that need a run or the editor continue in the other views. */
import { bugsView } from '../page/bug-view.ts';
import { exercisesView } from '../page/exercise-view.ts';
import { exercisesOf, type PlayedBug } from '../player/exercises.ts';
import { harmsIn } from '../player/observe.ts';
import { fill, onClick, one } from './dom.ts';
import { markSolved, protocolBugs, protocolPlayer, solvedExercises } from './protocol.ts';
import { once } from './scripts.ts';

/** A longer run is shown only if a figure of the lesson picks its steps. */
const shownBugs = once(async (): Promise<readonly PlayedBug[]> => {
  const [player, bugs] = await Promise.all([protocolPlayer(), protocolBugs()]);
  const shown: PlayedBug[] = [];
  for (const bug of bugs) {
    const script = bug.shortRun ?? (document.getElementById(`s-bug-${bug.slug}`) && bug.script);
    const play = script && (await player.play(script, bug.code));
    const [harm] = harmsIn(play?.findings ?? []);
    if (play && harm) shown.push({ bug, play, harm });
  }
  return shown;
});

const exercises = once(async () => exercisesOf(await shownBugs()));

export async function showBugs(): Promise<void> {
  fill(one('#view-bugs'), bugsView(await protocolBugs(), await shownBugs()));
}

/** Shows the exercise of this kind, or else the first unsolved one. */
export async function showExercise(kind: string | undefined): Promise<void> {
  const [view, solved] = [one('#view-exercises'), solvedExercises()];
  const all = await exercises();
  const current =
    all.find((each) => each.kind === kind) ?? all.find(({ id }) => !solved.has(id)) ?? all[0];
  fill(view, exercisesView(all, current, solved));
  if (current === undefined) return;
  onClick(one('.exercise', view), 'answer', (answer, button) => {
    const item = button.parentElement as HTMLElement;
    item.className = answer;
    one('p', item).hidden = false;
    if (answer !== 'right') return;
    markSolved(current.id);
    one('[aria-current]', view).classList.add('solved');
  });
}
