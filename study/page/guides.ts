/** The pages that belong to no protocol: "How to read TLA+", and the table of guarantees. */
import { markup } from '../../harness/conformance/report/markup.ts';
import { documentOf } from './document.ts';
import { renderMarkdown } from './markdown.ts';
import { type SearchDocument, searchDocuments } from './search-index.ts';
import { tlaGuide } from './tla-guide.ts';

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
  const guide = (name: string, title: string, text: string): Guide => {
    const rendered = renderMarkdown(text, { folder: 'docs', pages });
    const main = markup`<div class="top wide"><h1>${title}</h1></div><main class="prose wide"><p class="lead">${rendered.lead}</p>${rendered.body}</main><footer></footer>`;
    return {
      name,
      title,
      page: documentOf({ title: `${title} · Lockstep` }, main),
      documents: searchDocuments(
        { name, title, promise: '', topic: undefined, book: [] },
        rendered,
      ),
    };
  };
  return [
    guide('tla', 'How to read TLA+', tlaGuide),
    ...(isComplete ? [guide('guarantees', 'Which protocol guarantees what', guarantees)] : []),
  ];
}
