/**
 * The page of a protocol. It is readable without JavaScript, and shows the first step of the first
 * scenario. The browser adds the other events and the disabled actions.
 */
import { type Markup, markup } from '../../harness/conformance/report/markup.ts';
import type { Bug, ProtocolData, ScenarioData } from '../player/data.ts';
import type { Diagram } from '../player/diagram.ts';
import type { StepDetails } from '../player/step-details.ts';
import { placeInBook } from './book.ts';
import { diagramView, headsView, topOf } from './diagram-view.ts';
import { sentenceView, stepView } from './step-view.ts';
import { plural, proseMarkup } from './text.ts';

export interface FirstView {
  readonly diagram: Diagram;
  readonly details: StepDetails;
  readonly phases: readonly string[];
  /** How the protocol is verified in a terminal. */
  readonly command: string;
  /** The command that replays an event list, without the list itself. */
  readonly replay: string;
}

export function protocolPage(
  data: ProtocolData,
  scripts: readonly string[],
  first: FirstView,
): string {
  const { title, promise, stories, bugs } = data;
  const [story] = stories;
  const caught = bugs.filter(({ code, spec }) => code !== undefined || spec !== undefined).length;
  const main = markup`<header class="top wide"><nav aria-label="Topic"><a href="index.html">Lockstep</a>${breadcrumb(data)}</nav>
<h1>${title}</h1><p class="lead">${proseMarkup(promise)}</p>
<p class="facts"><span><b>${data.states.toLocaleString('en-US')}</b> states of the specification searched</span> <span><b>${plural(stories.length, 'run')}</b> to step through</span> <span><b>${plural(caught, 'bug')}</b> to plant</span></p></header>
<nav class="stories wide" aria-label="Scenarios"><ol>${stories.map((each) => scenarioView(each, each === story))}</ol>${
    stories.length > stripMax &&
    markup`<button type="button" id="all" aria-expanded="false">All ${stories.length}</button>`
  }</nav>
<main class="stage wide" id="stage">
<div id="banner" aria-live="polite"></div>
<div class="run"><div id="heads" class="heads">${headsView(first.diagram, 0, first.phases)}</div><div id="diagram" class="diagram" style="--at:0">${diagramView(topOf(first.diagram), first.phases, (row) => `#step=${row + 1}`)}</div></div>
<div class="step"><div class="bar"><button type="button" id="back" aria-label="Previous step" disabled>←</button><button type="button" id="forth" aria-label="Next step">→</button><input type="range" id="range" min="1" max="${first.details.count}" value="1" aria-label="Step"><button type="button" id="share" class="word">Copy link</button><button type="button" id="replay" class="word" data-command="${first.replay}">Copy command</button></div>
<div id="sentence" aria-live="polite">${sentenceView(first.details)}</div>
<div id="moment">${stepView(first.details)}</div>
<div class="further"><section id="options"></section><section id="refusals" class="refusals"></section></div></div>
</main>
${propertiesView(data)}
${bugsView(bugs)}
<footer class="wide"><p>In a terminal: <code>${first.command}</code> checks all of this. <a href="index.html">All protocols</a></p></footer>`;
  return document(`${title} · Lockstep`, main, ['study.js', ...scripts]);
}

/** The number of scenarios that fit in one row. */
const stripMax = 6;

export function document(title: string, main: Markup, scripts: readonly string[]): string {
  return markup`<!doctype html>
<html lang="en"><head><meta charset="utf-8"><title>${title}</title><meta name="viewport" content="width=device-width,initial-scale=1"><meta name="color-scheme" content="light dark"><link rel="stylesheet" href="study.css"><link rel="icon" href="data:,"></head>
<body>${main}${scripts.map((src) => markup`<script src="${src}" defer></script>`)}</body></html>
`.text;
}

function breadcrumb(data: ProtocolData): Markup | undefined {
  const place = placeInBook(data);
  if (place === undefined)
    return data.topic === undefined ? undefined : markup` <span>${data.topic}</span>`;
  return markup` <span>${place.part.title}</span> <span>${place.chapter.title}</span>`;
}

function scenarioView({ slug, title }: ScenarioData, isShown: boolean): Markup {
  return markup`<li><a href="#story=${slug}"${isShown && markup` aria-current="true"`}>${title}</a></li>`;
}

function propertiesView({ properties }: ProtocolData): Markup | undefined {
  if (properties.length === 0) return undefined;
  return markup`<section class="wide promises"><h2>Properties</h2><dl>${properties.map(
    ({ names, words }) =>
      markup`<div data-properties="${names.join(' ')}"><dt>${proseMarkup(words)}</dt><dd><code>${names.join(', ')}</code></dd></div>`,
  )}</dl></section>`;
}

function bugsView(bugs: readonly Bug[]): Markup | undefined {
  if (bugs.length === 0) return undefined;
  return markup`<section class="wide bugs" id="bugs"><h2>Ways to get it wrong</h2><p class="intro">These are known and plausible bugs. Plant one, and see which check catches it.</p><ul>${bugs.map(
    ({ slug, title, source, code, spec }) =>
      code === undefined && spec === undefined
        ? markup`<li><div><b>${title}</b><small>${source}</small><small>No short run shows it; see <code>lockstep mutants</code>.</small></div></li>`
        : markup`<li><a href="#bug=${slug}"><b>${title}</b><small>${source}</small></a></li>`,
  )}</ul></section>`;
}
