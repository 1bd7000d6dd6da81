/**
 * The page of a protocol. Its lesson is readable without any script. The URL selects one of its
 * other views.
 */

import type { Model } from '../../harness/conformance/model/model.ts';
import { provenanceOf } from '../../harness/conformance/model/revision.ts';
import { type Markup, markup } from '../../harness/conformance/report/markup.ts';
import { type Entry, placeInBook } from './book.ts';
import { checksView } from './checks-view.ts';
import { documentOf, neighboursView } from './document.ts';
import { pathThrough } from './front-page.ts';
import type { Rendered } from './markdown.ts';
import { stepperView } from './stepper-view.ts';

export interface ProtocolPage {
  readonly entry: Entry;
  /** All protocols, in the book's order. */
  readonly entries: readonly Entry[];
  readonly model: Model;
  readonly lesson: Rendered;
  readonly reference: Rendered;
  /** The protocol's argument in a command line. */
  readonly word: string;
  /** The link to its lab, or to the list of labs. Absent if the site has none. */
  readonly lab: string | undefined;
  /** The name of the page of its textbook version, if it has one. */
  readonly textbook?: string | undefined;
  /** Set on that page, which has the listing in place of a lesson. It belongs to `entry`. */
  readonly ownName?: string;
}

export function protocolPage(page: ProtocolPage): string {
  const { entry, model, lesson, word, ownName } = page;
  const title = ownName === undefined ? entry.title : `${entry.title}: the textbook version`;
  const taught = lesson.scenarios.filter((name) =>
    model.scenarios?.some((each) => each.name === name),
  );
  const path = pathThrough(page.entries);
  const main = markup`<div class="top wide"><h1>${title}</h1>${tabsView(page)}</div>
<main><article id="view-lesson" class="prose wide">${lessonView(page)}</article>
<section id="view-explore" class="wide" data-taught="${JSON.stringify(taught)}" data-revision="${provenanceOf(model).revision}" data-command="npx lockstep replay ${word} --token" hidden>${exploreView}</section>
<section id="view-code" class="wide" hidden>${codeView}</section>
<article id="view-reference" class="prose wide" hidden>${referenceView(page)}</article></main>
${neighboursView(entry, path.slice(0, -1).includes(entry) ? path : page.entries)}
<footer class="wide"><p>In a terminal, <code>npx lockstep verify ${word}</code> runs all its checks. <a href="#view=reference">Reference</a> · <a href="tla.html">How to read TLA+</a></p></footer>
${keysView}`;
  return documentOf(
    { title: `${title} · Lockstep`, crumbs: crumbsOf(entry), protocol: ownName ?? entry.name },
    main,
  );
}

function tabsView({ entry, lab, textbook, ownName }: ProtocolPage): Markup {
  const first =
    ownName === undefined
      ? markup`<a href="#view=lesson" aria-current="page">Lesson</a>${textbook && markup`<a href="${textbook}.html">Textbook</a>`}`
      : markup`<a href="${entry.name}.html">Lesson</a><a href="#view=lesson" aria-current="page">Textbook</a>`;
  const hasOwnLab = lab?.startsWith('index.html') === false;
  return markup`<nav class="tabs" aria-label="Views">${first}${hasOwnLab && markup`<a href="${lab}">Lab</a>`}<a href="#view=explore">Explore</a><a href="#view=code">Code</a></nav>`;
}

function crumbsOf(entry: Entry): Markup | undefined {
  const place = placeInBook(entry);
  if (place === undefined)
    return entry.topic === undefined ? undefined : markup`<span>${entry.topic}</span>`;
  const { part, chapter } = place;
  return markup`<span>${part.title}</span><a href="index.html#chapter-${chapter.number}">${chapter.number} ${chapter.title}</a>`;
}

function lessonView({ lesson, lab }: ProtocolPage): Markup {
  const lead =
    lesson.lead ??
    markup`This protocol has no README yet. <a href="#view=explore">Explore its runs</a>.`;
  return markup`<p class="lead">${lead}</p>${lesson.body}<p class="ways onward">${lab && markup`<a class="button primary" href="${lab}">Try a lab</a>`}<a class="button" href="#view=explore">Explore its runs and bugs</a><a class="button" href="#view=reference">Read the reference</a></p>`;
}

function referenceView({ reference: { lead, body, sections }, model, word }: ProtocolPage): Markup {
  const headings = [...sections.slice(1), { id: 'checks-of-the-model', title: 'What is checked' }];
  return markup`<nav class="ways contents" aria-label="On this page">${headings.map(
    ({ id, title }) => markup`<a href="#s-${id}">${title.replaceAll('`', '')}</a>`,
  )}</nav>${lead && markup`<p>${lead}</p>`}${body}<h2 id="s-checks-of-the-model">What is checked</h2>${checksView(model, word)}`;
}

const exploreView = markup`<div class="tools"><label class="choice">Run <select id="runs"></select></label><label><input type="checkbox" id="detail"> All steps</label><button type="button" id="share">Copy link</button><button type="button" id="replay">Copy command</button><button type="button" data-do="keys" aria-label="Keys">?</button></div>
<div id="banner"></div><div id="search-result" class="checks"></div>
<div id="stage">${stepperView(
  undefined,
  markup`<details open><summary>What else could happen here</summary><div id="options"></div></details><details id="why"><summary>Which actions of this node are enabled, and why not the others</summary><div id="refusals"></div></details>`,
)}<p id="note" role="status"></p><div id="menu" hidden></div></div>`;

const codeView = markup`<div id="task"></div><div class="tools"><button type="button" class="primary" id="check">Check</button><label class="choice">with <select id="configs"></select></label><button type="button" id="reset">Undo all edits</button><button type="button" id="share-edits">Copy link</button></div>
<div id="results" class="checks"></div><div class="panes">${['Specification', 'Code'].map(
  (title) =>
    markup`<section class="pane"><label class="choice">${title} <select></select></label><div class="editor"><p class="waiting">Loading the editor …</p></div></section>`,
)}</div><p class="hint">Change an action, a constant in a configuration, or a function, and press Check (Ctrl+Enter). The cursor in an action brings up its function, and the other way round. Point at an operator to see what it means.</p>`;

const keys = [
  ['← →', 'the previous and the next step'],
  ['Home, End', 'the first and the last step'],
  ['Space', 'play or pause'],
  ['/', 'search'],
  ['Ctrl+Enter', 'check your edits'],
  ['?', 'this list'],
];

const keysView = markup`<dialog id="keys"><h2>Keys</h2><dl>${keys.map(
  ([key, what]) => markup`<dt><kbd>${key}</kbd></dt><dd>${what}</dd>`,
)}</dl><h2>Colours</h2><p>A bar beside a line of the specification or the code says what the line changes: ${[
  'memory',
  'disk',
  'network',
  'clock',
].map(
  (name) => markup`<b style="color:var(--${name})">${name}</b> `,
)}</p><form method="dialog"><button>Close</button></form></dialog>`;
