/**
 * The parts of the Explore view around its stepper: the runs, the possible events, and the disabled
 * actions.
 */
import { type Markup, markup } from '../../harness/lib/markup.ts';
import type { Bug, ScenarioData } from '../player/data.ts';
import type { Refusal } from '../player/enabled-actions.ts';
import type { Option } from '../player/options.ts';
import { sentence, showAsked } from '../player/words.ts';
import { spaced, wordsMarkup } from './text.ts';

/** The lesson's runs come first. */
export function runsView(scenarios: readonly ScenarioData[], taught: readonly string[]): Markup {
  const option = ({ slug, name }: ScenarioData) =>
    markup`<option value="#story=${slug}">${sentence(name)}</option>`;
  const group = (label: string, all: readonly ScenarioData[]) =>
    all.length > 0 && markup`<optgroup label="${label}">${all.map(option)}</optgroup>`;
  const first = taught.flatMap(
    (name) => scenarios.find((scenario) => scenario.name === name) ?? [],
  );
  return markup`<option value="" hidden>Choose a run</option>${group('From the lesson', first)}${group(
    'Other scenarios',
    scenarios.filter((scenario) => !first.includes(scenario)),
  )}`;
}

/** The bugs whose harm a short run shows. The reference lists all. */
export function bugRunsView(bugs: readonly Bug[]): Markup {
  const options = bugs
    .filter(({ shortRun }) => shortRun)
    .map(({ slug, name }) => markup`<option value="#bug=${slug}">Bug: ${name}</option>`);
  return markup`<optgroup id="bug-runs" label="With a planted bug"${options.length === 0 && markup` hidden`}>${options}</optgroup>`;
}

/** The options of a node after this many are folded. */
const optionsMax = 5;

/** The options, grouped by node. The network's options, whose node is `''`, come last. */
export function optionsView(options: readonly Option[]): Markup {
  const nodes = [...new Set(options.map(({ node }) => node))].sort();
  const networkLast = nodes.sort((a, b) => Number(a === '') - Number(b === ''));
  const groups = networkLast.map((node) => {
    const buttons = options.flatMap((option, index) =>
      option.node === node ? optionView(option, index, options) : [],
    );
    const folded = buttons.slice(optionsMax);
    const fold =
      folded.length > 0 &&
      markup`<details><summary>${folded.length} more</summary><p class="chips">${folded}</p></details>`;
    return markup`<div><dt>${node || 'network'}</dt><dd><p class="chips">${buttons.slice(0, optionsMax)}</p>${fold}</dd></div>`;
  });
  return markup`<dl>${groups}</dl>`;
}

/** Two messages of one type have the same label, so their buttons also show their content. */
function optionView(
  { node, kind, label, event }: Option,
  index: number,
  options: readonly Option[],
): Markup {
  const alike = options.filter((option) => option.node === node && option.label === label);
  const withoutEnvelope = { type: undefined, source: undefined, dest: undefined };
  const content =
    alike.length > 1 && 'message' in event && showAsked({ ...event.message, ...withoutEnvelope });
  return markup`<button type="button" class="${kind}" data-option="${index}" title="${label}">${label}${content && markup` <small>${content}</small>`}</button>`;
}

/** Lists each action of a node with the arguments that enable it, or with why it is disabled. */
export function refusalsView(node: string, refusals: readonly Refusal[]): Markup {
  if (refusals.length === 0)
    return markup`<p class="none">No action belongs to this step's node.</p>`;
  const sorted = [...refusals].sort((a, b) => b.allowed.length - a.allowed.length);
  return markup`<dl aria-label="Actions of ${node}">${sorted.map(({ action, allowed, why }) => {
    const steps = allowed.map((text) => text.slice(action.length)).join(' ');
    return markup`<div${allowed.length > 0 && markup` class="enabled"`}><dt><code>${spaced(action)}</code></dt><dd>${
      allowed.length > 0 ? markup`enabled <code>${steps}</code>` : wordsMarkup(why)
    }</dd></div>`;
  })}</dl>`;
}
