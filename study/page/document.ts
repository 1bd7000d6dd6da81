/** The frame of every page: the head, and the bar with the search. */
import { lanesStyle } from '../../harness/conformance/report/lanes.ts';
import { messageChartStyle } from '../../harness/conformance/report/message-chart-view.ts';
import { theme } from '../../harness/conformance/report/theme.ts';
import { Markup, markup } from '../../harness/lib/markup.ts';
import { indented } from './indented.ts';

export interface Frame {
  readonly title: string;
  /** The page's place in the book. */
  readonly crumbs?: Markup | undefined;
  /** For the page of a protocol: its name, which is also that of its data scripts. */
  readonly protocol?: string;
  /**
   * For a page with a figure from a lesson: its protocol, to whose page the figure's links lead.
   */
  readonly borrows?: string | undefined;
}

export function documentOf(
  { title, crumbs, borrows, protocol = borrows }: Frame,
  main: Markup,
): string {
  return indented`
    <!doctype html>\n
    <html lang="en">
      <head>
        <meta charset="utf-8">
        <title>${title}</title>
        ${borrows && markup`<base href="${borrows}.html">`}
        <meta name="viewport" content="width=device-width,initial-scale=1">
        <style>${theme}${new Markup(lanesStyle + messageChartStyle)}</style>
        <link rel="stylesheet" href="study.css">
        <link rel="icon" href="data:,">
      </head>\n
      <body${protocol && markup` data-protocol="${protocol}"`}>
        ${siteBarView(crumbs)}\n
        ${main}\n
        <script src="search.js" defer></script>
        ${protocol && markup`<script src="study.js" defer></script>`}
      </body>
    </html>\n`.text;
}

function siteBarView(crumbs: Markup | undefined): Markup {
  const labels = markup`placeholder="Search: lock, quorum, election" aria-label="Search the site"`;
  return indented`
    <header class="site wide">
      <nav aria-label="Place in the book">
        <a class="brand" href="index.html">Lockstep</a>${crumbs}
      </nav>\n
      <form class="search" role="search">
        <input type="search" id="search" ${labels} autocomplete="off">
        <ol id="found" hidden></ol>
      </form>
    </header>`;
}

interface Linked {
  readonly name: string;
  readonly title: string;
}

export function neighboursView(page: Linked, all: readonly Linked[]): Markup {
  const link = (other: Linked | undefined, rel: string, label: string) =>
    other &&
    markup`<a rel="${rel}" href="${other.name}.html"><small>${label}</small>${other.title}</a>`;
  const index = all.indexOf(page);
  return indented`
    <nav class="neighbours wide" aria-label="Other pages">
      ${link(all[index - 1], 'prev', '← Previous')}
      ${link(all[index + 1], 'next', 'Next →')}
    </nav>`;
}
