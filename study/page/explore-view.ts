/** The parts of the Explore view around its stepper: the planted bug, the possible events, and the disabled actions. */
import { type Markup, markup } from '../../harness/conformance/report/markup.ts';
import type { Bug, ScenarioData } from '../player/data.ts';
import type { Refusal } from '../player/enabled-actions.ts';
import { type Located, severityOf, worstOf } from '../player/observe.ts';
import type { Option } from '../player/options.ts';
import type { Play } from '../player/player.ts';
import { verdictOf } from '../player/verdicts.ts';
import { sentence, showAsked } from '../player/words.ts';
import { diffView, spaced } from './step-view.ts';
import { wordsMarkup } from './text.ts';

/** The lesson's runs come first. */
export function runsView(stories: readonly ScenarioData[], taught: readonly string[]): Markup {
  const option = ({ slug, name }: ScenarioData) =>
    markup`<option value="${slug}">${sentence(name)}</option>`;
  const group = (label: string, all: readonly ScenarioData[]) =>
    all.length > 0 && markup`<optgroup label="${label}">${all.map(option)}</optgroup>`;
  const first = taught.flatMap((name) => stories.find((story) => story.name === name) ?? []);
  return markup`<option value="" hidden>Choose a run</option>${group('From the lesson', first)}${group(
    'All tests',
    stories.filter((story) => !first.includes(story)),
  )}`;
}

/** A bug in three parts: the change, the first check that notices it, and the harm. `play` is its run, if it has one. */
export function bugView(bug: Bug, play: Play | undefined): Markup {
  const { name, source, harm, code, spec, ending } = bug;
  const [first] = play?.findings ?? [];
  const worst = worstOf(play?.findings ?? []);
  const findingView = (finding: Located) => {
    const { title, words } = verdictOf(finding, play?.data.properties ?? []);
    return markup`<p><b>${title}</b> ${wordsMarkup(words)} <a href="#bug=${bug.slug}&amp;step=${finding.index + 1}">Go to this step</a></p>`;
  };
  const isInRun = worst !== undefined && severityOf(worst) > 0 && ending?.kind === worst.kind;
  const end = isInRun
    ? worst !== first && findingView(worst)
    : ending &&
      ending.kind !== 'specification' &&
      markup`<p>${endingView(ending)} ${ending.kind === 'model checker' && play && markup`<a href="#check=${spec?.config}">Step through its counterexample</a>`}</p>`;
  const change =
    code?.functions.map(diffView) ??
    markup`<p>This bug is planted in the specification only: <code>${spec?.config}</code> replaces one definition.</p>`;
  return markup`<div class="banner bug" data-ending="${ending?.kind}"><header><h2>${sentence(name)}</h2><small>${sentence(source)}</small></header><ol>
<li><h3>The change</h3><div class="change">${change}</div></li>${first && markup`<li><h3>The first check that fails</h3>${findingView(first)}</li>`}
<li><h3>The harm</h3>${harm && markup`<p class="harm">${harm}</p>`}${end}</li></ol><p class="ways">${
    play && markup`<a href="#bug=${bug.slug}&amp;task=fixed">Replay without the bug</a>`
  }${spec && play && markup`<a href="#check=${spec.config}">Model-check the same bug</a>`}${
    code && markup`<a href="#repair=${bug.slug}">Repair it</a>`
  }<a href="#view=bugs">All bugs</a></p></div>`;
}

function endingView({ kind, name, summary }: NonNullable<Bug['ending']>): Markup {
  if (kind === 'outcome') return markup`In this run, ${summary}.`;
  if (kind !== 'soak') return markup`${sentence(summary)}.`;
  return markup`The bug shows only in a long run under load, in which the soak's check <b>${name}</b> fails: ${summary}.`;
}

/** The options by node. A group with many of them is folded. */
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
  const groups = [...new Set(options.map(({ node }) => node))].sort().map((node) => {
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
