/** A position of a walk by hand: the choices, the state, and the run so far. */
import { type Markup, markup } from '../../harness/conformance/report/markup.ts';
import { messageChartView } from '../../harness/conformance/report/message-chart-view.ts';
import type { Choice, Position } from '../player/walk.ts';
import { plainText } from '../player/words.ts';
import { changeList } from './step-view.ts';
import { lampsView, tableView, verdictView } from './stepper-view.ts';
import { spaced, wordsMarkup } from './text.ts';

/** browser/walker.ts fills the last element with `positionView`. */
export const walkerView = markup`<section class="walker" aria-label="Step through" aria-busy="true"><div class="bar"><button type="button" data-walk="undo" aria-disabled="true">← Undo</button><button type="button" data-walk="restart" aria-disabled="true">Restart</button><b role="status" tabindex="-1">Evaluating …</b><button type="button" data-walk="stop">Stop</button></div><div class="position"></div></section>`;

/** `id` is unique on the page. */
export function positionView(position: Position, id: string): Markup {
  const { taken, chart, choices, disabled, tables, lamps, verdicts, remarks, error } = position;
  const last = taken.at(-1);
  const choicesView =
    choices.length > 0 &&
    markup`<header>${last ? 'Choose the next step' : 'Choose an initial state'}</header><ul class="choices">${choices.map(choiceView)}</ul>`;
  const disabledView =
    disabled.length > 0 &&
    markup`<details${choices.length === 0 && markup` open`}><summary>Not enabled: ${disabled.length}</summary><ul>${disabled.map(
      ({ action, why }) => markup`<li><b>${spaced(action)}</b>: ${wordsMarkup(why)}</li>`,
    )}</ul></details>`;
  const stateView =
    last &&
    markup`<div><header>The state</header>${tables.map(tableView)}<div class="differences">${changeList(last.changes)}</div>${lampsView(lamps)}</div>`;
  const runView =
    chart && markup`<div class="taken">${messageChartView(chart, { id, choice: 'back' })}</div>`;
  return markup`${verdicts.map(verdictView)}${error && markup`<pre class="error">${error}</pre>`}<div class="halves"><div>${choicesView}${remarks.map(
    (remark) => markup`<p class="hint">${remark}</p>`,
  )}${disabledView}</div>${stateView}</div>${runView}`;
}

function choiceView({ key, title, changes }: Choice): Markup {
  return markup`<li><button type="button" data-choice="${key}"><b>${spaced(title)}</b><small>${changes.map(plainText).join('\n')}</small></button></li>`;
}
