/** The exercises of a protocol, one at a time, and the banners of those that continue in another view. */
import { type Markup, markup } from '../../harness/conformance/report/markup.ts';
import type { Bug } from '../player/data.ts';
import {
  type Choice,
  choicesOf,
  type Exercise,
  hintFor,
  type Puzzle,
} from '../player/exercises.ts';
import { keySteps, runPlayback } from '../player/frames.ts';
import { optionsIn } from '../player/options.ts';
import type { Play } from '../player/player.ts';
import { sentence } from '../player/words.ts';
import { findingView, stepLink } from './bug-view.ts';
import { diffView } from './step-view.ts';
import { plural, proseMarkup, wordsMarkup } from './text.ts';

export function exercisesView(
  exercises: readonly Exercise[],
  current: Exercise | undefined,
  solved: ReadonlySet<string>,
): Markup {
  if (current === undefined)
    return markup`<p class="none">Exercises are made from bugs whose harm a short run shows, and this protocol has none.</p>`;
  const next = exercises[exercises.indexOf(current) + 1];
  return markup`<nav class="progress" aria-label="Exercises">${exercises.map(
    ({ id, kind }, index) =>
      markup`<a class="button${solved.has(id) && ' solved'}" href="#exercise=${kind}"${id === current.id && markup` aria-current="step"`}>${index + 1} · ${sentence(kind)}</a>`,
  )}</nav><article class="exercise ${current.kind}" data-slug="${current.bug.slug}">${taskView(current)}</article>${
    next && markup`<p><a href="#exercise=${next.kind}">Next exercise →</a></p>`
  }`;
}

function taskView(exercise: Exercise): Markup {
  const { kind, bug, play, harm } = exercise;
  const change = markup`<p>This code has a bug: <b>${bug.name}</b>.</p><div class="change">${bug.code?.functions.map(diffView)}</div>`;
  if (kind === 'break')
    return markup`<h2>Make the bug do harm</h2>${change}<p>The run has begun. You choose what happens next, until a property is violated.</p><p><a class="button primary" href="#bug=${bug.slug}&amp;task=break">Start</a></p>`;
  if (kind === 'repair')
    return markup`<h2>Find the bug, and repair it</h2><p>After a change to <code>${bug.code?.functions[0]?.name}()</code>, a run ends like this:</p><p class="verdict">${findingView(harm, play)}</p><p>Press Check in the editor to step through that run. Then edit the function until all checks pass.</p><p><a class="button primary" href="#repair=${bug.slug}">Open the editor</a></p>`;
  const stops = keySteps(play);
  const { frame } = runPlayback(play, stops);
  return markup`<h2>Which of the properties below does this run violate?</h2>${change}<ol class="events">${stops.map(
    (_, stop) => markup`<li>${wordsMarkup(frame(stop).sentence)}</li>`,
  )}</ol><ol class="choices" aria-live="polite">${choicesOf(play).map((choice) => choiceView(choice, exercise))}</ol>`;
}

function choiceView({ names, words, violation }: Choice, { bug, play }: Exercise): Markup {
  const reason =
    violation === undefined
      ? markup`<b>No.</b> <code>${names.join(', ')}</code> is true in every state of this run, up to its end at ${stepLink(bug, play, play.run.steps.length - 1)}.`
      : markup`<b>Right.</b> <code>${violation.found.name}</code> becomes false at ${stepLink(bug, play, violation.index)}.${bug.harm && ` What that can lead to: ${bug.harm}`}`;
  return markup`<li><button type="button" data-answer="${violation ? 'right' : 'wrong'}">${proseMarkup(words)}</button><p hidden>${reason}</p></li>`;
}

/** `own` is the reader's run so far. */
export function breakBanner({ name, slug }: Bug, puzzle: Puzzle, own: Play): Markup {
  const index = hintFor(puzzle, own);
  const option = optionsIn(own.session.scope, own.run.world)[index ?? -1];
  const hint = option
    ? markup`<span data-hint="${index}">At the end of the run, choose <b>${option.label}</b> for ${option.node || 'the network'}.</span>`
    : markup`Your run has left the known solution. <a href="#bug=${slug}&amp;task=break">Start again</a>`;
  return markup`<div class="banner task"><p>This code has a bug: <b>${name}</b>. Choose the next events so that a property is violated. From the given run, ${plural(puzzle.events.length - puzzle.given, 'event')} are enough. A refused step alone does not count.</p><details><summary>Hint</summary>${hint}</details></div>`;
}

export function solvedBanner({ slug }: Bug, reason: Markup): Markup {
  return markup`<p class="banner solved"><b>Solved.</b> ${reason} <a href="#bug=${slug}">See the bug</a> · <a href="#view=exercises">Back to the exercises</a></p>`;
}
