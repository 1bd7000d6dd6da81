/** The page of a protocol. Its lesson, the README, is readable without any script. The URL selects one of its other views. */

import type { Model } from '../../harness/conformance/model.ts';
import { type Markup, markup } from '../../harness/conformance/report/markup.ts';
import { provenanceOf } from '../../harness/conformance/revision.ts';
import { sentence, slugsOf } from '../player/words.ts';
import { type Entry, placeInBook } from './book.ts';
import { documentOf } from './document.ts';
import type { Rendered } from './markdown.ts';
import { stepperView } from './stepper-view.ts';

export interface ProtocolPage {
  readonly entry: Entry;
  /** All protocols, in the book's order. */
  readonly entries: readonly Entry[];
  readonly model: Pick<Model, 'mutants' | 'name' | 'revisions'>;
  readonly lesson: Rendered;
  /** The protocol's argument in a command line. */
  readonly word: string;
}

const views = ['lesson', 'explore', 'bugs', 'exercises', 'code'] as const;

export function protocolPage(page: ProtocolPage): string {
  const { entry, model, lesson, word } = page;
  const main = markup`<div class="top wide"><h1>${entry.title}</h1><nav class="tabs" aria-label="Views">${views.map(
    (view) =>
      markup`<a href="#view=${view}"${view === 'lesson' && markup` aria-current="page"`}>${sentence(view)}</a>`,
  )}</nav></div>
<main><article id="view-lesson" class="prose wide">${lessonView(page)}</article>
<section id="view-explore" class="wide" data-taught="${JSON.stringify(lesson.scenarios)}" data-revision="${provenanceOf(model).revision}" data-command="npx lockstep replay ${word} --token" hidden>${exploreView}</section>
<section id="view-bugs" class="wide" hidden>${bugsView(model)}</section>
<section id="view-exercises" class="wide" hidden></section>
<section id="view-code" class="wide" hidden>${codeView}</section></main>
${neighboursView(page)}
<footer class="wide"><p>In a terminal, <code>npx lockstep verify ${word}</code> checks the specification and the code. <a href="tla.html">How to read TLA+</a></p></footer>
${keysView}`;
  return documentOf(
    { title: `${entry.title} · Lockstep`, crumbs: crumbsOf(entry), protocol: entry.name },
    main,
  );
}

function crumbsOf(entry: Entry): Markup | undefined {
  const place = placeInBook(entry);
  if (place === undefined)
    return entry.topic === undefined ? undefined : markup`<span>${entry.topic}</span>`;
  const { part, chapter } = place;
  return markup`<span>${part.title}</span><a href="index.html#chapter-${chapter.number}">${chapter.number} ${chapter.title}</a>`;
}

const harmsMax = 3;

function lessonView({ lesson, model: { mutants } }: ProtocolPage): Markup {
  const slugs = slugsOf(mutants.map(({ name }) => name));
  const rank = (name: string): number => lesson.bugs.indexOf(name) >>> 0;
  const harms = mutants
    .map((mutant, index) => ({ ...mutant, slug: slugs[index] }))
    .filter(({ harm }) => harm !== undefined)
    .sort((a, b) => rank(a.name) - rank(b.name))
    .slice(0, harmsMax);
  const headings = lesson.sections.filter(({ id }) => id !== '');
  const risks = markup`${
    harms.length > 0 &&
    markup`<section class="harms"><h2>What can go wrong</h2><ul>${harms.map(
      ({ slug, name, harm }) =>
        markup`<li><a href="#bug=${slug}">${harm}<small>${sentence(name)}</small></a></li>`,
    )}</ul></section>`
  }`;
  const contents =
    headings.length > 2 &&
    markup`<details class="contents"><summary>On this page</summary><ol>${headings.map(
      ({ id, title }) => markup`<li><a href="#s-${id}">${title.replaceAll('`', '')}</a></li>`,
    )}</ol></details>`;
  const lead =
    lesson.lead ??
    markup`This protocol has no README yet. <a href="#view=explore">Explore its runs</a>.`;
  const watch = (kind: string, words: string, names: readonly string[]) =>
    names.length > 0 &&
    markup`<button type="button"${kind === 'scenario' && markup` class="primary"`} data-watch="${kind}">▶ ${words}</button>`;
  return markup`<div class="opening"><p class="lead">${lead}</p><p class="ways">${watch('scenario', 'Watch it work', lesson.scenarios)}${watch('bug', 'Watch it fail', lesson.bugs)}</p></div><aside>${risks}${contents}</aside>${lesson.body}`;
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

function bugsView({ mutants }: ProtocolPage['model']): Markup {
  if (mutants.length === 0) return markup`<p class="none">This model has no mutants.</p>`;
  const slugs = slugsOf(mutants.map(({ name }) => name));
  return markup`<p class="intro">Known and plausible bugs. Plant one, and follow it from the changed line to the harm.</p><ul class="bugs">${mutants.map(
    ({ name, source, harm }, index) =>
      markup`<li><a href="#bug=${slugs[index]}"><b>${sentence(name)}</b>${harm && markup`<span>${harm}</span>`}<small>${sentence(source)}</small></a></li>`,
  )}</ul>`;
}

function neighboursView({ entry, entries }: ProtocolPage): Markup {
  const link = (other: Entry | undefined, rel: string, label: string) =>
    other &&
    markup`<a rel="${rel}" href="${other.name}.html"><small>${label}</small>${other.title}</a>`;
  const index = entries.indexOf(entry);
  return markup`<nav class="neighbours wide" aria-label="Other protocols">${link(entries[index - 1], 'prev', '← Previous')}${link(entries[index + 1], 'next', 'Next →')}</nav>`;
}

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
