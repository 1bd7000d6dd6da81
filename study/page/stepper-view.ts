/** The stepper: controls, a timeline, and the parts that show one frame. browser/stepper.ts fills the parts. */
import { type Markup, markup } from '../../harness/conformance/report/markup.ts';
import type { ClientOperation, Frame, Lamp, Verdict, View } from '../player/playback.ts';
import type { StateTable } from '../player/state-tables.ts';
import { pictureView } from './picture-view.ts';
import { captionMarkup } from './sequence-view.ts';
import { changeList, sourcesView, spaced } from './step-view.ts';
import { valueMarkup, wordsMarkup } from './text.ts';

/** `more` is added below the frame, and opens its details. */
export function stepperView(timeline?: Markup, more?: Markup): Markup {
  const open = more && markup` open`;
  return markup`<div class="stepper${more && ' full'}"><fieldset class="bar" disabled><button type="button" class="primary" data-do="play">Play</button><button type="button" data-do="back" aria-label="Previous step">←</button><button type="button" data-do="forth" aria-label="Next step">→</button><input type="range" min="1" max="2" value="1" aria-label="Step"><span class="count"></span><select aria-label="Speed"><option value="0.5">½×</option><option value="1" selected>1×</option><option value="3">3×</option><option value="10">10×</option></select></fieldset>
<div class="timeline">${timeline}</div>
<div class="scene"><div data-part="sentence" aria-live="polite"><p class="waiting">Loading the run …</p></div><div data-part="verdicts"></div><div data-part="picture"></div><div data-part="lamps"></div></div>
<div class="depth" hidden><details${open}><summary>Specification and code<span data-part="actions"></span></summary><div data-part="sources"></div></details><details class="variables"${open}><summary>Variables of the specification</summary><div data-part="state"></div></details>${more}</div></div>`;
}

/** The markup of each part of the stepper. */
export function frameParts(frame: Frame): Readonly<Record<string, Markup | undefined>> {
  const { pairs, verdicts, lamps, tables, picture, correct } = frame;
  const isDrawn = picture.length > 0 || correct !== undefined;
  return {
    sentence: sentenceView(frame),
    verdicts: markup`${verdicts.map(verdictView)}`,
    picture: isDrawn
      ? worldView(frame)
      : markup`<div class="tables">${tables.map(tableView)}</div>${clientsView(frame.clients)}`,
    lamps: lampsView(lamps),
    actions: markup`${pairs.map(({ action }) => markup`<code>${action.replace(/\(.*/, '')}</code>`)}`,
    sources: sourcesView(frame),
    state: isDrawn ? markup`${tables.map(tableView)}` : undefined,
  };
}

function sentenceView({ caption, sentence, occasion }: Frame): Markup {
  const event = markup`${wordsMarkup(sentence)}${occasion && markup` <span class="occasion">${wordsMarkup(occasion)}</span>`}`;
  if (caption === undefined) return markup`<p class="now">${event}</p>`;
  return markup`<p class="now">${captionMarkup(caption)}</p><p class="event">${event}</p>`;
}

export function verdictView({ kind, title, words, details }: Verdict): Markup {
  return markup`<div class="verdict" data-kind="${kind}"><b>${title}</b> ${wordsMarkup(words)}${details && markup`<pre tabindex="0">${details}</pre>`}</div>`;
}

function lampsView(lamps: readonly Lamp[]): Markup {
  return markup`<ul class="lamps" aria-label="Properties">${lamps.map(
    ({ name, words, isBroken }) =>
      markup`<li${isBroken && markup` class="broken"`} title="${words.replace(/[`*]/g, '')}">${name}<span class="sr">${isBroken ? ': violated' : ': holds'}</span></li>`,
  )}</ul>`;
}

function worldView(frame: Frame): Markup {
  const { correct, previous } = frame;
  const side = ({ picture, clients }: View, before: View['picture'], other?: View) =>
    markup`<div class="widgets">${pictureView(picture, before)}${clientsView(clients, other?.clients)}</div>`;
  if (correct === undefined) return side(frame, previous);
  const { differences } = correct;
  return markup`<div class="beside"><section><h4 class="with">With the bug</h4>${side(frame, previous, correct)}</section><section><h4 class="without">Without it, after the same events</h4>${side(correct, [], frame)}</section></div>${
    frame.picture.length === 0 &&
    differences.length > 0 &&
    markup`<section class="widget"><h5>The state without the bug → with it</h5><div class="differences">${changeList(differences)}</div></section>`
  }`;
}

const operationsMax = 4;

/** The latest operations, and those whose outcome is not the same in `others`. */
function clientsView(
  all: readonly ClientOperation[],
  others?: readonly ClientOperation[],
): Markup | undefined {
  const rows = all
    .map((each, index) => ({
      ...each,
      index,
      differs: others && others[index]?.outcome !== each.outcome,
    }))
    .filter(({ index, differs }) => differs || index >= all.length - operationsMax)
    .slice(-2 * operationsMax);
  if (rows.length === 0) return undefined;
  return markup`<section class="widget calls"><h5>What clients see</h5><ul class="clients">${rows.map(
    ({ client, operation, outcome, differs }) =>
      markup`<li${differs && markup` class="lit"`}><b>${client}</b><span>${valueMarkup(operation)} → ${outcome === '' ? markup`<i>waiting</i>` : valueMarkup(outcome)}</span></li>`,
  )}</ul></section>`;
}

function tableView({ columns, rows }: StateTable): Markup {
  return markup`<div class="state" tabindex="0"><table>${
    columns.length > 0 &&
    markup`<thead><tr><td></td>${columns.map((node) => markup`<th scope="col">${node}</th>`)}</tr></thead>`
  }<tbody>${rows.map(
    ({ name, cells }) =>
      markup`<tr><th scope="row">${spaced(name)}</th>${cells.map(
        ({ text, isChanged }) =>
          markup`<td${isChanged && markup` class="lit"`}>${valueMarkup(text)}</td>`,
      )}</tr>`,
  )}</tbody></table></div>`;
}
