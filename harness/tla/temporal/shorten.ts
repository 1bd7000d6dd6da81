/**
 * Removes redundant cycles from a counterexample. They arise because the loop always goes to the
 * nearest goal, and a stuttering step is the nearest of all. A replay confirms that the result is
 * still a counterexample.
 */
import type { Word } from './replay.ts';

/** The maximum number of replays. */
const questionsMax = 40;

/** Longer lassos are not shortened, because all pairs of states are compared. */
const lengthMax = 300;

export function shortened(word: Word, isCounterexample: (shorter: Word) => boolean): Word {
  let best = word;
  let questions = 0;
  for (let found = true; found; ) {
    found = false;
    for (const shorter of shorterThan(best)) {
      if (questions++ >= questionsMax) return best;
      if (!isCounterexample(shorter)) continue;
      best = shorter;
      found = true;
      break;
    }
  }
  return best;
}

/** The words without the states between two equal ones, shortest first. */
function shorterThan({ states, loop }: Word): readonly Word[] {
  if (states.length > lengthMax) return [];
  const names = states.map((state) => state.join());
  const words: Word[] = [];
  const without = (from: number, to: number): void => {
    const left = [...states.slice(0, from), ...states.slice(to)];
    words.push({ states: left, loop: from < loop ? loop - (to - from) : loop });
  };
  for (let i = 0; i < states.length; i++) {
    const end = i < loop ? loop : states.length;
    for (let j = i + 1; j < end; j++) if (names[i] === names[j]) without(i + 1, j + 1);
    // The loop can be entered where it begins, and after the last state of it comes the first.
    if (i < loop && names[i] === names[loop]) without(i, loop);
    if (i > loop && names[i] === names[loop]) without(i, states.length);
  }
  return words.sort((a, b) => a.states.length - b.states.length);
}
