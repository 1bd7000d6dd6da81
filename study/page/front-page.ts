/**
 * The front page: a running figure, a path for a beginner, the labs, the ideas, and the book's
 * table of contents.
 */
import { type Markup, markup } from '../../harness/conformance/report/markup.ts';
import { book, type Chapter, type Entry, placeInBook, sectionsIn } from './book.ts';
import { documentOf } from './document.ts';
import type { Guide } from './guides.ts';
import { ideas } from './ideas.ts';
import type { Lab } from './lab-page.ts';
import type { Rendered } from './markdown.ts';
import { proseMarkup } from './text.ts';

/**
 * A path through the protocols, each with the problem that it solves. The first needs no other
 * chapter of the book.
 */
const path: Readonly<Record<string, string>> = {
  'two-phase-commit': 'Commit in two databases, or in neither.',
  tcp: 'Deliver bytes in order over a network that loses them.',
  'retry-budget': 'Retry without making an overload worse.',
  'leader-lease': 'Stop a leader that does not know it was replaced.',
  raft: 'Agree on one log while servers crash.',
  'consistent-hashing': 'Add a node, and move only a few keys.',
  'dynamo-store': 'Read and write without a leader.',
  crdts: 'Accept writes everywhere, and still converge.',
  saga: 'Undo a transaction that spans services.',
  newsql: 'Order transactions with uncertain clocks.',
};

/** The entries that are on the path, in its order. */
export function pathThrough(entries: readonly Entry[]): readonly Entry[] {
  return Object.keys(path).flatMap((name) => entries.find((entry) => entry.name === name) ?? []);
}

/** `lessons` are by page. */
export function frontPage(
  entries: readonly Entry[],
  { guides, labs }: { readonly guides: readonly Guide[]; readonly labs: readonly Lab[] },
  lessons: ReadonlyMap<string, Rendered>,
): string {
  const stages = pathThrough(entries);
  const first = stages[0] ?? entries[0];
  const [figure] = lessons.get(first?.name ?? '')?.figures.values() ?? [];
  const outsideBook = entries.filter((entry) => placeInBook(entry) === undefined);
  const parts = book.flatMap(({ title, chapters }) => {
    const views = chapters.flatMap((chapter) => chapterView(chapter, entries) ?? []);
    return views.length === 0
      ? []
      : markup`<section class="part wide"><h2>${title}</h2><div>${views}</div></section>`;
  });
  const tile = ({ name, title }: Pick<Entry, 'name' | 'title'>, text = '') =>
    markup`<li><a href="${name}.html"><b>${title.replace(/:.*/, '')}</b>${text}</a></li>`;
  const main = markup`<div class="hero prose wide"><h1>Distributed systems, one step at a time</h1>
<p class="lead">Real code runs on these pages, checked at every step against its TLA+ specification. Crash a node, lose a message or edit a line, and see what clients lose.${figure && first && ` This run is from the lesson on ${inSentence(first.title)}.`}</p>${figure}
<p class="ways">${first && markup`<a class="button primary" href="${first.name}.html">Begin with ${inSentence(first.title)}</a>`}${guides.map(
    ({ name, title }) => markup`<a class="button" href="${name}.html">${title}</a>`,
  )}</p></div>
<main>${stages.length > 1 && markup`<section class="part wide" id="path"><h2>A first path</h2><ol class="tiles">${stages.map((entry) => tile(entry, path[entry.name]))}</ol></section>`}
${labs.length > 0 && markup`<section class="part wide" id="labs"><h2>Labs: write it yourself</h2><ol class="tiles">${labs.map((lab) => tile(lab, lab.goal))}</ol></section>`}
<section class="part wide" id="ideas"><h2>Ideas</h2><ul class="tiles">${ideas.map((idea) => tile(idea, idea.question))}</ul></section>
${parts}${outsideBook.length > 0 && markup`<section class="part wide"><h2>${parts.length === 0 ? 'Protocols' : 'Your own'}</h2><ul class="cards">${outsideBook.map((entry) => cardView(entry, [], 3))}</ul></section>`}</main>
${parts.length > 0 && markup`<footer class="wide"><p>The chapters and sections are those of <i>Understanding Distributed Systems</i> by Roberto Vitillo, second edition.</p></footer>`}`;
  return documentOf(
    { title: 'Lockstep: distributed systems, one step at a time', borrows: figure && first?.name },
    main,
  );
}

/** Undefined if no protocol covers the chapter. */
function chapterView(chapter: Chapter, entries: readonly Entry[]): Markup | undefined {
  const covering = entries.filter((entry) => sectionsIn(entry, chapter).length > 0);
  if (covering.length === 0) return undefined;
  const here = covering.filter((entry) => placeInBook(entry)?.chapter === chapter);
  const others = covering.filter((entry) => !here.includes(entry));
  return markup`<section class="chapter" id="chapter-${chapter.number}"><h3><span>${chapter.number}</span>${chapter.title}</h3>${
    here.length > 0 &&
    markup`<ul class="cards">${here.map((entry) => cardView(entry, sectionsIn(entry, chapter), 4))}</ul>`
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

/**
 * The README's first sentence, and the second too if the first is short. It often states the
 * problem.
 */
function summaryOf(promise: string): string {
  const [first = '', second = ''] = promise.replaceAll('**', '').split(/(?<=[.!?]) (?=[A-Z`])/);
  return first.length < summaryMin ? `${first} ${second}` : first;
}

function cardView(
  { name, title, promise, guarantee }: Entry,
  sections: readonly string[],
  level: number,
): Markup {
  return markup`<li><a href="${name}.html"><h${level}>${title} <small>${rangeOf(sections)}</small></h${level}><p>${proseMarkup(guarantee ?? summaryOf(promise))}</p></a></li>`;
}
