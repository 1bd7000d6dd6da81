/**
 * The parts of the Explore view around its stepper: the runs, the possible events, and the disabled
 * actions.
 */
import { type Markup, markup } from '../../harness/conformance/report/markup.ts';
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

/** The options by node, and last those of the network. A group with many of them is folded. */
export function optionsView(options: readonly Option[]): Markup {
  const buttons = options.map(({ node, kind, label, event }, index) => {
    // Only their content tells two messages of one type apart.
    const alike = options.filter((each) => each.node === node && each.label === label);
    const route = { type: undefined, source: undefined, dest: undefined };
    const content =
      alike.length > 1 && 'message' in event && showAsked({ ...event.message, ...route });
    const view = markup`<button type="button" class="${kind}" data-option="${index}" title="${label}">${label}${content && markup` <small>${content}</small>`}</button>`;
    return { node, view };
  });
  const nodes = [...new Set(options.map(({ node }) => node))].sort();
  const groups = nodes
    .sort((a, b) => Number(a === '') - Number(b === ''))
    .map((node) => {
      const own = buttons.filter((each) => each.node === node).map(({ view }) => view);
      return markup`<div><dt>${node || 'network'}</dt><dd><p class="chips">${own.slice(0, optionsMax)}</p>${
        own.length > optionsMax &&
        markup`<details><summary>${own.length - optionsMax} more</summary><p class="chips">${own.slice(optionsMax)}</p></details>`
      }</dd></div>`;
    });
  return markup`<dl>${groups}</dl>`;
}

const optionsMax = 5;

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
