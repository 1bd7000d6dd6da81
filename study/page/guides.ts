/**
 * The pages that belong to no protocol: the ideas, "How to read TLA+", the playground, and the
 * table of guarantees.
 */
import { guaranteesOf } from '../../harness/conformance/analysis/guarantees.ts';
import type { Model } from '../../harness/conformance/model/model.ts';
import { markup } from '../../harness/lib/markup.ts';
import type { ConfigData } from '../player/data.ts';
import { documentOf, neighboursView } from './document.ts';
import { type Idea, ideas } from './ideas.ts';
import { type Rendered, renderMarkdown } from './markdown.ts';
import { lockLink, playgroundView } from './playground-page.ts';
import { type SearchDocument, searchDocuments } from './search-index.ts';
import { lockData, tlaGuide } from './tla-guide.ts';
import { toyView } from './toys.ts';

export interface Guide {
  readonly name: string;
  readonly title: string;
  readonly page: string;
  readonly documents: readonly SearchDocument[];
}

function guaranteesText(models: readonly Model[]): string {
  const rows = models.map((model) => {
    const { consistency, availableDuring, recoversFrom } = guaranteesOf(model);
    const cells = [consistency, availableDuring, recoversFrom].map(
      (items) => items.join('; ').replaceAll('*', '\\*') || 'none',
    );
    return `| [${model.name}](../specs/${model.name}) | ${cells.join(' | ')} |`;
  });
  return `# Guarantees

Which protocol gives which consistency, and stays available under which faults. \`lockstep verify\` checks each entry.

Nothing is claimed for a fault that is not listed. A star marks one that is tested only at certain nodes, or during which only certain clients are served.

| protocol | client histories are | available during | recovers from |
| --- | --- | --- | --- |
${rows.join('\n')}`;
}

export function guidePages(
  pages: ReadonlySet<string>,
  compared: readonly Model[],
): readonly Guide[] {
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
  const linked = tlaGuide.replace('playground.html', lockLink);
  return [
    guide('tla', 'How to read TLA+', linked, lockData.configs),
    playgroundPage(),
    ...(compared.length > 0
      ? [guide('guarantees', 'Which protocol guarantees what', guaranteesText(compared))]
      : []),
  ];
}

function playgroundPage(): Guide {
  const name = 'playground';
  const title = 'TLA+ playground';
  const { main, help } = playgroundView(title);
  const page = documentOf({ title: `${title} · Lockstep`, protocol: name }, main);
  return { name, title, page, documents: documentsOf(name, title, help).slice(0, 1) };
}

/**
 * `lessons` are by page. An idea has its figure only if the site has the lesson that it comes from.
 */
export function ideaPage(idea: Idea, lessons: ReadonlyMap<string, Rendered>): Guide {
  const { name, title, text, figure } = idea;
  const unlinked = new Set(ideas.filter((other) => other !== idea));
  const rendered = renderMarkdown(text, {
    folder: 'specs',
    pages: new Set(lessons.keys()),
    unlinked,
  });
  const toy = toyView(name);
  const live = lessons.get(figure.protocol)?.figures.get(figure.name);
  const main = markup`<div class="top wide"><h1>${title}</h1></div><main class="prose wide"><p class="lead">${rendered.lead}</p>${toy}${
    live
      ? markup`${live}<p>${figure.note}</p>`
      : markup`<p class="hint">This page gets a live run when the site includes <code>${figure.protocol}</code>.</p>`
  }${rendered.body}</main>${neighboursView(idea, ideas)}<footer></footer>`;
  const crumbs = markup`<a href="index.html#ideas">Ideas</a>`;
  const page = documentOf(
    {
      title: `${title} · Lockstep`,
      crumbs,
      borrows: live && figure.protocol,
      ...(toy && !live && { protocol: name }),
    },
    main,
  );
  const documents = documentsOf(name, title, rendered).map((each) => ({ ...each, isIdea: true }));
  return { name, title, page, documents };
}

export function documentsOf(
  name: string,
  title: string,
  { sections }: Rendered,
): readonly SearchDocument[] {
  return searchDocuments({ name, title, promise: '', topic: undefined, book: [] }, sections);
}
