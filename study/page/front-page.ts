/** The front page: what Lockstep is, where to begin, and the book's table of contents. */
import { type Markup, markup } from '../../harness/conformance/report/markup.ts';
import { book, type Chapter, type Entry, placeInBook, sectionsIn } from './book.ts';
import { documentOf } from './document.ts';
import type { Guide } from './guides.ts';
import { codeView } from './step-view.ts';
import { proseMarkup } from './text.ts';

/** The suggested first protocol, if present. It needs no other chapter of the book. */
const easiest = 'two-phase-commit';

const action = `Acquire(c) ==
  /\\ holders = {}
  /\\ holders' = holders \\cup {c}`;

const handler = `function acquire(lock: Lock, c: Client) {
  if (lock.holders.length > 0) return undefined;
  return { ...lock, holders: [...lock.holders, c] };
}`;

export function frontPage(entries: readonly Entry[], guides: readonly Guide[]): string {
  const first = entries.find(({ name }) => name === easiest) ?? entries[0];
  const own = entries.filter((entry) => placeInBook(entry) === undefined);
  const parts = book.flatMap(({ title, chapters }) => {
    const views = chapters.flatMap((chapter) => chapterView(chapter, entries) ?? []);
    return views.length === 0
      ? []
      : markup`<section class="part wide"><h2>${title}</h2><div>${views}</div></section>`;
  });
  const main = markup`<div class="hero wide"><div><h1>Distributed systems, one step at a time</h1>
<p class="lead">Each protocol here exists twice: as a TLA+ specification, and as TypeScript code that is checked against it at every step. Both run in your browser. Crash a node, plant a known bug, or edit a line, and see what clients lose.</p>
<p class="ways">${first && markup`<a class="button primary" href="${first.name}.html">Begin with ${inSentence(first.title)}</a>`}${guides.map(
    ({ name, title }) => markup`<a class="button" href="${name}.html">${title}</a>`,
  )}</p></div>
<div class="excerpt passage"><h4><small>An action of a specification</small></h4>${codeView(action, 'tla')}<h4><small>Its function in the code</small></h4>${codeView(handler, 'ts')}</div></div>
<main>${parts}${own.length > 0 && markup`<section class="part wide"><h2>${parts.length === 0 ? 'Protocols' : 'Your own'}</h2><ul class="cards">${own.map((entry) => cardView(entry, []))}</ul></section>`}</main>
${parts.length > 0 && markup`<footer class="wide"><p>The chapters and sections are those of <i>Understanding Distributed Systems</i> by Roberto Vitillo, second edition.</p></footer>`}`;
  return documentOf({ title: 'Lockstep: distributed systems, one step at a time' }, main);
}

/** Undefined if no protocol covers the chapter. */
function chapterView(chapter: Chapter, entries: readonly Entry[]): Markup | undefined {
  const covering = entries.filter((entry) => sectionsIn(entry, chapter).length > 0);
  if (covering.length === 0) return undefined;
  const here = covering.filter((entry) => placeInBook(entry)?.chapter === chapter);
  const others = covering.filter((entry) => !here.includes(entry));
  return markup`<section class="chapter" id="chapter-${chapter.number}"><h3><span>${chapter.number}</span>${chapter.title}</h3>${
    here.length > 0 &&
    markup`<ul class="cards">${here.map((entry) => cardView(entry, sectionsIn(entry, chapter)))}</ul>`
  }${
    others.length > 0 &&
    markup`<p class="also">${here.length > 0 ? 'See also' : 'See'} ${others.map(
      (entry, i) =>
        markup`${i > 0 && ', '}<a href="${entry.name}.html">${entry.title}</a> (${rangeOf(sectionsIn(entry, chapter))})`,
    )}</p>`
  }</section>`;
}

/** `2.1, 2.2`. The chapter's own number counts only if there is no section. */
function rangeOf(sections: readonly string[]): string {
  const numbered = sections.filter((section) => section.includes('.'));
  return (numbered.length > 0 ? numbered : sections).join(', ');
}

/** `Two-phase commit` within a sentence; `CRDTs` and `Raft` are names. */
function inSentence(title: string): string {
  return /^[A-Z][a-z-]+ [a-z]/.test(title) ? title.charAt(0).toLowerCase() + title.slice(1) : title;
}

const summaryMin = 60;

/** The README's first sentence, and the second too if the first is short. It often states the problem. */
function summaryOf(promise: string): string {
  const [first = '', second = ''] = promise.replaceAll('**', '').split(/(?<=[.!?]) (?=[A-Z`])/);
  return first.length < summaryMin ? `${first} ${second}` : first;
}

function cardView({ name, title, promise, guarantee }: Entry, sections: readonly string[]): Markup {
  return markup`<li><a href="${name}.html"><h4>${title}<small>${rangeOf(sections)}</small></h4><p>${proseMarkup(summaryOf(promise))}</p>${
    guarantee && markup`<p class="guarantee"><small>Guarantee</small> ${proseMarkup(guarantee)}</p>`
  }</a></li>`;
}
