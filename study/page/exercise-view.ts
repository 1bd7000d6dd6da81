/** The exercises of a protocol. */
import { type Markup, markup } from '../../harness/conformance/report/markup.ts';
import type { Exercise } from '../player/exercises.ts';
import { sentence } from '../player/words.ts';
import { diffView } from './step-view.ts';
import { plural, proseMarkup } from './text.ts';

export function exercisesView(exercises: readonly Exercise[], solved: ReadonlySet<string>): Markup {
  if (exercises.length === 0)
    return markup`<p class="none">Exercises are made from a model's mutants, and this model has none that fit.</p>`;
  const done = exercises.filter(({ id }) => solved.has(id)).length;
  return markup`<p class="intro"><b>${done} of ${exercises.length}</b> solved. Your browser keeps the progress.</p>${exercises.map(
    (exercise, index) => {
      const isSolved = solved.has(exercise.id);
      return markup`<article class="exercise ${exercise.kind}${isSolved && ' solved'}" data-exercise="${index}"><h3>${sentence(exercise.kind)}${isSolved && markup`<small>solved</small>`}</h3>${taskView(exercise, isSolved)}<p class="feedback" aria-live="polite"></p></article>`;
    },
  )}`;
}

function taskView(exercise: Exercise, isSolved: boolean): Markup {
  const { slug, name, harm, code, spec } = exercise.bug;
  const choices = (answer: number, all: readonly Markup[]) =>
    markup`<ol class="choices">${all.map(
      (each, index) =>
        markup`<li${isSolved && index === answer && markup` class="right"`}><button type="button" data-choice="${index}" aria-label="Choose ${'ABC'[index]}">${'ABC'[index]}</button><div>${each}</div></li>`,
    )}</ol>`;
  switch (exercise.kind) {
    case 'predict': {
      const all = exercise.choices.map(
        ({ names, words }) =>
          markup`${proseMarkup(words)} <small><code>${names.join(', ')}</code></small>`,
      );
      return markup`<p>The bug: <b>${name}</b>. Which property does the model checker report?</p>${code?.functions.map(diffView)}${choices(exercise.answer, all)}${
        isSolved &&
        markup`<p><a href="#check=${spec?.config}">Step through its counterexample</a></p>`
      }`;
    }
    case 'find': {
      const all = exercise.choices.map((bug) => markup`${bug.code?.functions.map(diffView)}`);
      return markup`<p>An incident report says: <b>${harm}</b> One of these changes was deployed before it. Which one?</p>${choices(exercise.answer, all)}${
        isSolved && markup`<p><a href="#bug=${slug}">${sentence(name)}</a></p>`
      }`;
    }
    case 'break':
      return markup`<p>${breakGoal(name, exercise.faultsMax)}</p>${code?.functions.map(diffView)}<p><a class="button" href="#bug=${slug}&amp;task=break">Start</a></p>`;
    case 'repair':
      return markup`<p>One line of <code>${code?.functions[0]?.file}</code> is wrong. ${harm} Edit the code until all lamps are green.</p><p><a class="button" href="#repair=${slug}">Open the editor</a></p>`;
  }
}

export function breakGoal(name: string, faultsMax: number): Markup {
  const faults =
    faultsMax === 0
      ? 'without any fault'
      : `with at most ${plural(faultsMax, 'fault')} in the whole run`;
  return markup`This code has a bug: <b>${name}</b>. Choose the next events so that a property is violated or a client notices, ${faults}. A step that the specification refuses is not enough.`;
}
