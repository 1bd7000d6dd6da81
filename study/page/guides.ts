/** The pages that belong to no protocol: the ideas, "How to read TLA+", and the table of guarantees. */
import { markup } from '../../harness/conformance/report/markup.ts';
import type { ConfigData } from '../player/data.ts';
import { documentOf, neighboursView } from './document.ts';
import { type Idea, ideas } from './ideas.ts';
import { type Rendered, renderMarkdown } from './markdown.ts';
import { type SearchDocument, searchDocuments } from './search-index.ts';
import { lockData, tlaGuide } from './tla-guide.ts';

export interface Guide {
  readonly name: string;
  readonly title: string;
  readonly page: string;
  readonly documents: readonly SearchDocument[];
}

/** The table of guarantees is included if the site has a page for each of its protocols. */
export function guidePages(pages: ReadonlySet<string>, guarantees = ''): readonly Guide[] {
  const listed = [...guarantees.matchAll(/^\| \[([\w-]+)\]/gm)].map(([, name = '']) => name);
  const isComplete = listed.length > 0 && listed.every((name) => pages.has(name));
  const guide = (
    name: string,
    title: string,
    text: string,
    configs?: readonly ConfigData[],
  ): Guide => {
    const rendered = renderMarkdown(text, { folder: 'docs', pages, configs: configs ?? [] });
    const main = markup`<div class="top wide"><h1>${title}</h1></div><main class="prose wide"><p class="lead">${rendered.lead}</p>${rendered.body}</main><footer></footer>`;
    const page = documentOf(
      { title: `${title} · Lockstep`, ...(configs && { protocol: name }) },
      main,
    );
    return { name, title, page, documents: documentsOf(name, title, rendered) };
  };
  return [
    guide('tla', 'How to read TLA+', tlaGuide, lockData.configs),
    ...(isComplete ? [guide('guarantees', 'Which protocol guarantees what', guarantees)] : []),
  ];
}

/** `lessons` are by page. An idea has its figure only if the site has the lesson that it comes from. */
export function ideaPage(idea: Idea, lessons: ReadonlyMap<string, Rendered>): Guide {
  const { name, title, text, figure } = idea;
  const unlinked = new Set(ideas.filter((other) => other !== idea));
  const rendered = renderMarkdown(text, {
    folder: 'specs',
    pages: new Set(lessons.keys()),
    unlinked,
  });
  const live = lessons.get(figure.protocol)?.figures.get(figure.name);
  const main = markup`<div class="top wide"><h1>${title}</h1></div><main class="prose wide"><p class="lead">${rendered.lead}</p>${
    live && markup`${live}<p>${figure.note}</p>`
  }${rendered.body}</main>${neighboursView(idea, ideas)}<footer></footer>`;
  const crumbs = markup`<a href="index.html#ideas">Ideas</a>`;
  const page = documentOf(
    { title: `${title} · Lockstep`, crumbs, borrows: live && figure.protocol },
    main,
  );
  const documents = documentsOf(name, title, rendered).map((each) => ({ ...each, isIdea: true }));
  return { name, title, page, documents };
}

function documentsOf(
  name: string,
  title: string,
  { sections }: Rendered,
): readonly SearchDocument[] {
  return searchDocuments({ name, title, promise: '', topic: undefined, book: [] }, sections);
}
